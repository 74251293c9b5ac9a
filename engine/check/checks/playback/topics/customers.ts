/**
 * Draws a customer and the route of its requests, as a topic for the player (see `topic.ts`). The box of the customer
 * says what it gets: "Error 503" for a single request of `answers`, for example, or the share that fails for a source
 * of traffic.
 */
import type { World } from '../../../../cluster/world.ts'
import { isUrl } from '../../../../conditions/connections/connections.ts'
import { testGraphOf, testSourceOf } from '../../../../conditions/connections/requests.ts'
import type { Probe } from '../../../../conditions/questions.ts'
import type { TrafficReason } from '../../../../traffic/graph.ts'
import { amountText, latencyText, percentText } from '../../../findings/checks/traffic-results.ts'
import type { Sentence } from '../../../model/runs/recorded-run.ts'
import { type PartState, type SourceState, stateAt, type Track } from '../../../model/runs/run-frames.ts'
import { say, zh } from '../../causes/words/sentences.ts'
import { serviceOf } from '../../explain/explain-traffic.ts'
import { untranslated } from '../properties/phrases.ts'
import { describeRoute, REASON_WORDS } from './routes.ts'
import type { Description, Topic } from './topic.ts'

/** Puts the box of a customer above a route, with a link to each place where the route begins. */
function withCustomer(
  id: string,
  state: Omit<PartState, 'kind' | 'row'>,
  fails: boolean,
  route: Description,
): Description {
  const entries = route.parts.filter(({ row }) => row === 'middle')
  const type = fails ? 'failing' : 'flowing'
  return {
    parts: [{ id, kind: 'Client', row: 'top', ...state }, ...route.parts],
    links: [...entries.map((entry) => ({ from: id, to: entry.id, type }) as const), ...route.links],
  }
}

/** Says how a request fails. Undefined if it succeeds with every endpoint. */
function failureWords({ test }: Probe, world: World): Sentence | undefined {
  const { successes, failures } = test(world)
  if (successes > 0) return failures.length > 0 ? say('Some errors', '部分请求失败') : undefined
  const { status, via } = failures[0]?.cause ?? {}
  if (status) return say(`Error ${status}`, `错误${status}`)
  return via?.length ? say('An error', '错误') : say('No answer', '没有响应')
}

/** The topic of `answers`. `wanted` is false if the destination must not answer. */
export const answerTopic =
  (probe: Probe, wanted = true): Topic =>
  ({ snapshot, wrongStatus }) => {
    const { world } = snapshot
    const { destination } = probe
    const source = testSourceOf(destination, undefined)
    const route = describeRoute(snapshot, testGraphOf(world, source), source, serviceOf(world, destination, undefined))
    const failure = failureWords(probe, world)
    // A URL with a path is shown whole, and one without is left out. A secret in a path can be masked only as part of a whole URL.
    const address = /^https?:\/\/[^/]*\/./.test(destination) ? untranslated(destination) : undefined
    const ifAnswered = wanted ? 'good' : wrongStatus
    const ifFailed = wanted ? 'bad' : 'idle'
    const state = {
      caption: isUrl(destination)
        ? say('The customer gets', '顾客访问的结果')
        : say('A client gets', '客户端连接的结果'),
      title: failure ?? say('An answer', '正常响应'),
      status: failure ? ifFailed : ifAnswered,
      text: wanted ? address : say('should get none', '不应得到响应'),
    } as const
    return withCustomer(`Client ${destination}`, state, failure !== undefined, route)
  }

function trafficWords(
  { rate, errorRate, failure, latency }: SourceState,
  isLate: boolean,
): Pick<PartState, 'title' | 'text'> {
  if (!latency) return { title: say('No requests', '没有请求') }
  const amount = say(`${amountText(rate)} requests/s`, `每秒${amountText(rate)}个请求`)
  const time = latencyText(latency.p99)
  // The box of the measurement has the percentile that the condition asks for.
  if (!failure && isLate) return { title: say('Slow answers', '响应缓慢'), text: amount }
  if (!failure) return { title: say(`Answers in ${time}`, `${time}内得到响应`), text: amount }
  const reason = REASON_WORDS[failure as TrafficReason]
  return {
    title: say(`${percentText(errorRate)} fail`, `${percentText(errorRate)}失败`),
    text: say(`${amount.en} · ${reason.en}`, `${zh(amount)} · ${zh(reason)}`),
  }
}

/** A server counts as slow if it takes at least this share of a latency that is too high. */
const SLOW_SHARE = 1 / 3

/** The topic of a source of traffic. If `isAboutLatency`, it marks the slow servers while the expectation is broken. */
export const trafficTopic =
  (
    track: Track<SourceState>,
    { url, from }: { readonly url: string; readonly from?: string },
    isAboutLatency = false,
  ): Topic =>
  ({ snapshot, frame, wrongStatus }) => {
    const { world } = snapshot
    const { label: name } = track
    const source = { ...testSourceOf(url, from), name }
    const graph = world.traffic?.graph.sources[name] ? world.traffic.graph : testGraphOf(world, source)
    const state = stateAt(track, frame)!
    const isLate = isAboutLatency && wrongStatus === 'bad'
    const slowFrom =
      (isLate || state.failure === 'slow-server') && state.latency ? state.latency.p99 * SLOW_SHARE : undefined
    const route = describeRoute(snapshot, graph, source, serviceOf(world, url, undefined), slowFrom)
    const fails = state.failure !== undefined
    const words = { caption: say(`Requests of ${name}`, `${name}的请求`), ...trafficWords(state, isLate) }
    return withCustomer(`Traffic ${name}`, { ...words, status: fails || isLate ? 'bad' : 'good' }, fails, route)
  }
