/** Finds probes that test too much, such as another server, and rollouts that nothing holds back because they test too little. */

import { controllerOf, type KubeObject } from '../../../../api/object.ts'
import type { Container, Pod, Probe } from '../../../../api/types.generated.ts'
import { topWorkloadOf } from '../../../../diagnosis/model/pod-owner.ts'
import { ruleOfContainer } from '../../../../diagnosis/outages/containers.ts'
import { workloadOf } from '../../../../kinds/core/pod/workload-title.ts'
import { pathProbedBy } from '../../../../node/programs/stand-in/probed-request.ts'
import { pathKeyFor } from '../../../../traffic/paths.ts'
import type { RunCause } from '../../../model/runs/run-cause.ts'
import { causeFrom, containerField, fieldOf, type ObjectField, podField, setTo } from '../words/causes.ts'
import { diagnosedCause } from '../words/diagnosed.ts'
import type { Past, PastWrite } from '../words/model.ts'
import { isOnLostNode, podsHitBy, servingPods } from '../words/pods.ts'
import { kindAndName, nameList, paragraph, zh } from '../words/sentences.ts'
import { knownCause } from './outages.ts'

type ProbeField = 'livenessProbe' | 'readinessProbe'

function addressesProbedBy(past: Past, pod: Pod, container: Container, probe: ProbeField): readonly string[] {
  const path = pathProbedBy(container[probe])
  if (path === undefined) return []
  const paths = ruleOfContainer(past.images, container, workloadOf(pod))?.paths ?? {}
  const calls = paths[pathKeyFor(Object.keys(paths), path)]?.calls ?? []
  return calls.filter(({ optional }) => !optional).map(({ url }) => url)
}

/** The writes in which a Pod that had been ready fails, although nothing has hit it or is stopping it. */
function unprovokedFailures({ start, writes, actions, workloads }: Past): readonly PastWrite[] {
  const hit = new Set(actions.flatMap((action) => podsHitBy(action, workloads)).map(({ metadata }) => metadata.uid))
  const ready = new Set(servingPods(start, workloads).map(({ metadata }) => metadata.uid))
  const failures: PastWrite[] = []
  for (const write of writes.filter(({ object }) => object.kind === 'Pod')) {
    const { object, detail, world } = write
    const { uid, deletionTimestamp } = object.metadata
    if (detail.type === 'ready') ready.add(uid)
    if (!ready.has(uid) || hit.has(uid) || deletionTimestamp || isOnLostNode(world, object as Pod)) continue
    if (detail.type === 'not-ready' || detail.type === 'container-stopped') failures.push(write)
  }
  return failures
}

/** Points a probe at another path. A gRPC health check has none to choose. */
function pathEdits(blamed: ObjectField, probe: Probe, path: string): RunCause['edits'] {
  if (probe.httpGet) return [[setTo(blamed, path, 'httpGet', 'path')]]
  const old = pathProbedBy(probe)!
  return (probe.exec?.command ?? []).flatMap((word, index) => {
    const parts = word.split(' ').map((part) => (part.endsWith(old) ? part.slice(0, -old.length) + path : part))
    return parts.join(' ') === word ? [] : [[setTo(blamed, parts.join(' '), 'exec', 'command', index)]]
  })
}

export function dependentProbeCause(past: Past): RunCause | undefined {
  const failures = unprovokedFailures(past)
  const failure = failures.findLast(({ detail }) => detail.type === 'container-stopped') ?? failures.at(-1)
  if (!failure) return undefined
  const { object, detail, world } = failure
  const isKilled = detail.type === 'container-stopped'
  if (isKilled && detail.killedFor !== 'liveness') return undefined
  const probe = isKilled ? 'livenessProbe' : 'readinessProbe'
  const container = (object as Pod).spec.containers.find(
    (one) =>
      (!isKilled || one.name === detail.container) && addressesProbedBy(past, object as Pod, one, probe).length > 0,
  )
  if (!container) return undefined
  const [ownPath] =
    Object.entries(ruleOfContainer(past.images, container)?.paths ?? {}).find(
      ([key, { calls }]) => !key.includes('*') && !calls?.length,
    ) ?? []
  const blamed = containerField(world, object as Pod, container, probe)
  const cause = knownCause(
    world,
    {
      type: 'probe-calls-dependency',
      probe: isKilled ? 'liveness' : 'readiness',
      container: container.name,
      dependency: addressesProbedBy(past, object as Pod, container, probe)[0]!,
    },
    blamed,
  )
  return cause && { ...cause, edits: ownPath ? pathEdits(blamed, container[probe]!, ownPath) : [] }
}

