/**
 * Builds a kustomization whose generators read files that git ignores and that do not exist, such as `.env`. Each gets a dummy value, and the
 * ConfigMaps and Secrets that are generated from one are marked as having unknown data.
 *
 * This is not done if Flux or Argo CD deploys the kustomization, because they see only what is committed. The
 * kustomization is then not checked.
 */

import {
  BASIC_AUTH_SECRET_TYPE,
  DOCKER_CONFIG_SECRET_TYPE,
  DOCKERCFG_SECRET_TYPE,
  SSH_AUTH_SECRET_TYPE,
  TLS_SECRET_TYPE,
} from '../../../api/well-known-names.ts'
import { base64OfText, textOfBase64 } from '../../../std/base64.ts'
import { type JsonObject, jsonMapAt } from '../../../std/json-value.ts'
import { getOwn } from '../../../std/own.ts'
import type { SourceLoadResult } from '../../model/applications/application.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { isRemotePath } from '../../model/files/remote-source.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { withUnknownData } from '../../model/objects/unknown-data.ts'
import { isGitIgnored } from '../files/exclusions.ts'
import type { KustomizationReference } from '../files/kustomize-references.ts'
import { withObject } from '../files/positions.ts'
import { DECRYPTED_DUMMY_VALUE } from '../files/sops.ts'
import { withFile } from '../files/with-file.ts'
import { placeOfReference } from './kustomize-findings.ts'

/** A dummy value holds the line `MARKER_0=`, which becomes a key under `envs`, and a value under `files`. */
const MARKER = 'KUBEFOLD_IGNORED_FILE'

const UNKNOWN_CONTENT =
  'does not exist and is ignored by git; it was assumed to hold whatever is read from its ConfigMap or Secret'

export const isIgnoredGeneratorFile = (
  files: FileTree,
  { state, field, source, folder, entry, path }: KustomizationReference,
): boolean =>
  state === 'missing' &&
  field.endsWith('Generator') &&
  !source &&
  !isRemotePath(folder) &&
  !files.refusal?.(path) &&
  isGitIgnored(files, folder, entry)

/** The data that the API server requires of a Secret of each type. */
const REQUIRED_DATA: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  [BASIC_AUTH_SECRET_TYPE]: { password: DECRYPTED_DUMMY_VALUE },
  [DOCKERCFG_SECRET_TYPE]: { '.dockercfg': '{}' },
  [DOCKER_CONFIG_SECRET_TYPE]: { '.dockerconfigjson': '{"auths":{}}' },
  [SSH_AUTH_SECRET_TYPE]: { 'ssh-privatekey': DECRYPTED_DUMMY_VALUE },
  [TLS_SECRET_TYPE]: { 'tls.crt': DECRYPTED_DUMMY_VALUE, 'tls.key': DECRYPTED_DUMMY_VALUE },
}

/** Drops the keys that come from a dummy value, and gives its values the text that no rule judges. */
function withoutMarkers(object: JsonObject): JsonObject {
  const isSecret = object.kind === 'Secret'
  if (!isSecret && object.kind !== 'ConfigMap') return object
  const entries = Object.entries(jsonMapAt(object, 'data'))
  const isDummyValue = (value: unknown): boolean =>
    (isSecret ? textOfBase64(String(value)) : String(value)).startsWith(MARKER)
  if (!entries.some(([key, value]) => key.startsWith(MARKER) || isDummyValue(value))) return object
  const required = getOwn(REQUIRED_DATA, String(object.type)) ?? {}
  const unknownValue = (key: string): string =>
    isSecret ? base64OfText(getOwn(required, key) ?? DECRYPTED_DUMMY_VALUE) : DECRYPTED_DUMMY_VALUE
  const kept = entries.filter(([key]) => !key.startsWith(MARKER))
  const fromEnvFile = kept.length < entries.length ? Object.keys(required) : []
  const data = Object.fromEntries([
    ...fromEnvFile.map((key) => [key, unknownValue(key)]),
    ...kept.map(([key, value]) => [key, isDummyValue(value) ? unknownValue(key) : value]),
  ])
  return withUnknownData({ ...object, data })
}

/** Whether a replacement has copied a dummy value into another field. */
const holdsMarker = (object: JsonObject): boolean =>
  [MARKER, base64OfText(MARKER)].some((text) => JSON.stringify(object).includes(text))

/** Undefined if the build fails or uses the content of the files, as a replacement does. */
export function buildWithDummyFiles(
  files: FileTree,
  ignored: readonly KustomizationReference[],
  build: (files: FileTree) => SourceLoadResult,
): SourceLoadResult | undefined {
  const built = build(ignored.reduce((tree, { path }, index) => withFile(tree, path, `${MARKER}_${index}=`), files))
  const manifests = built.manifests.map((manifest) => withObject(manifest, withoutMarkers(manifest.object)))
  if (manifests.length === 0 || manifests.some(({ object }) => holdsMarker(object))) return undefined
  const assumptions = [...new Map(ignored.map((reference) => [reference.path, reference])).values()].map(
    (reference): Assumption => ({
      type: 'ignored-file',
      topic: 'input',
      subject: reference.path,
      message: UNKNOWN_CONTENT,
      place: placeOfReference(files, reference),
    }),
  )
  return { ...built, manifests, assumptions: [...built.assumptions, ...assumptions] }
}
