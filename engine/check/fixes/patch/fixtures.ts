/** Builders for the tests of patches. */
import type { JsonObject, JsonValue } from '../../../std/json-value.ts'
import { load, type Repository } from '../../load/discovery/fixtures.ts'
import { NO_SECRETS } from '../../load/secrets/secrets.ts'
import type { Application } from '../../model/applications/application.ts'
import { addObject, type ObjectChange, type Patch, setField } from '../../model/applications/remedy.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { fieldPath, type Manifest } from '../../model/objects/manifest.ts'
import { diffOf } from './diff.ts'
import { patchFor } from './patch-for.ts'

/** A change of the first Deployment of an application. */
export type Change = (workload: Manifest) => ObjectChange

export const set =
  (path: string, value: JsonValue | undefined): Change =>
  (manifest) =>
    setField(manifest, fieldPath(path), value)

export const REPLICAS: Change = set('spec.replicas', 3)

export const PRE_STOP: Change = set('spec.template.spec.containers[0].lifecycle.preStop.sleep.seconds', 5)

export const PROBE: Change = set('spec.template.spec.containers[0].readinessProbe', { tcpSocket: { port: 80 } })

const selectorOf = ({ object }: Manifest): JsonValue => (object.spec as JsonObject).selector!

export const SPREAD: Change = (workload) =>
  set('spec.template.spec.topologySpreadConstraints', [
    {
      maxSkew: 1,
      topologyKey: 'kubernetes.io/hostname',
      whenUnsatisfiable: 'ScheduleAnyway',
      labelSelector: selectorOf(workload),
    },
  ])(workload)

export const BUDGET: Change = (beside) => {
  const { name = '', namespace = 'default' } = beside.object.metadata as JsonObject
  const spec = { maxUnavailable: 1, selector: selectorOf(beside) }
  return addObject(
    { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { name, namespace }, spec },
    beside,
  )
}

export const workloadOf = ({ manifests }: Pick<Application, 'manifests'>): Manifest =>
  manifests.find(({ object }) => object.kind === 'Deployment')!

/** `paths` are loaded, and `checkedPaths` may be edited. */
export function patchOf(
  repository: Repository,
  changes: readonly Change[],
  paths = ['.'],
  checkedPaths = paths,
): Patch {
  const application = load(repository, { paths }).applications.find(workloadOf)!
  const objectChanges = changes.map((change) => change(workloadOf(application)))
  return patchFor(memoryFiles(repository, '/repo'), { ...application, checkedPaths }, objectChanges)
}

/** The new text of each changed file. */
export function textsOf(patch: Patch): Readonly<Record<string, string>> {
  if (patch.type !== 'files') throw new Error(`not a patch of files: ${JSON.stringify(patch)}`)
  return Object.fromEntries(patch.files.map(({ path, after }) => [path, after]))
}

export const transcriptOf = (patch: Patch): string =>
  patch.type === 'files' ? patch.files.map((file) => diffOf(file, NO_SECRETS)).join('') : JSON.stringify(patch)
