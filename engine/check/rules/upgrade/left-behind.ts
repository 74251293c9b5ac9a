/**
 * Reports objects that are no longer in the manifests but that the deployment tool does not delete. Each is a note, or a warning if it
 * interferes with the objects of the new revision.
 */
import { matchesSelector } from '../../../api/selector.ts'
import type { Ingress, PodDisruptionBudget, Service } from '../../../api/types.generated.ts'
import type { SimulatedUpgrade } from '../../deploy/upgrade/attempt.ts'
import { routeAddressesOf } from '../../deploy/upgrade/endpoints.ts'
import { byTitle } from '../../deploy/upgrade/prerequisites.ts'
import { type Interference, leftBehindRule } from '../../findings/changes/left-behind.ts'
import { createFinding } from '../../findings/rule.ts'
import { DATA_OWNERS } from '../../knowledge/data-owners.ts'
import { gitOpsToolOf } from '../../load/entry-points/tools.ts'
import { referencesByNameOf } from '../../load/references/edges.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { groupOf, kindOf, locationIn, titleOf } from '../../model/objects/identity.ts'
import { indexManifests, type ManifestIndex } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { Workload } from '../../model/objects/workload.ts'
import { KINDS_THAT_HOLD_DATA } from '../effects/deleted-owners.ts'
import { changeTimeline } from './timeline.ts'

/** `left` holds the one object that is left behind, and `next` the new revision. */
type InterferenceCheck = (left: ManifestIndex, next: ManifestIndex) => Interference | undefined

/** A Service selects the old Pods together with new ones that run other containers. */
const servesRequests: InterferenceCheck = ({ workloads: [old] }, next) => {
  if (!old || old.replicas === 0 || (old.spec.restartPolicy ?? 'Always') !== 'Always') return undefined
  const runsOtherContainers = ({ spec }: Workload): boolean =>
    JSON.stringify(spec.containers) !== JSON.stringify(old.spec.containers)
  const service = next.all<Service>('Service').find(({ namespace, object: { spec } }) => {
    const selector = { matchLabels: spec?.selector ?? {} }
    if (namespace !== old.namespace || Object.keys(selector.matchLabels).length === 0) return false
    const newWorkloads = matchesSelector(selector, old.labels) ? next.selected(namespace, selector) : []
    return newWorkloads.length > 0 && newWorkloads.every(runsOtherContainers)
  })
  return service && { type: 'serves-requests', affected: titleOf(service.manifest) }
}

const keepsScaling: InterferenceCheck = (left, next) => {
  const [reference] = left
    .all('HorizontalPodAutoscaler')
    .flatMap(({ manifest }) => referencesByNameOf(manifest, 'scale-target'))
  const target = reference && next.find(reference.target.kind, reference.target.namespace, reference.target.name)
  return target && { type: 'keeps-scaling', affected: titleOf(target.manifest) }
}

const blocksEvictions: InterferenceCheck = (left, next) => {
  const [oldBudget] = left.all<PodDisruptionBudget>('PodDisruptionBudget')
  const covered = oldBudget ? next.selected(oldBudget.namespace, oldBudget.object.spec?.selector) : []
  const newBudget = next
    .all<PodDisruptionBudget>('PodDisruptionBudget')
    .find(({ namespace, object }) =>
      next.selected(namespace, object.spec?.selector).some((workload) => covered.includes(workload)),
    )
  return newBudget && { type: 'blocks-evictions', affected: titleOf(newBudget.manifest) }
}

/** The class, host and path of each route. The default backend and the rules without a host, or for the host `*`, are left out. */
function hostRoutesOf(ingress: Ingress): readonly string[] {
  const rules = (ingress.spec?.rules ?? []).filter(({ host }) => host && host !== '*')
  return routeAddressesOf({ ...ingress, spec: { rules } } as Ingress).map(
    ({ route }) => `${ingress.spec.ingressClassName} ${route}`,
  )
}

const keepsRouting: InterferenceCheck = (left, next) => {
  const oldRoutes = left.all<Ingress>('Ingress').flatMap(({ object }) => hostRoutesOf(object))
  const newIngress = next
    .all<Ingress>('Ingress')
    .find(({ object }) => hostRoutesOf(object).some((route) => oldRoutes.includes(route)))
  return newIngress && { type: 'keeps-routing', affected: titleOf(newIngress.manifest) }
}

const INTERFERENCE_CHECKS: readonly InterferenceCheck[] = [servesRequests, keepsScaling, blocksEvictions, keepsRouting]

const holdsData = (manifest: Manifest): boolean =>
  KINDS_THAT_HOLD_DATA.includes(kindOf(manifest)) ||
  DATA_OWNERS.some(({ group, kind }) => group === groupOf(manifest) && kind === kindOf(manifest))

function leftBehindFinding(
  upgrade: SimulatedUpgrade,
  next: ManifestIndex,
  manifest: Manifest,
  reason: string,
): Finding {
  const left = indexManifests([manifest])
  const interference = INTERFERENCE_CHECKS.map((check) => check(left, next)).find(Boolean)
  const stays = { at: upgrade.monitor.world.now, text: `${titleOf(manifest)} is still in the cluster` }
  return createFinding(leftBehindRule, locationIn(manifest, ['metadata', 'name']), {
    type: 'not-deleted',
    reason,
    interference,
    holdsData: holdsData(manifest),
    deploysObjects: Boolean(gitOpsToolOf(manifest)),
    timeline: interference ? changeTimeline(upgrade, [], [stays]) : [],
  })
}

/** An object that has moved to another application is not left behind. */
export function leftBehindFindings(upgrade: SimulatedUpgrade): readonly Finding[] {
  const { leftBehind } = upgrade.deliveryResult
  if (leftBehind.length === 0) return []
  const next = indexManifests(upgrade.manifests)
  const declaredElsewhere = byTitle([...upgrade.otherApplicationsObjects, ...upgrade.to.options.environment.existing])
  return leftBehind
    .filter(({ manifest }) => !declaredElsewhere.has(titleOf(manifest)))
    .map(({ manifest, reason }) => leftBehindFinding(upgrade, next, manifest, reason))
}
