/**
 * Decides whether a step may have reached the workloads that a Check is about. For example, a changed ConfigMap does not reach Pods
 * that read it through `envFrom`, and the deletion of a Pod does not reach a workload that never calls it.
 *
 * If kubefold cannot tell what a step has done, as with `kubectl exec` or a change to a NetworkPolicy, the step counts
 * as having reached them.
 */
import type { KubeObject } from '../../../../api/object.ts'
import type { Deployment, Pod } from '../../../../api/types.generated.ts'
import { HOSTNAME_LABEL } from '../../../../api/well-known-names.ts'
import { allPods, type World } from '../../../../cluster/world.ts'
import { allContainerStatuses, isVisible, visibleObjects } from '../../../../conditions/functions/objects.ts'
import type { LoggedChange } from '../../../../etcd/store.ts'
import { targetTypeOf } from '../../../../search/faults/catalogue.ts'
import { labelMatcher } from '../../../../search/faults/target-selector.ts'
import { activePodsOf, workerNodes } from '../../../../search/faults/targets.ts'
import { jsonAtPath, jsonEquals } from '../../../../std/json-value.ts'
import { isSameList } from '../../../../std/lists.ts'
import { rateAt } from '../../../../traffic/state.ts'
import type { CheckRun } from '../../run/check-run.ts'
import { workloadsBehind } from '../../run/involved-pods.ts'
import { contentOf } from '../../run/logged-changes.ts'
import type { PerformedStep } from '../../run/performed-steps.ts'
import { workloadOfObject, workloadOfPod } from '../../run/pod-workload.ts'
import {
  changesMadeBy,
  changesReplicas,
  changesTemplate,
  isSetting,
  nodesHitBy,
  podsHitBy,
} from './disturbed-objects.ts'
import { isPlacedByScheduler, placedOn } from './other-placements.ts'
import { actsOutsideApi, awaitsRollout, measuresTraffic } from './step-intent.ts'

/**
 * The subject of a Check is what it is about: the workloads of all its expectations, those that they may call, and
 * those that send its traffic.
 *
 * They are taken together, because a Check may restart `api` and expect both that it rolls out and that `web` stays
 * ready. The step has then tested the expectation about `web` too.
 */
interface Subject {
  readonly run: CheckRun
  readonly workloads: ReadonlySet<string>
  /** The Pods of these workloads at the start of the run. */
  readonly pods: readonly Pod[]
}

export function subjectOf(run: CheckRun): Subject {
  const { check, initial } = run
  const selectors = (check.traffic ?? []).flatMap(({ from }) => (from === undefined ? [] : labelMatcher(from)))
  const clients = activePodsOf(initial.world).filter(({ metadata }) =>
    selectors.some((matches) => matches(metadata.labels)),
  )
  const workloads = new Set([
    ...workloadsBehind(check.expect, initial, run.world),
    ...clients.map((pod) => workloadOfPod(initial.world, pod)),
  ])
  const pods = activePodsOf(initial.world).filter((pod) => workloads.has(workloadOfPod(initial.world, pod)))
  return { run, workloads, pods }
}

/** Tells whether the Check is about the workload. Every workload counts if no expectation names one, or if `forEach` repeats the steps. */
const concerns = ({ run, workloads }: Subject, workload: string): boolean =>
  workloads.size === 0 || workloads.has(workload) || run.check.values !== undefined

/** Tells whether the step, as it is written in the Check, chooses its nodes by a label that several may share. */
function selectsPool({ check }: CheckRun, { step }: PerformedStep): boolean {
  const written = check.steps.find(({ path }) => path === step.path)!
  if ('fault' in written) return written.target.includes('=') && !written.target.includes(HOSTNAME_LABEL)
  return 'run' in written && /\s(?:-l|--selector)/.test(written.run) && !written.run.includes(HOSTNAME_LABEL)
}

/**
 * Tells whether a step only keeps new Pods off a node, and leaves the running ones alone. That is true of a cordon, a taint other than
 * NoExecute, and a drain whose `--pod-selector` matches nothing.
 */