export function neededServerCause(past: Past): RunCause | undefined {
  const pod = unprovokedFailures(past).at(-1)?.object as Pod | undefined
  const addresses =
    pod?.spec.containers.flatMap((container) => ruleOfContainer(past.images, container)?.needs ?? []) ?? []
  if (!pod || addresses.length === 0) return undefined
  const title = kindAndName(topWorkloadOf(past.world, pod))
  const servers = nameList(addresses)
  return causeFrom('needed-server-down', fieldOf(topWorkloadOf(past.world, pod)), [
    `The Pods of ${title} are ready only while they reach ${servers.en}, so one outage there makes them all unready.`,
    `Keep ${servers.en} available, for example with more replicas, or let the probes test only the container itself.`,
    `${title}的Pod只有在能访问${zh(servers)}时才就绪，因此那里一旦中断，它们就全部不可用。`,
    `保证${zh(servers)}始终可用（例如增加副本），或让探针只检测容器自身。`,
  ])
}

/** A request fails at a new Pod that counts as ready. */
export function untestedReleaseCause(
  { start, world, workloads }: Past,
  failing: readonly KubeObject[],
): RunCause | undefined {
  const owners = servingPods(start, workloads).map((one) => controllerOf(one)?.uid)
  const pod = servingPods(world, workloads).find(
    (one) => !owners.includes(controllerOf(one)?.uid) && failing.includes(one),
  )
  if (!pod) return undefined
  const workload = topWorkloadOf(world, pod)
  const title = kindAndName(workload)
  const hasProbe = pod.spec.containers.some(({ readinessProbe }) => readinessProbe)
  return causeFrom('ready-without-serving', podField(world, pod, 'containers', 0, 'readinessProbe'), [
    `The new version of ${title} does not answer this request, but counts as ready, because ${hasProbe ? 'its `readinessProbe` tests something else' : 'it has no `readinessProbe`'}.`,
    'Use a `readinessProbe` on the port and path of the requests, and check that the new version serves the `targetPort` of the Service.',
    `${title}的新版本无法应答该请求，却被视为就绪，因为${hasProbe ? '它的`readinessProbe`检测的是别的内容' : '它没有`readinessProbe`'}。`,
    '让`readinessProbe`检测请求所用的端口和路径，并确认新版本在Service的`targetPort`上提供服务。',
  ])
}

const MIN_READY_SECONDS = [30, 120]

/** A rollout has given up old Pods for new ones that were ready at first, and then failed. */
export function hastyRolloutCause(past: Past): RunCause | undefined {
  const old = past.writes.findLast(({ detail }) => detail.type === 'pod-terminated' && detail.reason === 'Rollout')
  const workload = old && topWorkloadOf(old.world, old.object)
  if (!old || workload?.kind !== 'Deployment') return undefined
  const pod = unprovokedFailures(past).findLast(
    ({ object, world }) =>
      topWorkloadOf(world, object).metadata.uid === workload.metadata.uid &&
      controllerOf(object)?.uid !== controllerOf(old.object)?.uid,
  )?.object as Pod | undefined
  if (!pod) return undefined
  const title = kindAndName(workload)
  const hasProbe = pod.spec.containers.some(({ readinessProbe }) => readinessProbe)
  const cause = causeFrom(
    'hasty-rollout',
    fieldOf(workload, 'spec', 'minReadySeconds'),
    [
      `The new Pods of ${title} count as ready${hasProbe ? '' : ', because they have no `readinessProbe`,'} and fail only afterwards. By then, the rollout has stopped old Pods that worked.`,
      `To stall a bad version, ${hasProbe ? '' : 'add a `readinessProbe`, and '}set \`minReadySeconds\` to longer than a new Pod takes to fail.`,
      `${title}的新Pod${hasProbe ? '' : '没有`readinessProbe`，'}先被视为就绪，之后才失败。此时滚动更新已经终止了正常的旧Pod。`,
      `要拦住有问题的版本，请${hasProbe ? '' : '添加`readinessProbe`，并'}让\`minReadySeconds\`长于它出错所需的时间。`,
    ],
    ...MIN_READY_SECONDS,
  )
  const failure = diagnosedCause(past.world, [pod])
  return {
    ...cause,
    sentence: paragraph(failure?.sentence, cause.sentence),
    cure: paragraph(failure?.cure, cause.cure),
  }
}
