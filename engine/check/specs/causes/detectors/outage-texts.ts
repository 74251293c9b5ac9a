/** Words the causes of outages and incidents that the diagnosis finds, each with an untried cure. */

import { TOPOLOGY_KEY_OF_DOMAIN } from '../../../../diagnosis/outages/causes.ts'
import type { IncidentCause } from '../../../../diagnosis/outages/traffic/causes.ts'
import { code } from '../../../../diagnosis/text/cause-text.ts'
import { titleCode } from '../words/requests.ts'

type AnyCause = IncidentCause['cause']

type Texts = readonly [cause: string, cure: string, chineseCause: string, chineseCure: string]

/** A cause that is missing here is worded by the diagnosis of its workload, which knows more about it. */
const OUTAGE_TEXTS: {
  readonly [Type in AnyCause['type']]?: (workload: string, cause: AnyCause & { readonly type: Type }) => Texts
} = {
  'single-replica': (workload, { autoscaler, hasExclusiveVolume }) => [
    `${workload} has only one replica, so nothing takes over while that Pod is away.`,
    hasExclusiveVolume
      ? 'Run several replicas, each with its own volume, if the program can replicate its data.'
      : `Set \`${autoscaler ? 'minReplicas' : 'replicas'}\` to 2 or more, and spread the Pods over the nodes.`,
    `${workload}只有一个副本，这个Pod不可用时没有其他Pod接替。`,
    hasExclusiveVolume
      ? '如果程序支持数据复制，就运行多个副本，并让每个副本使用自己的卷。'
      : `把\`${autoscaler ? 'minReplicas' : 'replicas'}\`设为2或更多，并把Pod分散到不同节点。`,
  ],
  'unspread-replicas': (workload, { domain, prefersSpreading }) => [
    `${prefersSpreading ? `The spreading rule of ${workload} is too weak to keep its Pods apart` : `Nothing spreads the Pods of ${workload} over ${domain.type}s`}, so losing the ${domain.type} ${code(domain.name)} takes them all.`,
    `Require them to spread, with \`topologySpreadConstraints\` on ${code(TOPOLOGY_KEY_OF_DOMAIN[domain.type])} and \`DoNotSchedule\`.`,
    `没有规则强制${workload}的Pod分散到不同${domain.type === 'zone' ? '可用区' : '节点'}，因此失去${code(domain.name)}就失去了全部副本。`,
    `用\`topologySpreadConstraints\`按${code(TOPOLOGY_KEY_OF_DOMAIN[domain.type])}强制分散，并设置\`DoNotSchedule\`。`,
  ],
  'confined-replicas': (workload, { domain, confinement }) => {
    if (confinement.by === 'taints')
      return [
        `The other nodes are cordoned or tainted, so all Pods of ${workload} share ${code(domain.name)}, and fail with it.`,
        'Add a node that accepts these Pods, and spread them with `topologySpreadConstraints`.',
        `其他节点不可调度或带有污点，因此${workload}的Pod都在${code(domain.name)}，随它一起失效。`,
        '添加能运行这些Pod的节点，并用`topologySpreadConstraints`分散它们。',
      ]
    const setting = 'claim' in confinement ? `PersistentVolumeClaim ${code(confinement.claim)}` : code(confinement.by)
    return [
      `Because of ${setting}, all Pods of ${workload} run in one place, so losing the ${domain.type} ${code(domain.name)} takes them all.`,
      `Remove that restriction, and spread the Pods over several ${domain.type}s with \`topologySpreadConstraints\`.`,
      `由于${setting}，${workload}的Pod都集中在一处，因此失去${code(domain.name)}就失去了全部副本。`,
      '去掉这个限制，并用`topologySpreadConstraints`分散Pod。',
    ]
  },
  'missing-budget': (workload) => [
    `No PodDisruptionBudget holds back the evictions of ${workload}, so they do not wait until a replacement is ready.`,
    'Add a PodDisruptionBudget with `maxUnavailable: 1` that selects these Pods.',
    `没有PodDisruptionBudget限制对${workload}的驱逐，因此驱逐不会等待替代的Pod就绪。`,
    '添加一个选中这些Pod的PodDisruptionBudget，并设置`maxUnavailable: 1`。',
  ],
  'recreate-strategy': (workload) => [
    `${workload} has the strategy \`Recreate\`, which stops all old Pods before it starts a new one.`,
    'If two versions may run together, use `RollingUpdate` with `maxUnavailable: 0`.',
    `${workload}使用\`Recreate\`策略，会先终止所有旧Pod，再启动新Pod。`,
    '如果两个版本可以同时运行，改用`RollingUpdate`并设置`maxUnavailable: 0`。',
  ],
  'all-may-be-unavailable': (workload) => [
    `The \`maxUnavailable\` of ${workload} lets a rollout stop old Pods before their replacements are ready.`,
    'Set `maxUnavailable: 0` and `maxSurge: 1`, so that a new Pod is ready before an old one stops.',
    `${workload}的\`maxUnavailable\`允许滚动更新在新Pod就绪之前就终止旧Pod。`,
    '设置`maxUnavailable: 0`和`maxSurge: 1`，让新Pod就绪后再终止旧Pod。',
  ],
  'early-shutdown': (workload, { preStop }) => [
    `A terminating Pod of ${workload} stops listening before the proxies have learnt that it is going, so it still gets requests. ${preStop === 'none' ? 'It has no `preStop` hook to bridge that gap.' : 'Its `preStop` hook or its grace period is too short for that gap.'}`,
    'Keep the Pod serving for some more seconds, with a `preStop` sleep that fits into its grace period.',
    `${workload}正在终止的Pod已停止监听，而代理还不知道，仍向它发送请求。${preStop === 'none' ? '它没有`preStop`回调来度过这段时间。' : '它的`preStop`回调或宽限期太短。'}`,
    '用`preStop`休眠让Pod多服务几秒，并确保宽限期足够长。',
  ],
  'sidecar-exits-first': (workload, { sidecar, container }) => [
    `When a Pod of ${workload} stops, the sidecar ${code(sidecar)} exits while ${code(container)} still needs it for requests.`,
    `Move ${code(sidecar)} to \`initContainers\` with \`restartPolicy: Always\`, so that it stops last.`,
    `${workload}的Pod终止时，边车${code(sidecar)}先退出了，而${code(container)}处理请求仍需要它。`,
    `把${code(sidecar)}移到\`initContainers\`并设置\`restartPolicy: Always\`，让它最后停止。`,
  ],
  'sidecar-starts-late': (workload, { sidecar, container }) => [
    `A new Pod of ${workload} gets requests before the sidecar ${code(sidecar)} is up, which ${code(container)} needs for them.`,
    `Move ${code(sidecar)} to \`initContainers\` with \`restartPolicy: Always\`, and give it a \`startupProbe\`.`,
    `${workload}的新Pod在边车${code(sidecar)}启动完成之前就收到了请求，而${code(container)}处理请求需要它。`,
    `把${code(sidecar)}移到\`initContainers\`，设置\`restartPolicy: Always\`，并配置\`startupProbe\`。`,
  ],
  'ready-too-early': (workload, { hasReadinessProbe }) => [
    `${hasReadinessProbe ? `The \`readinessProbe\` of ${workload} passes too early` : `${workload} has no \`readinessProbe\``}, so a new Pod gets requests before its program can answer them.`,
    'Give the container a `readinessProbe` that tests the port on which it serves.',
    `${workload}${hasReadinessProbe ? '的`readinessProbe`过早通过' : '没有`readinessProbe`'}，因此新Pod在程序能够应答之前就收到了请求。`,
    '为容器配置`readinessProbe`，检测它提供服务的端口。',
  ],
  'killed-by-probe': (workload, { probe }) => [
    `The ${code(probe)} of ${workload} does not succeed in the time that it allows, so the kubelet kills the container.`,
    'If the program is only slow, give it more time, with a `startupProbe` or a higher `failureThreshold`.',
    `${workload}的${code(probe)}在允许的时间内没有得到正常应答，因此kubelet终止了容器。`,
    '如果程序只是较慢，请用`startupProbe`或更大的`failureThreshold`给容器更多时间。',
  ],
  'undetected-hang': (workload) => [
    `No probe of ${workload} has noticed that its container hangs, so the Pod stays ready, and is not restarted.`,
    'Use probes that send a real request, and fail soon: a `readinessProbe` to stop the traffic, and a `livenessProbe` to restart the container.',
    `${workload}没有探针发现容器已失去响应，因此Pod保持就绪，也不会被重启。`,
    '使用会发送真实请求且能尽快失败的探针：用`readinessProbe`停止转发流量，用`livenessProbe`重启容器。',
  ],
  'restart-needs-registry': (workload) => [
    `${workload} has \`imagePullPolicy: Always\`, so no container starts while the registry is down, even on a node that has the image.`,
    'Set `imagePullPolicy: IfNotPresent`, with a fixed tag.',
    `${workload}设置了\`imagePullPolicy: Always\`，镜像仓库不可用时，即使节点上已有镜像，容器也无法启动。`,
    '设置`imagePullPolicy: IfNotPresent`，并使用固定的标签。',
  ],
  'quota-exceeded': (workload, { quota }) => [
    `ResourceQuota ${code(quota)} has no room for another Pod of ${workload}.`,
    'Raise the quota, or lower what the Pods request.',
    `ResourceQuota ${code(quota)}容纳不下${workload}的新Pod。`,
    '提高配额，或降低Pod的资源请求。',
  ],
  'local-traffic-policy': (service, { policy }) => [
    `${service} has \`${policy}: Local\`, so requests fail on a node that has none of its Pods.`,
    `Set \`${policy}: Cluster\`, or run a Pod on every node.`,
    `${service}设置了\`${policy}: Local\`，请求到达没有其Pod的节点时就会失败。`,
    `设置\`${policy}: Cluster\`，或在每个节点上都运行一个Pod。`,
  ],
  preempted: (workload) => [
    `The nodes are full, and ${workload} has a lower priority than the new Pods, so the scheduler takes its room.`,
    `Give ${workload} a higher priority with \`priorityClassName\`, or add capacity.`,
    `节点已满，而${workload}的优先级低于新Pod，因此被调度器抢占。`,
    `用\`priorityClassName\`提高${workload}的优先级，或增加容量。`,
  ],
  'out-of-memory': (workload, { container }) => [
    `Container ${code(container)} of ${workload} needs more memory than it can get, so it is killed.`,
    'Raise its memory request and limit to what it really uses.',
    `${workload}的容器${code(container)}所需内存超过了可用量，因此被终止。`,
    '把内存请求和限制提高到实际用量。',
  ],
  'scaled-down': (workload, { from, to, isAutoscaled }) => [
    `A command lowers the \`replicas\` of ${workload} from ${from} to ${to}${isAutoscaled ? ', and so overwrites the choice of its autoscaler' : ''}.`,
    isAutoscaled
      ? 'Leave `replicas` out of the manifest, so that only the autoscaler sets it.'
      : 'Do not scale below the number of Pods that are needed.',
    `一条命令把${workload}的\`replicas\`从${from}降到了${to}${isAutoscaled ? '，覆盖了自动扩缩器的决定' : ''}。`,
    isAutoscaled ? '从清单中去掉`replicas`，只让自动扩缩器设置它。' : '不要把副本数缩减到所需数量以下。',
  ],
  'probe-calls-dependency': (workload, { probe, dependency }) => [
    `The \`${probe}Probe\` of ${workload} depends on ${titleCode(dependency)}, so trouble there takes down healthy Pods too.`,
    'Point the probe at a path that tests only the container itself.',
    `${workload}的\`${probe}Probe\`依赖${titleCode(dependency)}，后者出故障时，健康的Pod也会被拖垮。`,
    '让探针访问只检测容器自身的路径。',
  ],
  'probe-waits-for-workers': (workload, { probe }) => [
    `The \`${probe}Probe\` of ${workload} waits in the same queue as the requests, so busy Pods are taken out of service.`,
    'Run more replicas, or give the probe a longer `timeoutSeconds`.',
    `${workload}的\`${probe}Probe\`与请求在同一个队列中等待，繁忙的Pod因此被停止服务。`,
    '增加副本，或调大探针的`timeoutSeconds`。',
  ],
  'autoscaler-at-maximum': (workload, { maxReplicas }) => [
    `The autoscaler of ${workload} stops at \`maxReplicas: ${maxReplicas}\`, which is too few for this load.`,
    'Raise `maxReplicas`.',
    `${workload}的自动扩缩器受限于\`maxReplicas: ${maxReplicas}\`，不足以承受当前负载。`,
    '调大`maxReplicas`。',
  ],
  'autoscaler-idle': (workload) => [
    `The metric that the autoscaler of ${workload} watches stays below its target during the overload, so it adds no Pods.`,
    'Lower the target, or scale on a metric that rises with the load.',
    `过载期间，${workload}的自动扩缩器所用的指标一直低于目标值，因此没有扩容。`,
    '降低目标值，或改用随负载上升的指标。',
  ],
  'cpu-limit': (workload) => [
    `The CPU limit of ${workload} throttles its containers, which slows the requests down.`,
    'Raise or remove `resources.limits.cpu`.',
    `${workload}的CPU限制使容器被限流，请求因此变慢。`,
    '调高或去掉`resources.limits.cpu`。',
  ],
  'cpu-request': (workload) => [
    `${workload} requests less CPU than it needs, so it gets too little on a busy node.`,
    'Raise `resources.requests.cpu` to what the Pods really use.',
    `${workload}请求的CPU少于所需，在繁忙的节点上分不到足够的CPU。`,
    '把`resources.requests.cpu`提高到实际用量。',
  ],
  'scaled-up-late': (workload) => [
    `The load rises faster than new Pods of ${workload} become ready.`,
    'Keep spare capacity: raise `minReplicas` before the peak, or lower the target of the autoscaler.',
    `负载上升的速度超过了${workload}的新Pod就绪的速度。`,
    '预留容量：在高峰前调大`minReplicas`，或降低自动扩缩器的目标值。',
  ],
  'warming-up': (workload) => [
    `New Pods of ${workload} get their full share of the requests while they are still warming up.`,
    'Run more replicas, or replace them more slowly with `minReadySeconds`.',
    `${workload}的新Pod还在预热，就分到了完整份额的请求。`,
    '增加副本，或用`minReadySeconds`放慢替换速度。',
  ],
  'overloaded-dependency': (workload, { caller }) => [
    `${workload} is overloaded, and the workers of ${titleCode(caller)} are stuck waiting for it.`,
    `Give ${workload} more capacity, or shorten the timeout of the calls to it.`,
    `${workload}过载，${titleCode(caller)}的工作线程都在等待它。`,
    `为${workload}扩容，或缩短调用它的超时时间。`,
  ],
  'too-many-connections': (workload) => [
    `Together, the clients keep more connections open than ${workload} accepts.`,
    'Make their connection pools smaller, or raise the limit of the server.',
    `客户端保持的连接总数超过了${workload}的上限。`,
    '缩小客户端的连接池，或提高服务器的上限。',
  ],
  'optional-call-hangs': (workload) => [
    `The calls to ${workload} are optional, but requests still wait for them while it hangs.`,
    'Give those calls a short timeout.',
    `对${workload}的调用是可选的，但它失去响应时，请求仍会一直等待。`,
    '为这些调用设置较短的超时时间。',
  ],
  'sticky-connections': (workload) => [
    `The clients keep their connections open, so the load stays on the old Pods of ${workload}, and the new ones are idle.`,
    'Give the connections a maximum age, or balance each request with a proxy.',
    `客户端一直保持连接，负载因此留在${workload}的旧Pod上，新Pod却处于空闲。`,
    '限制连接的最长存活时间，或用代理按请求做负载均衡。',
  ],
  'retry-storm': (workload) => [
    `Clients retry each request that times out, which multiplies the load, so ${workload} cannot catch up.`,
    'Shorten the queue of the server, so that it rejects excess requests at once, or retry less.',
    `客户端会重试每个超时的请求，负载因此成倍增加，${workload}无法消化积压。`,
    '缩短服务器的队列，让它立即拒绝多余的请求，或减少重试。',
  ],
}

export const outageTexts = (cause: AnyCause, subject: string): Texts | undefined =>
  (OUTAGE_TEXTS[cause.type] as ((workload: string, cause: AnyCause) => Texts) | undefined)?.(titleCode(subject), cause)