function onlyKeepsPodsAway(performed: PerformedStep): boolean {
  const { step, writes } = performed
  if (!('run' in step) || actsOutsideApi(step.run) || step.run.includes('NoExecute')) return false
  if (writes.some(({ resource, after }) => resource === 'nodes' && !after)) return false
  return !/\bdrain\b/.test(step.run) || (step.run.includes('--pod-selector') && podsHitBy(performed).length === 0)
}

/**
 * Tells whether a step hits a node that runs one of the subject's Pods. A node on which they could have been scheduled counts too, because
 * `placement-trials.ts` repeats the run with the Pods there. A pool that a label selects also counts, since the Check may be about keeping
 * the Pods out of it.
 */
function hitsNodeOfSubject(subject: Subject, performed: PerformedStep): boolean {
  const { run, pods } = subject
  const { step, before } = performed
  const nodes = nodesHitBy(performed)
  if (nodes.length === 0 || onlyKeepsPodsAway(performed)) return false
  const isExposed = (pod: Pod): boolean => nodes.includes(pod.spec.nodeName ?? '')
  if (activePodsOf(before).some((pod) => isExposed(pod) && concerns(subject, workloadOfPod(before, pod)))) return true
  const hitsControlPlane = 'fault' in step && nodes.some((node) => !workerNodes(before).includes(node))
  if (hitsControlPlane || run.check.values || selectsPool(run, performed)) return true
  const { world, beforeInstall } = run.initial
  const movable = pods.filter((pod) => isPlacedByScheduler(world, pod))
  return beforeInstall !== undefined && (placedOn(world, movable, () => nodes, false) ?? []).some(isExposed)
}

const mentions = (value: unknown, name: string): boolean => JSON.stringify(value).includes(JSON.stringify(name))

/**
 * Tells whether a running Pod sees a change to the ConfigMap or Secret. The kubelet updates the files of a volume, unless they are mounted
 * with `subPath`. It never updates environment variables.
 */
function seesUpdatesOf({ spec }: Pod, name: string): boolean {
  const mounts = spec.containers
    .flatMap(({ volumeMounts = [] }) => volumeMounts)
    .filter(({ subPath, subPathExpr }) => !subPath && !subPathExpr)
  return (spec.volumes ?? [])
    .filter((volume) => mounts.some((mount) => mount.name === volume.name))
    .some(({ configMap, secret, projected }) => mentions([configMap, secret, projected], name))
}

/**
 * Tells whether a program may read the ConfigMap or Secret from the API server. That is plausible if it is in another
 * namespace, is a Secret of a special type or is named by an Ingress, and if the user's own controllers or kubectl run
 * in the cluster.
 */
function mayBeReadThroughApi({ run, pods }: Subject, setting: KubeObject): boolean {
  const { namespace, name } = setting.metadata
  return (
    pods.every(({ metadata }) => metadata.namespace !== namespace) ||
    (jsonAtPath(setting, 'type') ?? 'Opaque') !== 'Opaque' ||
    mentions(visibleObjects(run.initial, 'ingresses.networking.k8s.io'), name) ||
    run.world.userControllers !== undefined ||
    allPods(run.initial.world).some(({ spec }) => JSON.stringify(spec.containers).includes('kubectl'))
  )
}

/**
 * Tells whether a changed ConfigMap or Secret takes effect. Updated files do not count if the Check waits for a
 * rollout, as they start none.
 */
function isSettingPickedUp(subject: Subject, setting: KubeObject): boolean {
  if (mayBeReadThroughApi(subject, setting)) return true
  const { run, pods } = subject
  return !run.check.expect.some(awaitsRollout) && pods.some((pod) => seesUpdatesOf(pod, setting.metadata.name))
}

const resourcesOf = (workload: KubeObject): unknown =>
  (workload as Deployment).spec?.template.spec?.containers.map(({ resources }) => resources)

