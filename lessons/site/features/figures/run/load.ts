/** Turns each client that has a `rate` into a traffic source of the figure's cluster, and reads its statistics. */
import { applyAction, type History } from '#engine/cluster/history.ts'
import type { World } from '#engine/cluster/world.ts'
import { seconds } from '#engine/std/time.ts'
import type { TrafficSource } from '#engine/traffic/settings.ts'
import { latencyQuantile, summarize } from '#engine/traffic/statistics.ts'
import type { Client, Figure } from '../file/figure.ts'
import type { LoadMeasure } from '../file/measure-names.ts'
import type { Choices } from '../protocol.ts'
import { qualified } from './objects.ts'

/** The measures describe the requests that were sent within this time. */
export const MEASURED_PERIOD = seconds(2)

function sourceOf({ name, service = '', port, path = '', timeout }: Client, rate: number): TrafficSource {
  const [namespace, serviceName] = qualified(service).split('/')
  const host = namespace === 'default' ? serviceName : `${serviceName}.${namespace}`
  // In a terminal, `traffic` finds the source by this URL, so it is written as a reader would type it.
  const url = `http://${host}${port === 80 ? '' : `:${port}`}${path}`
  return { name, url, rate, ...(timeout !== undefined && { timeout }) }
}

function chosenRate({ settings }: Figure, choices: Choices, client: Client): number | undefined {
  const setting = settings.find(({ rateOf }) => rateOf === client.name)
  return setting ? Number(setting.options[choices[setting.name]!]!.value) : client.rate
}

export const startSources = (start: History, figure: Figure, choices: Choices): History =>
  figure.clients.reduce((history, client) => {
    const rate = chosenRate(figure, choices, client)
    if (rate === undefined) return history
    return applyAction(history, { type: 'traffic/started', source: sourceOf(client, rate) })
  }, start)

export const changeRate = (history: History, name: string, rate: number): History =>
  applyAction(history, { type: 'traffic/rateChanged', name, rate, over: 0 })

/** Undefined for a client without a rate. */
export function loadMeasures(
  { traffic, now }: World,
  { name, rate }: Pick<Client, 'name' | 'rate'>,
): Readonly<Record<LoadMeasure, number>> | undefined {
  if (!traffic || rate === undefined) return undefined
  const from = now - MEASURED_PERIOD
  const latencyAt = (quantile: number): number =>
    Math.round(latencyQuantile(traffic, name, quantile, from, now)?.time ?? 0)
  return {
    p50: latencyAt(0.5),
    p99: latencyAt(0.99),
    errors: Math.round(100 * summarize(traffic, name, from, now).errorRate),
  }
}
