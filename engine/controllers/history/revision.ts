/**
 * A revision of a DaemonSet or StatefulSet: the patch that would bring its template back, under a name that the template's hash makes.
 *
 * Upstream: pkg/controller/history/controller_history.go
 */
import { controllerReference } from '../../api/object.ts'
import type { DaemonSet, PodTemplateSpec, StatefulSet } from '../../api/types.generated.ts'
import { remembered } from '../../std/remembered.ts'

export const REVISIONS = 'controllerrevisions.apps'

type Owner = DaemonSet | StatefulSet

/** Go writes maps in the order of their keys. */
function inOrder(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(inOrder)
  if (typeof value !== 'object' || value === null) return value
  const entries = Object.entries(value).filter(([, item]) => item !== undefined)
  return Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : 1)).map(([key, item]) => [key, inOrder(item)]))
}

/** Every look at an owner asks for it, and templates seldom change. */
const patchTo = remembered(
  (template: PodTemplateSpec): object => inOrder({ spec: { template: { ...template, $patch: 'replace' } } }) as object,
)

/** The patch that brings a template back, as Go writes it: whoever looks for the revision of a template compares byte by byte. */
export const patchOf = ({ spec }: Owner): object => patchTo(spec.template)

/** `label` is where the owner's kind keeps the hash. */
export function snapshotOf(owner: Owner, label: string, hash: string, revision: number): Record<string, unknown> {
  const { name, namespace, annotations } = owner.metadata
  return {
    apiVersion: 'apps/v1',
    kind: 'ControllerRevision',
    metadata: {
      name: `${name}-${hash}`,
      namespace,
      labels: { ...owner.spec.template.metadata?.labels, [label]: hash },
      ...(annotations && { annotations }),
      ownerReferences: [controllerReference(owner)],
    },
    data: patchOf(owner),
    revision,
  }
}
