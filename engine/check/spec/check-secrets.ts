/** Finds the secrets that a Check uses. Its manifests and the files of its steps need not be part of the checked input. */
import type { ReplayRecording } from '../../cluster/history.ts'
import { kindOf } from '../manifests/identity.ts'
import type { Manifest } from '../manifests/manifest.ts'
import { releasesOf } from '../secrets/input-secrets.ts'
import { collectionsIn, scalarsIn } from '../secrets/scalars.ts'
import {
  CREATES_SECRET,
  entriesOfEnvFile,
  holdsSecret,
  type SecretEntry,
  secretDataIn,
} from '../secrets/secret-data.ts'
import { type ReleaseOrigin, type Secrets, secretsOf } from '../secrets/secrets.ts'
import type { LoadedInputs } from './inputs.ts'

export interface CheckSecrets {
  readonly secrets: Secrets
  /** Whether the recording of a run has a Secret of the user's, or a copy of a secret. */
  readonly areIn: (recording: ReplayRecording) => boolean
}

/**
 * @param documents All documents in the file of the Check.
 * @param existing The objects of `cluster.existing`.
 * @param known The secrets of the whole input.
 */
export function secretsOfCheck(
  documents: readonly Manifest[],
  inputs: LoadedInputs | undefined,
  existing: readonly Manifest[],
  known: Secrets | undefined,
): CheckSecrets {
  const manifests = [...documents, ...existing, ...(inputs?.manifests ?? []), ...(inputs?.fromCharts ?? [])]
  const files = Object.entries(inputs?.files ?? {})
  const texts = documents.flatMap(({ object }) => scalarsIn(object)).map(({ text }) => text)
  const commands = texts.filter((text) => CREATES_SECRET.test(text))
  const secretsInFile = ([path, text]: readonly [string, string]): readonly SecretEntry[] =>
    commands.some((command) => command.includes(path))
      ? [{ key: path, text }, ...entriesOfEnvFile(text)]
      : secretDataIn(collectionsIn(text))
  const releases = (): readonly ReleaseOrigin[] => (inputs?.releases ?? []).flatMap(releasesOf)
  const secrets = secretsOf({ manifests, releases, entries: () => files.flatMap(secretsInFile) }, known)
  const usesSecret = (): boolean =>
    commands.length > 0 ||
    manifests.some((manifest) => kindOf(manifest) === 'Secret') ||
    [...texts, ...files.map(([, text]) => text)].some(holdsSecret)
  const hasCopy = (text: string): boolean => secrets.mask(text) !== text
  return { secrets, areIn: (recording) => usesSecret() || hasCopy(JSON.stringify(recording)) }
}
