/** Finds the secrets in input that yields no objects because of an error, so that their copies in other objects are masked. */
import { unique } from '../../../std/lists.ts'
import { splitYaml } from '../../../std/yaml.ts'
import { type FileTree, isFile } from '../../model/files/file-tree.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { KustomizationReference } from '../files/kustomize-references.ts'
import { fileText } from '../files/text.ts'
import { collectionsIn } from './scalars.ts'
import {
  entriesOfConfigFile,
  entriesOfEnvFile,
  holdsSecret,
  looseValuesIn,
  type SecretEntry,
  secretDataIn,
  withDecoded,
} from './secret-data.ts'

/** The line of a key such as `stringData:`, and those below it up to the next top-level key. */
const DATA_LINES =
  /\b(?:data|stringData|literals)\b.*((?:\r?\n(?![a-z]\w*:\s*$|apiVersion:|kind:|type:|metadata:).*)*)/gm

/** The data of the Secrets in one YAML document. If it does not parse, its lines are read as `key: value`, without dashes and quotes. */
export function secretsInDocument(text: string): readonly SecretEntry[] {
  const parsed = collectionsIn(text)
  if (parsed.length > 0) return secretDataIn(parsed)
  if (!holdsSecret(text)) return []
  const lines = Array.from(text.matchAll(DATA_LINES), (match) => match[1]!.replace(/^\s*- /gm, ''))
  // A flow mapping starts on the line of its key.
  const inBraces = text.match(/(?<=\b(?:data|stringData):\s*)\{.*/g) ?? []
  return [...lines.flatMap(entriesOfConfigFile), ...inBraces.flatMap(looseValuesIn)].flatMap((entry) =>
    withDecoded({ ...entry, text: entry.text.replace(/^["']|["']$/g, '') }),
  )
}

/**
 * Searches the files that have errors, and those that a failed kustomization refers to.
 *
 * @param references The entries of the kustomizations that have errors.
 */
export function secretsOfBrokenInput(
  files: FileTree,
  errors: readonly Finding[],
  references: readonly KustomizationReference[],
): readonly SecretEntry[] {
  const textOf = (path: string): readonly string[] => (isFile(files, path) ? [fileText(files, path)] : [])
  const present = references.filter(({ state }) => state === 'present')
  const generatorInputs = present.filter(({ field }) => field === 'secretGenerator').flatMap(({ path }) => textOf(path))
  const paths = unique([
    ...errors.map(({ place }) => place.file),
    ...references.map(({ file }) => file),
    ...present.map(({ path }) => path),
  ])
  const documents = paths
    .flatMap(textOf)
    .filter((text) => /secret|stringData/i.test(text))
    .flatMap((text) => splitYaml(text))
  return [
    // The input of a secretGenerator is either one value, which has no key here, or an env file.
    ...generatorInputs.flatMap((text) => [{ key: '', text }, ...entriesOfEnvFile(text)]),
    // A document with `{{` is a Helm template, whose secrets are found through its chart.
    ...documents.filter(({ text }) => !/^\s*\{\{|: \{\{/m.test(text)).flatMap(({ text }) => secretsInDocument(text)),
  ]
}
