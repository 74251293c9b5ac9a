/**
 * Splits a large application into parts that do not affect each other. An experiment then simulates only its own part, so the time grows
 * with the number of workloads and not with its square.
 */
import { scaleTargetTitle } from '../../api/scale-target.ts'
import type { HorizontalPodAutoscaler, PodDisruptionBudget, Service } from '../../api/types.generated.ts'
import { referencesByNameOf } from '../load/references/edges.ts'
import type { Config } from '../model/applications/config.ts'
import { titleOf } from '../model/objects/identity.ts'
import { indexManifests, type ManifestIndex } from '../model/objects/inventory.ts'
import type { Manifest } from '../model/objects/manifest.ts'
import { lookupKey, type Workload } from '../model/objects/workload.ts'
import type { ApplicationModel } from '../model/risks/application-model.ts'

export interface Part {
  readonly model: ApplicationModel
  readonly manifests: readonly Manifest[]
}

/** Smaller groups share a part, because each part costs deployments of its own. */
const PART_SIZE = 16

/** Through these, any workload can keep the Pods of any other from running. */
const COUPLING_KINDS = ['PriorityClass', 'ResourceQuota']

const titlesOf = (workloads: readonly Workload[]): readonly string[] =>
  workloads.map(({ manifest }) => titleOf(manifest))

/** The Services, budgets and autoscalers, each with the titles of its workloads. */
function attachedObjects(index: ManifestIndex): ReadonlyMap<Manifest, readonly string[]> {
  const services = index
    .all<Service>('Service')
    .filter(({ object }) => Object.keys(object.spec?.selector ?? {}).length > 0)
    .map(({ manifest, namespace, object }) => {
      return [manifest, titlesOf(index.selected(namespace, { matchLabels: object.spec.selector! }))] as const
    })
  const budgets = index
    .all<PodDisruptionBudget>('PodDisruptionBudget')
    .map(
      ({ manifest, namespace, object }) =>
        [manifest, titlesOf(index.selected(namespace, object.spec?.selector))] as const,
    )
  const autoscalers = index
    .all<HorizontalPodAutoscaler>('HorizontalPodAutoscaler')
    .map(({ manifest, object, namespace }) => [manifest, [scaleTargetTitle(object, namespace)]] as const)
  return new Map<Manifest, readonly string[]>([...services, ...budgets, ...autoscalers])
}

/** The workloads that must be near, or away from, those that its terms select, and the claims that it mounts. */
function neighboursOf({ manifest, namespace, spec }: Workload, index: ManifestIndex): readonly string[] {
  const terms = [spec.affinity?.podAffinity, spec.affinity?.podAntiAffinity].flatMap(
    (affinity) => affinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [],
  )
  const claims = referencesByNameOf(manifest, 'dependency').filter(
    ({ target }) => target.kind === 'PersistentVolumeClaim',
  )
  return [
    ...terms.flatMap(({ labelSelector }) => titlesOf(index.selected(namespace, labelSelector))),
    ...claims.map(({ target }) => lookupKey(target.kind, namespace, target.name)),
  ]
}

/** Merges the lists that share a member. */
function connectedGroups(links: readonly (readonly string[])[]): readonly ReadonlySet<string>[] {
  const groupOf = new Map<string, ReadonlySet<string>>()
  for (const link of links) {
    const known = new Set(link.flatMap((member) => groupOf.get(member) ?? []))
    const merged = new Set([...link, ...[...known].flatMap((group) => [...group])])
    for (const member of merged) groupOf.set(member, merged)
  }
  return [...new Set(groupOf.values())]
}

function packed(groups: readonly ReadonlySet<string>[]): readonly ReadonlySet<string>[] {
  const parts: Set<string>[] = []
  for (const group of groups) {
    const part = parts.find(({ size }) => size + group.size <= PART_SIZE)
    if (part) for (const member of group) part.add(member)
    else parts.push(new Set(group))
  }
  return parts
}

function modelOf(whole: ApplicationModel, members: ReadonlySet<string>): ApplicationModel {
  const own = <Item extends { readonly workload: string }>(items: readonly Item[]): readonly Item[] =>
    items.filter(({ workload }) => members.has(workload))
  const rulesOf = ({ workloads }: Pick<ApplicationModel, 'workloads'>): ReadonlySet<string> =>
    new Set(workloads.flatMap(({ containers }) => containers.map(({ rule }) => JSON.stringify(rule))))
  const workloads = own(whole.workloads)
  const entryPoints = own(whole.entryPoints)
  const ownRules = rulesOf({ workloads })
  const allRules = rulesOf(whole)
  const images = whole.setup.images.filter(
    (rule) => ownRules.has(JSON.stringify(rule)) || !allRules.has(JSON.stringify(rule)),
  )
  const traffic = whole.setup.traffic.filter(({ name }) => entryPoints.some(({ source }) => source === name))
  return {
    ...whole,
    workloads,
    entryPoints,
    calls: whole.calls.filter(({ from }) => members.has(from)),
    stores: own(whole.stores),
    quorums: own(whole.quorums),
    setup: { ...whole.setup, images, traffic },
  }
}

/** Nodes that the user has described are shared by all workloads, and so is a webhook. */
export function partsOf(whole: Part, config: Config): readonly Part[] {
  const { model, manifests } = whole
  const index = indexManifests(manifests)
  const isCoupled =
    config.nodes !== undefined ||
    model.entryPoints.some(({ type }) => type === 'webhook') ||
    COUPLING_KINDS.some((kind) => index.all(kind).length > 0)
  if (isCoupled || model.workloads.length <= PART_SIZE) return [whole]
  const attached = attachedObjects(index)
  const groups = packed(
    connectedGroups([
      ...index.workloads.map((workload) => [titleOf(workload.manifest), ...neighboursOf(workload, index)]),
      ...model.calls.map(({ from, to = from }) => [from, to]),
      ...attached.values(),
    ]),
  )
  if (groups.length === 1) return [whole]
  const ownerOf = (manifest: Manifest): string => attached.get(manifest)?.[0] ?? titleOf(manifest)
  const grouped = new Set(groups.flatMap((group) => [...group]))
  return groups.map((members) => ({
    model: modelOf(model, members),
    manifests: manifests.filter((manifest) => members.has(ownerOf(manifest)) || !grouped.has(ownerOf(manifest))),
  }))
}
