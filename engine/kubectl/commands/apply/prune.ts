/**
 * `kubectl apply --prune`: deletes previously applied objects that match the selector and are no longer in the
 * manifests.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/apply/prune.go
 */
import { type TreeMap, treeAt } from '../../../std/tree.ts'
import type { Invocation } from '../../command.ts'
import { klog, type Resource, resourceForKind } from '../../discovery.ts'
import { type DryRun, dryRunSuffix, printerFor } from '../../printers/output.ts'
import { isRefusal, messageOf, type Refusal, refuse } from '../../refusal.ts'
import { ask } from '../../session.ts'
import { getListing, itemsOf, type Target, targetOf, targetPath } from '../../targets.ts'
import { LAST_APPLIED } from '../create/generator.ts'
import { deletionOf } from './deletion.ts'

/** The objects and namespaces that an apply visited. Visited objects are not pruned. */
export interface Visited {
  readonly uids: readonly string[]
  readonly namespaces: readonly string[]
}

const NAMESPACED =
  'core/v1/ConfigMap core/v1/Endpoints core/v1/PersistentVolumeClaim core/v1/Pod core/v1/ReplicationController core/v1/Secret core/v1/Service batch/v1/Job batch/v1/CronJob networking.k8s.io/v1/Ingress apps/v1/DaemonSet apps/v1/Deployment apps/v1/ReplicaSet apps/v1/StatefulSet'
const EVERYWHERE = 'core/v1/Namespace core/v1/PersistentVolume'

const OUTLIVED =
  'Deprecated: kubectl apply will no longer prune non-namespaced resources by default when used with the --namespace flag in a future release. To preserve the current behaviour, list the resources you want to target explicitly in the --prune-allowlist flag.'

/** The error for a kind that has no REST mapping. */
function unmapped(refusal: Refusal, { group, version, kind }: Readonly<Record<'group' | 'version' | 'kind', string>>) {
  const isNamespaced = !EVERYWHERE.includes(`/${kind}`)
  const about = `invalid resource ${group}/${version}, Kind=${kind}, Namespaced=${isNamespaced}`
  return refuse(`error retrieving RESTMappings to prune: ${about}: ${messageOf(refusal)}`)
}

/** The resources in --prune-allowlist, or the default allowlist. */
export function kindsToPrune({ flags, session }: Invocation): readonly Resource[] | Refusal {
  const asked = flags.list('prune-allowlist')
  if (asked.length === 0) klog(session, 'W', 'prune.go:71', OUTLIVED)
  const resources: Resource[] = []
  for (const text of asked.length > 0 ? asked : `${NAMESPACED} ${EVERYWHERE}`.split(' ')) {
    const [group = '', version = '', kind = ''] = text.split('/')
    const apiVersion = group === 'core' || group === '' ? version : `${group}/${version}`
    const resource = resourceForKind(session, apiVersion, kind)
    if (isRefusal(resource)) return unmapped(resource, { group: group === 'core' ? '' : group, version, kind })
    if (!resource) return refuse(`no matches for kind "${kind}" in version "${apiVersion}"`)
    resources.push(resource)
  }
  return resources
}

const wasApplied = (object: TreeMap): boolean => treeAt(object, 'metadata', 'annotations', LAST_APPLIED) !== undefined

export function goes(invocation: Invocation, target: Target, dryRun: DryRun): Refusal | undefined {
  if (dryRun === 'client') return undefined
  const body = { apiVersion: 'v1', kind: 'DeleteOptions', ...deletionOf(invocation, dryRun) }
  const path = targetPath(target)
  const gone = ask(invocation.session, { method: 'DELETE', path, contentType: 'application/json', body })
  return isRefusal(gone) ? gone : undefined
}

/** Lists each resource and visits the objects to prune. */
export function eachPruned(
  invocation: Invocation,
  { uids, namespaces }: Visited,
  visit: (target: Target) => Refusal | undefined,
): Refusal | undefined {
  const { flags, session } = invocation
  const resources = kindsToPrune(invocation)
  if (isRefusal(resources)) return resources
  const places = [
    ...namespaces.flatMap((namespace) =>
      resources.filter(({ namespaced }) => namespaced).map((resource) => ({ resource, namespace })),
    ),
    ...resources.filter(({ namespaced }) => !namespaced).map((resource) => ({ resource, namespace: undefined })),
  ]
  for (const { resource, namespace } of places) {
    const list = getListing(session, { resource, namespace, labelSelector: flags.text('selector'), fieldSelector: '' })
    if (isRefusal(list)) return list
    for (const object of itemsOf(list, resource)) {
      if (!wasApplied(object) || uids.includes(String(treeAt(object, 'metadata', 'uid')))) continue
      const refusal = visit(targetOf(resource, object))
      if (refusal) return refusal
    }
  }
  return undefined
}

export function prune(invocation: Invocation, dryRun: DryRun, visited: Visited): Refusal | undefined {
  const printer = printerFor(invocation.session, invocation.flags, { operation: `pruned${dryRunSuffix(dryRun)}` })
  if (isRefusal(printer)) return printer
  return eachPruned(invocation, visited, (target) => goes(invocation, target, dryRun) ?? printer.print(target.object))
}
