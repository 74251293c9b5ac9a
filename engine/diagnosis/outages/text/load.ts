/** The texts of the causes that lie in the scale and the resources of a workload, and in how its requests arrive. */

import { its, outageTexts } from './outage-text.ts'

export const LOAD_TEXTS = outageTexts({
  'replicas-reset': ({ autoscaler, declared }, { workload, of, quote }) => ({
    reason: `\`spec.replicas\`${of} is set although HorizontalPodAutoscaler ${quote(String(autoscaler))} (HPA) manages the scale`,
    result: `, so every apply resets the replicas to ${declared}, whatever the load`,
    fix: 'Remove `spec.replicas` from the manifest, and set the lower bound with `minReplicas` in the HorizontalPodAutoscaler.',
    chinese: [
      `${workload}的清单设置了\`replicas\`，因此每次应用清单都会覆盖自动扩缩器的决定。`,
      '从清单中去掉`replicas`，只让自动扩缩器设置它。',
    ],
  }),
  'scaled-down': ({ from, to, isAutoscaled }, { workload, of }) => ({
    reason: `a command lowers ${its('`replicas`', of)} from ${from} to ${to}`,
    result: isAutoscaled ? ', and so overwrites the choice of its autoscaler' : '',
    fix: `Do not scale ${workload} down to ${to} while more Pods are needed.${isAutoscaled ? ' Leave `replicas` to its autoscaler, in commands and in the manifest.' : ''}`,
    chinese: [
      `一条命令把${workload}的\`replicas\`从${from}降到了${to}${isAutoscaled ? '，覆盖了自动扩缩器的决定' : ''}。`,
      `不要把副本数缩减到所需数量以下。${isAutoscaled ? '命令和清单都不要设置`replicas`，把它交给自动扩缩器。' : ''}`,
    ],
  }),
  'autoscaler-at-maximum': ({ maxReplicas }, { workload, of }) => ({
    reason: `${its('autoscaler', of)} stops at \`maxReplicas: ${maxReplicas}\`, which is too few for this load`,
    fix: 'Raise `maxReplicas`.',
    chinese: [
      `${workload}的自动扩缩器受限于\`maxReplicas: ${maxReplicas}\`，不足以承受当前负载。`,
      '调大`maxReplicas`。',
    ],
  }),
  'autoscaler-inactive': ({ autoscaler }, { workload, of, titled }) => ({
    reason: `${its('autoscaler', of)} cannot compute its metrics`,
    fix: `Provide the metrics of ${titled(autoscaler)}. A utilization target needs a resource request in every container.`,
    chinese: [`${workload}的自动扩缩器无法计算指标。`, '提供这些指标。以利用率为目标时，每个容器都要设置资源请求。'],
  }),
  'autoscaler-idle': ({ autoscaler }, { workload, of, titled }) => ({
    reason: `the metric that ${its('autoscaler', of)} watches stays below its target during the overload, so it adds no Pods`,
    fix: `Let ${titled(autoscaler)} scale on a metric that rises with this load, such as requests per second, or lower its target.`,
    chinese: [
      `过载期间，${workload}的自动扩缩器所用的指标一直低于目标值，因此没有扩容。`,
      '降低目标值，或改用随负载上升的指标。',
    ],
  }),
  'scaled-up-late': (_, { workload, of }) => ({
    reason: `the load rises faster than new Pods${of} become ready`,
    fix: `Scale ${workload} up earlier, or let its Pods start faster.`,
    chinese: [`负载上升的速度超过了${workload}的新Pod就绪的速度。`, '更早扩容，或让Pod更快启动。'],
  }),
  'warming-up': (_, { workload, of }) => ({
    reason: `new Pods${of} get their full share of the requests while they are still warming up`,
    fix: `Replace fewer Pods of ${workload} at a time (\`maxSurge\`, \`maxUnavailable\` and \`minReadySeconds\`), so that each has time for its warm-up.`,
    chinese: [
      `${workload}的新Pod还在预热，就分到了完整份额的请求。`,
      '用`maxSurge`、`maxUnavailable`和`minReadySeconds`放慢替换速度。',
    ],
  }),
  'out-of-memory': ({ container }, { workload, of, quote }) => ({
    reason: `container ${quote(container)}${of} needs more memory than it can get, so it is killed`,
    fix: `Give container ${quote(container)}${of} the memory that it really uses, or let it use less, for example with fewer requests at a time (\`concurrency\`) or a shorter queue.`,
    chinese: [
      `${workload}的容器${quote(container)}所需内存超过了可用量，因此被终止。`,
      '把内存请求和限制提高到实际用量，或者减少用量，例如降低并发数或缩短队列。',
    ],
  }),
  'cpu-limit': (_, { workload, of }) => ({
    reason: `${its('CPU limit', of)} throttles its containers, which slows the requests down`,
    fix: 'Raise or remove `resources.limits.cpu`.',
    chinese: [`${workload}的CPU限制使容器被限流，请求因此变慢。`, '调高或去掉`resources.limits.cpu`。'],
  }),
  'cpu-request': (_, { workload, who }) => ({
    reason: `${who} requests less CPU than it needs, so it gets too little on a busy node`,
    fix: 'Raise `resources.requests.cpu` to what the Pods really use.',
    chinese: [
      `${workload}请求的CPU少于所需，在繁忙的节点上分不到足够的CPU。`,
      '把`resources.requests.cpu`提高到实际用量。',
    ],
  }),
  'probe-waits-for-workers': ({ probe }, { workload, of }) => ({
    reason: `the \`${probe}Probe\`${of} waits in the same queue as the requests, so busy Pods are taken out of service`,
    fix: `Serve the \`${probe}Probe\`${of} separately from the requests (\`bypassesQueue\`), or add workers or replicas.`,
    chinese: [
      `${workload}的\`${probe}Probe\`与请求在同一个队列中等待，繁忙的Pod因此无法通过探测，不再提供服务。`,
      '单独处理探测请求（`bypassesQueue`），或增加工作线程或副本。',
    ],
  }),
  'overloaded-dependency'({ caller, lacks }, { workload, who, titled }) {
    const action = lacks === 'cpu' ? `Send ${workload}` : `Give ${workload} more workers, or send it`
    return {
      reason: `${who} is overloaded, and the workers of ${titled(caller)} are stuck waiting for it`,
      fix: `${action} fewer requests: ${titled(caller)} waits for it.`,
      chinese: [`${workload}过载，${titled(caller)}的工作线程都在等待它。`, `为${workload}扩容，或减少发给它的请求。`],
    }
  },
  'local-traffic-policy': ({ policy }, { workload, who }) => ({
    reason: `${who} has \`${policy}: Local\`, so requests fail on a node that has none of its Pods`,
    fix: `Set \`spec.${policy}\` of ${workload} to \`Cluster\`, or keep a ready Pod on every node that receives its connections. A DaemonSet does that in a rollout with \`maxSurge: 1\` and \`maxUnavailable: 0\`.`,
    chinese: [
      `${workload}设置了\`${policy}: Local\`，请求到达没有其Pod的节点时就会失败。`,
      `设置\`${policy}: Cluster\`，或在每个节点上都保留一个就绪的Pod。`,
    ],
  }),
  'too-many-connections': (_, { workload }) => ({
    reason: `together, the clients keep more connections open than ${workload} accepts`,
    fix: `Keep the connections of all client Pods, surge Pods included, within the \`maxConnections\` of ${workload}: use smaller pools (\`keepAlive.connections\`), fewer Pods or a connection pooler, or raise the limit.`,
    chinese: [`客户端保持的连接总数超过了${workload}的上限。`, '缩小客户端的连接池，或提高服务器的上限。'],
  }),
  'optional-call-hangs': (_, { workload }) => ({
    reason: `the calls to ${workload} are optional, but requests still wait for them while it hangs`,
    fix: `Give the optional calls to ${workload} a timeout well below the time that users wait.`,
    chinese: [`对${workload}的调用是可选的，但它失去响应时，请求仍会一直等待。`, '为这些调用设置较短的超时时间。'],
  }),
  'sticky-connections': (_, { workload, of }) => ({
    reason: `the clients keep their connections open, so the load stays on the old Pods${of}, and the new ones are idle`,
    fix: `Give the connections to ${workload} a maximum age (\`keepAlive.maxAge\`), so that they spread over its Pods.`,
    chinese: [
      `客户端一直保持连接，负载因此留在${workload}的旧Pod上，新Pod却处于空闲。`,
      '限制连接的最长存活时间（`keepAlive.maxAge`），让连接分散到各个Pod。',
    ],
  }),
  'retry-storm': (_, { workload }) => ({
    reason: `clients retry each request that times out, which multiplies the load, so ${workload} cannot catch up`,
    fix: `Retry less, or let ${workload} reject the requests that it cannot answer within the timeout (\`queue\`).`,
    chinese: [
      `客户端会重试每个超时的请求，负载因此成倍增加，${workload}无法消化积压。`,
      '缩短服务器的队列，让它立即拒绝多余的请求，或减少重试。',
    ],
  }),
})
