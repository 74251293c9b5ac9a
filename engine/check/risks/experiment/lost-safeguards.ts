/**
 * Finds the safeguards that a change takes away. A safeguard of the base shows which fault its owner expects, so the
 * new revision gets that fault without a condition. The base does not get it, so a safeguard counts only if the
 * manifest alone shows that it worked.
 *
 * A removed startup probe is not among them. It does harm only if the program starts slowly, so it is tested only if an
 * image rule gives the `startup`.
 */
import { matchesSelector } from '../../../api/selector.ts'
import type { Container, PodAffinityTerm, TopologySpreadConstraint } from '../../../api/types.generated.ts'
import { POD_TEMPLATE_HASH_LABEL, ZONE_LABEL } from '../../../api/well-known-names.ts'
import { probedRequestOf } from '../../../node/programs/stand-in/probed-request.ts'
import { jsonListAt, jsonTextAt } from '../../../std/json-value.ts'
import { unique } from '../../../std/lists.ts'
import type { Workload } from '../../model/objects/workload.ts'
import type { Subject } from './experiment.ts'
import type { SubjectWorkload } from './targets.ts'

/** Whether the liveness probe of the named container needs an answer from that container. A sole container may have been renamed. */
export function endsHangOf(name: string, containers: readonly Container[]): boolean {
  const container = containers.find((one) => one.name === name || containers.length === 1)
  const { httpGet, grpc, exec } = container?.livenessProbe ?? {}
  const port = (httpGet ?? grpc ?? probedRequestOf(exec?.command ?? []))?.port
  const asksSidecar = containers.some(
    (other) => other !== container && other.ports?.some(({ containerPort }) => containerPort === port),
  )
  return port !== undefined && !asksSidecar
}

type Domain = 'node' | 'zone'
type Placed = Pick<Workload, 'kind' | 'spec' | 'labels' | 'replicas'>

/** Whether a spread constraint or an anti-affinity separates Pods with these labels by node, or by zone. */
export function separatesPods(
  { labelSelector, topologyKey }: Pick<PodAffinityTerm, 'labelSelector' | 'topologyKey'>,
  labels: Placed['labels'],
  domain: Domain,
): boolean {
  return (domain === 'node' || topologyKey === ZONE_LABEL) && !!labelSelector && matchesSelector(labelSelector, labels)
}

/** Whether no rollout can leave all of its replicas in one domain. The old Pods of a Deployment hide the skew of the new ones. */
export function forcesReplicasApart({ kind, spec, labels, replicas }: Placed, domain: Domain): boolean {
  const isBinding = ({ whenUnsatisfiable, maxSkew, matchLabelKeys = [] }: TopologySpreadConstraint): boolean =>
    whenUnsatisfiable === 'DoNotSchedule' &&
    maxSkew < replicas &&
    (kind !== 'Deployment' || matchLabelKeys.includes(POD_TEMPLATE_HASH_LABEL))
  const rules = [
    ...(spec.topologySpreadConstraints ?? []).filter(isBinding),
    ...(spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
  ]
  return replicas > 1 && rules.some((rule) => separatesPods(rule, labels, domain))
}

/**
 * Whether the base forced the replicas onto several nodes, or into several zones, and nothing does now. A requirement held against any
 * other preference of the scheduler, so a mere preference does not replace it.
 */
export function hasLostSpreading(
  { oldWorkloads }: Pick<Subject, 'oldWorkloads'>,
  workload: SubjectWorkload,
  domain: Domain,
): boolean {
  const old = oldWorkloads?.get(workload.model.workload)
  return old !== undefined && forcesReplicasApart(old, domain) && !forcesReplicasApart(workload, domain)
}

/** A shorter wait may be a margin that the program needs. */
const NEEDLESS_WAIT_SECONDS = 60

export const longestUsefulWait = (oldDelay: number, longestStart: number): number =>
  Math.max(oldDelay, longestStart) + NEEDLESS_WAIT_SECONDS

/** Whether the delay of a readiness probe has at least doubled, and far outlasts the longest start of the program. All are in seconds. */
export const hasLostQuickRecovery = (oldDelay: number, delay: number, longestStart: number): boolean =>
  delay >= 2 * oldDelay && delay > longestUsefulWait(oldDelay, longestStart)

export const claimTemplateNamesOf = ({ object }: Pick<Workload, 'object'>): readonly string[] =>
  jsonListAt(object, 'spec', 'volumeClaimTemplates').map((one) => jsonTextAt(one, 'metadata', 'name') ?? '')

export function claimVolumeNamesOf({ spec, object }: Pick<Workload, 'spec' | 'object'>): readonly string[] {
  const volumes = (spec.volumes ?? []).filter((volume) => volume.persistentVolumeClaim)
  return unique([...claimTemplateNamesOf({ object }), ...volumes.map(({ name }) => name)])
}

/** Whether the container writes to a claim at this very path. A claim further up may be hidden by a VOLUME of the image. */
export function hasClaimAt(
  { spec, object }: Pick<Workload, 'spec' | 'object'>,
  container: string,
  path: string,
): boolean {
  const claims = claimVolumeNamesOf({ spec, object })
  const mounts = spec.containers.find(({ name }) => name === container)?.volumeMounts ?? []
  return mounts.some(({ name, mountPath, readOnly }) => mountPath === path && !readOnly && claims.includes(name))
}
