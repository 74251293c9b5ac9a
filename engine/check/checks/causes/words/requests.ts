/** Words the causes of failed or slow requests. */

import { type KubeObject, keyFor } from '../../../../api/object.ts'
import { storeOf, type World } from '../../../../cluster/world.ts'
import type { Snapshot } from '../../../../conditions/functions/objects.ts'
import { measure } from '../../../../conditions/functions/traffic.ts'
import type { TrafficQuery } from '../../../../conditions/functions/traffic-queries.ts'
import { titleCode } from '../../../../diagnosis/causes/outages/wording.ts'
import { referenceOfTitle } from '../../../../diagnosis/outages/titles.ts'
import type { RequestStage } from '../../../../diagnosis/outages/traffic/stages.ts'
import { code } from '../../../../diagnosis/text/cause-text.ts'
import { getObject } from '../../../../etcd/store.ts'
import { counted } from '../../../../std/plural.ts'
import type { TrafficCause, TrafficPolicyField, TrafficReason } from '../../../../traffic/graph.ts'
import { amountText, latencyText } from '../../../findings/checks/traffic-results.ts'
import type { Sentence } from '../../../model/runs/recorded-run.ts'
import { paragraph, say, timeSpan, zh } from './sentences.ts'

const REQUEST_CAUSES: Readonly<
  Record<TrafficReason, (subject: string, status?: number) => readonly [en: string, chinese: string]>
> = {
  'unknown-host': (host) => [`The name ${host} has no address.`, `域名${host}无法解析。`],
  'dns-unavailable': (host) => [`No DNS server answers for ${host}.`, `没有DNS服务器应答对${host}的查询。`],
  'no-backend-nodes': (service) => [
    `The load balancer of ${service} has no node to send to.`,
    `${service}的负载均衡器没有可用节点。`,
  ],
  'no-endpoints': (service) => [
    `${service} has no ready Pod to send requests to.`,
    `${service}没有可以接收请求的就绪Pod。`,
  ],
  'no-route': (host) => [`No route leads to a backend for ${host}.`, `${host}没有通往后端的路由。`],
  refused: (server) => [
    `Requests reach a Pod of ${server} that is not listening.`,
    `请求到达了${server}中没有在监听的Pod。`,
  ],
  unreachable: (server) => [
    `Requests go to a Pod of ${server} that is gone or cut off.`,
    `请求被发往${server}中已消失或失联的Pod。`,
  ],
  denied: (server) => [
    `A NetworkPolicy drops the connections to ${server}.`,
    `NetworkPolicy丢弃了发往${server}的连接。`,
  ],
  'proxy-down': (server) => [`The mesh proxy of ${server} is not running.`, `${server}的网格代理没有运行。`],
  'call-cycle': (server) => [`The calls of ${server} lead back to itself.`, `${server}的调用形成了循环。`],
  status: (server, status) => [`${server} answers with status ${status}.`, `${server}返回状态码${status}。`],
  aborted: (server) => [
    `A container of ${server} stops in the middle of requests.`,
    `${server}的容器在处理请求的途中停止了。`,
  ],
  'too-many-connections': (server) => [
    `${server} has no connection left for new clients.`,
    `${server}的连接数已用尽。`,
  ],
  hung: (server) => [`Requests wait for a Pod of ${server} that hangs.`, `请求在等待${server}中失去响应的Pod。`],
  'cpu-saturated': (server) => [
    `${server} is short of CPU, so requests queue up.`,
    `${server}的CPU不足，请求开始排队。`,
  ],
  'workers-busy': (server) => [
    `All workers of ${server} are busy, so requests queue up.`,
    `${server}的工作线程全部繁忙，请求开始排队。`,
  ],
  'slow-network': () => ['The network delays the requests.', '网络拖慢了请求。'],
  'slow-server': (server) => [`${server} is slow to answer.`, `${server}响应缓慢。`],
}

export const objectsTitled = (world: World, titles: readonly string[]): readonly KubeObject[] =>
  titles
    .map(referenceOfTitle)
    .flatMap(({ resource, namespace, name }) => getObject(storeOf(world), resource, keyFor(namespace, name)) ?? [])

/** The Service does have ready Pods, but on other nodes. */
function localPolicySentence(service: string, policy: TrafficPolicyField): Sentence {
  const setting = code(`${policy}: Local`)
  const node =
    policy === 'internalTrafficPolicy'
      ? say("the client's node", '客户端所在的节点')
      : say('a node at which the requests arrive', '请求到达的节点')
  return say(
    `${service} has ${setting}, and none of its ready Pods is on ${node.en}.`,
    `${service}设置了${setting}，而它的就绪Pod都不在${zh(node)}上。`,
  )
}

export const requestCauseSentence = ({ reason, subject, status, localPolicy }: TrafficCause): Sentence =>
  localPolicy
    ? localPolicySentence(titleCode(subject), localPolicy)
    : say(...REQUEST_CAUSES[reason](titleCode(subject), status))

export function stageSentence({ cause, load }: RequestStage): Sentence {
  if (!load || load.rate <= load.capacity) return requestCauseSentence(cause)
  const rate = amountText(load.rate)
  const capacity = amountText(load.capacity)
  return paragraph(
    requestCauseSentence(cause),
    say(
      `At the peak, ${rate} requests a second reach ${counted(load.pods, 'Pod')} that can serve ${capacity}.`,
      `高峰时每秒有${rate}个请求到达${load.pods}个Pod，而处理能力只有每秒${capacity}个。`,
    ),
  )
}

export const percentileName = ({ quantile = 0 }: TrafficQuery): string => `p${Number((100 * quantile).toPrecision(6))}`

export function measurementSentence(snapshot: Snapshot, query: TrafficQuery): Sentence {
  const measured = measure(snapshot, query)
  const source = code(query.source)
  if ('reason' in measured) return say(`${source} has sent no requests.`, `${source}没有发出请求。`)
  const { value } = measured
  const window = timeSpan(query.window ?? 0)
  switch (query.metric) {
    case 'failedRequests':
      return say(
        `${counted(value, 'request')} from ${source} ${value === 1 ? 'has' : 'have'} failed.`,
        `来自${source}的请求已有${value}个失败。`,
      )
    case 'errorRate': {
      const share = `${Number((value * 100).toPrecision(3))}%`
      return say(
        `Over ${window.en}, ${share} of the requests from ${source} have failed.`,
        `最近${zh(window)}内，来自${source}的请求有${share}失败。`,
      )
    }
    case 'latency':
      return say(
        `The ${percentileName(query)} latency of ${source} is now ${latencyText(value)}.`,
        `${source}的${percentileName(query)}延迟已达${latencyText(value)}。`,
      )
    case 'throughput':
      return say(
        `${amountText(value)} requests a second from ${source} are served.`,
        `来自${source}的请求每秒有${amountText(value)}个得到处理。`,
      )
  }
}
