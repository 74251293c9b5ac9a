/** Explains a violation by a fault that hits something on which the application depends, and none of its Pods. */

import { withDistinctRoots } from '../../../../diagnosis/model/chain.ts'
import type { FaultKind } from '../../../../search/faults/catalogue.ts'
import type { RunCause } from '../../../model/runs/run-cause.ts'
import { causeFrom } from '../words/causes.ts'
import { causeOfChain, lastingChains } from '../words/diagnosed.ts'
import type { Breach, Past } from '../words/model.ts'

const CONTROL_PLANE_DELAY: RunCause = causeFrom('control-plane-delay', undefined, [
  'Kubernetes creates, places and replaces Pods only while its controllers work, and the fault holds one of them up.',
  'Run a spare replica, because running Pods do not need the control plane, or allow more time than the fault lasts.',
  '只有控制器正常工作时，Kubernetes才会创建、调度和替换Pod，而故障使其中一个停顿了。',
  '多运行一个副本（运行中的Pod不依赖控制平面），或让期限长于故障的持续时间。',
])

const OF_REQUESTS: Readonly<Partial<Record<FaultKind, RunCause>>> = {
  DnsOutage: causeFrom('dns-outage', undefined, [
    'Each new connection by name needs the cluster DNS, so it fails although the server is healthy.',
    'Let the clients keep their connections open, cache the addresses, or retry.',
    '每个按名称建立的新连接都依赖集群DNS，因此即使服务器正常也会失败。',
    '让客户端保持连接、缓存地址或重试。',
  ]),
  NetworkDelay: causeFrom('slow-network', undefined, [
    'A Pod that is merely slow stays ready, so it keeps getting its share of the requests.',
    'Let the clients time out early and retry another replica.',
    '仅仅变慢的Pod仍处于就绪状态，因此会继续分到请求。',
    '让客户端尽早超时并重试其他副本。',
  ]),
}

const OF_DEADLINES: Readonly<Partial<Record<FaultKind, RunCause>>> = {
  ControllerCrash: CONTROL_PLANE_DELAY,
  WatchDelay: CONTROL_PLANE_DELAY,
  WatchDrop: CONTROL_PLANE_DELAY,
}

/** Only a fault that still lasts counts. */
export function dependencyCause(
  { actions, world }: Past,
  { type }: Breach,
  hasDeadline: boolean,
): RunCause | undefined {
  const causes = { ...(type === 'requests' && OF_REQUESTS), ...(hasDeadline && OF_DEADLINES) }
  return actions
    .flatMap(
      ({ step, world: { now } }) => ('fault' in step && now + step.duration >= world.now && causes[step.fault]) || [],
    )
    .at(-1)
}

/** What a condition waits for may be the work of an object that it does not name, such as a Job. Only a fault that arose in the run counts. */
export function faultElsewhereCause(past: Past): RunCause | undefined {
  // The diagnosis would blame the program for a fault that was injected.
  if (past.actions.some(({ step }) => 'fault' in step)) return undefined
  const chains = lastingChains(past.world, { type: 'cluster' })
  const earlier = chains.length > 0 ? lastingChains(past.start, { type: 'cluster' }) : []
  const arisen = withDistinctRoots([...earlier, ...chains]).find((chain) => !earlier.includes(chain))
  return arisen && causeOfChain(past.world, arisen)
}
