/** The causes that lie in how requests reach a workload: the traffic policy of its Service, and the behaviour of its clients. */

import type { TrafficPolicyField } from '../../../traffic/graph.ts'
import type { TrafficDefinitions } from './definition.ts'
import { morePods } from './treatment.ts'

/** The Service has ready endpoints, but not on the node at which the connections arrive. */
interface LocalTrafficPolicy {
  readonly type: 'local-traffic-policy'
  readonly policy: TrafficPolicyField
}

/** These lie in the behaviour of clients, which no manifest describes. */
interface ClientBehaviour {
  readonly type: 'too-many-connections' | 'optional-call-hangs' | 'sticky-connections' | 'retry-storm'
}

export type RequestTrafficCause = LocalTrafficPolicy | ClientBehaviour

export const REQUEST_CAUSES: TrafficDefinitions<RequestTrafficCause> = {
  'local-traffic-policy': {
    en: ({ policy }, { workload, who }) => ({
      reason: `${who} has \`${policy}: Local\`, so requests fail on a node that has none of its Pods`,
      fix: `Set \`spec.${policy}\` of ${workload} to \`Cluster\`, or keep a ready Pod on every node that receives its connections. A DaemonSet does that in a rollout with \`maxSurge: 1\` and \`maxUnavailable: 0\`.`,
    }),
    'zh-cn': ({ policy }, { workload }) => ({
      statement: `${workload}设置了\`${policy}: Local\`，请求到达没有其Pod的节点时就会失败。`,
      fix: `设置\`${policy}: Cluster\`，或在每个节点上都保留一个就绪的Pod。`,
    }),
    names: { risks: [{ name: 'local-traffic-policy' }] },
    mayBeAtService: true,
    policyCure: {
      value: 'Cluster',
      caveat: 'Connections then cross nodes, and the Pods may no longer see the addresses of their clients.',
    },
  },

  'too-many-connections': {
    en: (_, { workload }) => ({
      reason: `together, the clients keep more connections open than ${workload} accepts`,
      fix: `Keep the connections of all client Pods, surge Pods included, within the \`maxConnections\` of ${workload}: use smaller pools (\`keepAlive.connections\`), fewer Pods or a connection pooler, or raise the limit.`,
    }),
    'zh-cn': (_, { workload }) => ({
      statement: `客户端保持的连接总数超过了${workload}的上限。`,
      fix: '缩小客户端的连接池，或提高服务器的上限。',
    }),
    names: { risks: [{ name: 'connection-limit' }] },
    mayBeAtService: true,
  },

  'optional-call-hangs': {
    en: (_, { workload }) => ({
      reason: `the calls to ${workload} are optional, but requests still wait for them while it hangs`,
      fix: `Give the optional calls to ${workload} a timeout well below the time that users wait.`,
    }),
    'zh-cn': (_, { workload }) => ({
      statement: `对${workload}的调用是可选的，但它失去响应时，请求仍会一直等待。`,
      fix: '为这些调用设置较短的超时时间。',
    }),
    names: { risks: [{ name: 'optional-call-hangs' }] },
    mayBeAtService: true,
  },

  'sticky-connections': {
    en: (_, { workload, of }) => ({
      reason: `the clients keep their connections open, so the load stays on the old Pods${of}, and the new ones are idle`,
      fix: `Give the connections to ${workload} a maximum age (\`keepAlive.maxAge\`), so that they spread over its Pods.`,
    }),
    'zh-cn': (_, { workload }) => ({
      statement: `客户端一直保持连接，负载因此留在${workload}的旧Pod上，新Pod却处于空闲。`,
      fix: '限制连接的最长存活时间（`keepAlive.maxAge`），让连接分散到各个Pod。',
    }),
    names: { risks: [{ name: 'capacity' }] },
  },

  'retry-storm': {
    en: (_, { workload }) => ({
      reason: `clients retry each request that times out, which multiplies the load, so ${workload} cannot catch up`,
      fix: `Retry less, or let ${workload} reject the requests that it cannot answer within the timeout (\`queue\`).`,
    }),
    'zh-cn': (_, { workload }) => ({
      statement: `客户端会重试每个超时的请求，负载因此成倍增加，${workload}无法消化积压。`,
      fix: '缩短服务器的队列，让它立即拒绝多余的请求，或减少重试。',
    }),
    names: { risks: [{ name: 'capacity' }] },
    adjustments: (_, demand) => morePods(demand),
    hasFurtherAdvice: true,
  },
}