/** Tells whether an update of a Deployment, a StatefulSet or a DaemonSet may affect the subject. */
function workloadUpdateMayReach(subject: Subject, world: World, write: LoggedChange): boolean {
  const { run } = subject
  const before = write.before!
  const after = write.after!
  // More or larger Pods of any workload may crowd those of the subject out.
  const hasGrown = Number(jsonAtPath(after, 'spec', 'replicas')) > Number(jsonAtPath(before, 'spec', 'replicas'))
  if (hasGrown || !jsonEquals(resourcesOf(before), resourcesOf(after))) return true
  const isResumed = jsonAtPath(before, 'spec', 'paused') && !jsonAtPath(after, 'spec', 'paused')
  if (!changesTemplate(write) && !changesReplicas(write) && !isResumed) return false
  if (!isVisible(run.initial, after) || concerns(subject, workloadOfObject(world, after))) return true
  // Requests, rollouts and data depend only on the subject's own workloads. Whether a Pod is ready may also depend on its neighbours.
  return !run.check.expect.some((one) => measuresTraffic(one) || awaitsRollout(one) || one.text.includes('lostData('))
}

const LONG_RUNNING_RESOURCES = ['deployments.apps', 'statefulsets.apps', 'daemonsets.apps']

/**
 * The resources for which a change of labels alone counts, because their labels decide where Pods run and whom they
 * reach. For the others it does not, since a new version of a chart relabels every object.
 */
const SELECTED_BY_LABELS = ['namespaces', 'nodes']

const changesOnlyLabels = (before: KubeObject, after: KubeObject): boolean =>
  jsonEquals({ ...contentOf(before), labels: null }, { ...contentOf(after), labels: null })

/**
 * Tells whether one write may affect the subject. `mayHaveReached` judges the writes to existing Pods and to the nodes
 * that a step hits.
 */
function writeMayReach(subject: Subject, performed: PerformedStep, write: LoggedChange): boolean {
  const { resource, key, before, after } = write
  if (isSetting(write)) return isSettingPickedUp(subject, (after ?? before)!)
  if (resource === 'pods') return before === undefined
  if (resource === 'nodes' && nodesHitBy(performed).includes(key)) return false
  if (!before || !after || after.metadata.deletionTimestamp) return true
  if (LONG_RUNNING_RESOURCES.includes(resource)) return workloadUpdateMayReach(subject, performed.before, write)
  return SELECTED_BY_LABELS.includes(resource) || !changesOnlyLabels(before, after)
}

/** One text for each container, which changes if that container is restarted or its Pod is replaced. */
const containerRunsIn = (world: World): readonly string[] =>
  allPods(world).flatMap((pod) =>
    allContainerStatuses(pod).map(({ restartCount }) => `${pod.metadata.uid} ${restartCount}`),
  )

const POD_AND_NODE_TARGETS = ['Pod', 'node', 'Pod or node', 'worker node']

/**
 * Tells whether the step may have affected the subject: through one of its Pods, a write to another object, or one of
 * its nodes.
 */
export function mayHaveReached(subject: Subject, performed: PerformedStep): boolean {
  const { run } = subject
  const { step, before } = performed
  if ('traffic' in step) {
    const state = before.traffic?.sources.find(({ source }) => source.name === step.traffic)
    return !state || rateAt(state, before.now) !== step.rate
  }
  if ('fault' in step) {
    // Only a container that starts needs the registry.
    if (step.fault === 'RegistryOutage') return !isSameList(containerRunsIn(before), containerRunsIn(run.world))
    if (!POD_AND_NODE_TARGETS.includes(targetTypeOf(step.fault))) return true
  } else if (!('run' in step) || actsOutsideApi(step.run)) return true
  // The cluster's own Pods, such as CoreDNS, serve every application. A drain evicts them too, but is not aimed at them.
  const isAimedAtPods = nodesHitBy(performed).length === 0
  const isConcerned = (pod: Pod): boolean =>
    concerns(subject, workloadOfPod(before, pod)) || (isAimedAtPods && !isVisible(run.initial, pod))
  return (
    podsHitBy(performed).some(isConcerned) ||
    changesMadeBy(performed).some((write) => writeMayReach(subject, performed, write)) ||
    hitsNodeOfSubject(subject, performed)
  )
}
