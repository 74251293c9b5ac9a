/** What the containers of an application receive: their variables, commands and files. It is worked out once for all lints. */

import { decode } from '../../../../api/decode.ts'
import { containersOf, findPodTemplatePath } from '../../../../api/pod-template.ts'
import { kindOfObject } from '../../../../api/schema-table.ts'
import type { Container, Pod, PodSpec } from '../../../../api/types.generated.ts'
import { memoize } from '../../../../std/cache.ts'
import { type JsonObject, toPlainJson } from '../../../../std/json-value.ts'
import { type ReceivedContainer, receivedContainerOf } from '../../../deploy/container/received-container.ts'
import type { Place } from '../../../model/findings/finding.ts'
import { locationIn, namespaceOf } from '../../../model/objects/identity.ts'
import type { Workload } from '../../../model/objects/workload.ts'
import { clusterInventoriesOf } from './cluster-index.ts'
import type { IndexedLintInput } from './indexed-input.ts'
import type { LintContext } from './lint.ts'

/** The template of a custom resource may hold anything. Fields of another type than a Pod has are left out. */
function decodedSpecOf({ spec }: Pod): PodSpec {
  const { object } = decode(toPlainJson({ spec } as unknown as JsonObject), kindOfObject('v1', 'Pod')!.type, 'Ignore')
  return (object as unknown as Partial<Pod>).spec ?? { containers: [] }
}

/** Describes the owner of a Pod as a Workload. It also works for a custom resource with a Pod template. */
export function workloadOf(lintInput: IndexedLintInput, pod: Pod): Workload {
  const { object, applied } = lintInput.ownerOf(pod)
  const { name, namespace = 'default' } = object.metadata
  const own = clusterInventoriesOf(lintInput)[0]!
  return (
    own.workloadsWithName(object.kind, namespaceOf(applied.manifest), name).at(-1) ?? {
      manifest: applied.manifest,
      object,
      kind: object.kind,
      name,
      namespace,
      labels: pod.metadata.labels ?? {},
      spec: decodedSpecOf(pod),
      specPath: [...(findPodTemplatePath(object) ?? []), 'spec'],
      replicas: 1,
      maxReplicas: 1,
    }
  )
}

/** For each `Pod` subject, its init containers and then its app containers. */
export const receivedByPod = memoize(
  (lintInput: IndexedLintInput): ReadonlyMap<Pod, readonly ReceivedContainer[]> =>
    new Map(
      lintInput.appliedObjects.flatMap(({ pod }) => {
        if (!pod) return []
        const workload = workloadOf(lintInput, pod)
        const inventories = clusterInventoriesOf(lintInput)
        return [[pod, containersOf(workload).map((placed) => receivedContainerOf(workload, placed, inventories))]]
      }),
    ),
)

export interface MountedFile {
  readonly text: string
  /** The place of its key. */
  readonly place: () => Place
}

/** The files that a container gets from the ConfigMaps of the manifests. */
export function mountedFilesOf({ name }: Container, { lintInput, pod }: LintContext): readonly MountedFile[] {
  const received = receivedByPod(lintInput).get(pod!)
  const mounts = received?.find(({ container }) => container.name === name)?.mounts ?? []
  return mounts
    .flatMap(({ files }) => files)
    .flatMap(({ content }) =>
      content?.source?.kind === 'ConfigMap'
        ? { text: content.text, place: () => locationIn(content.manifest, content.path).place }
        : [],
    )
}
