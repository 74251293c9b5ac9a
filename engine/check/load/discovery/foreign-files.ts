/**
 * Recognises discovered files that look like manifests, but whose API no cluster can serve, as with `apiVersion: my-tool/v1`. Beside
 * manifests, such a file may be a manifest with a mistake, which is a guess. Anywhere else, it is for another program.
 */
import { allServed } from '../../../api/schema-table.ts'
import { isMisspelling } from '../../../std/similar-name.ts'
import type { Guess } from '../../model/applications/guess.ts'
import { parentOf } from '../../model/files/paths.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { groupOf, kindOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { writtenMetadata } from '../../model/objects/metadata.ts'
import { type SourceFile, unrelatedFile } from './classify.ts'

/** A built-in API group that is no longer served, but that old manifests still use. */
const REMOVED_GROUP = 'extensions'

const resembles = (written: string, known: string): boolean => written === known || isMisspelling(written, known)

const OBJECT_META_FIELDS: readonly string[] = [
  'annotations',
  'creationTimestamp',
  'deletionGracePeriodSeconds',
  'deletionTimestamp',
  'finalizers',
  'generateName',
  'generation',
  'labels',
  'managedFields',
  'name',
  'namespace',
  'ownerReferences',
  'resourceVersion',
  'selfLink',
  'uid',
]

const hasForeignMetadata = ({ object }: Manifest): boolean =>
  Object.keys(writtenMetadata(object)).some((key) => !OBJECT_META_FIELDS.some((field) => resembles(key, field)))

/**
 * No CustomResourceDefinition can have a group without a dot, and neither the group nor the kind is close to a built-in one. A group or a
 * kind may simply have been forgotten, so a document without a group also needs metadata that no object has.
 */
function isForeign(manifest: Manifest): boolean {
  const group = groupOf(manifest)
  if (group === '' && (!manifest.object.kind || !hasForeignMetadata(manifest))) return false
  if (group.includes('.') || resembles(group, REMOVED_GROUP)) return false
  const isNearGroup = (served: string): boolean => group !== '' && resembles(group, served.split('.')[0]!)
  return !allServed().some((served) => isNearGroup(served.group) || resembles(kindOf(manifest), served.kind))
}

const isForeignFile = ({ manifests }: SourceFile): boolean => manifests.length > 0 && manifests.every(isForeign)

const namesNamespace = ({ manifests }: SourceFile): boolean =>
  manifests.some(({ object }) => writtenMetadata(object).namespace !== undefined)

/** Skips the foreign files of which nothing suggests a cluster: they name no namespace, and their folder has no manifest. */
export function withoutForeignFiles(files: readonly SourceFile[]): readonly SourceFile[] {
  const foreign = new Set(files.filter((file) => isForeignFile(file) && !file.hasCheck && !namesNamespace(file)))
  const mayBeDeployed = (file: SourceFile): boolean =>
    !foreign.has(file) && (file.manifests.length + file.findings.length > 0 || file.isUnlisted === true)
  const manifestFolders = new Set(files.filter(mayBeDeployed).map(({ path }) => parentOf(path)))
  return files.map((file) =>
    foreign.has(file) && !manifestFolders.has(parentOf(file.path))
      ? unrelatedFile(file.path, 'a document of an API that no cluster can serve')
      : file,
  )
}

/** @param files Files that nothing deploys. Those that the user has `named` are manifests for certain. */
export function foreignFileGuesses(files: readonly SourceFile[], named: readonly SourceFile[]): readonly Guess[] {
  const message =
    'nothing deploys this file and its API group is unknown, but it was taken for a manifest; list your manifests under "sources" in kubefold.yaml'
  return files
    .filter((file) => !named.some(({ path }) => path === file.path))
    .filter(isForeignFile)
    .map(({ path, manifests }) => ({
      assumption: { topic: 'input', subject: path, message, place: manifests[0]!.place },
      mayCause: ({ place }: Finding) => place.file === path,
    }))
}
