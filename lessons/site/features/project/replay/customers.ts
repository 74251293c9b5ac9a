/** What the shop's customers get at one moment of a trial, and how many Pods serve them. */
import { isReadyReplica } from '#engine/check/deploy/monitor/workload.ts'
import type { PropertyState } from '#engine/check/model/runs/recorded-run.ts'
import type { World } from '#engine/cluster/world.ts'
import { testRequests, testSourceOf } from '#engine/conditions/connections/requests.ts'
import { type Bilingual, bilingual } from '#engine/std/bilingual.ts'
import { type Millis, seconds } from '#engine/std/time.ts'
import { webAutoscaler } from '#exercises/project/diagnosis/autoscaler.ts'
import type { TrialStep } from '#exercises/project/result.ts'
import { SALE, SLOW_DATABASE } from '#exercises/project/sale-settings.ts'
import { windowFigures } from '#exercises/project/trials/sale-traffic.ts'
import { podsBehind, SHOP_PORTS } from '#exercises/project/trials/shop.ts'
import { type ShopVisit, visitShop } from '#exercises/project/visit.ts'

/** Enough to meet a failing Pod among a few. */
const SAMPLED_VISITS = 12

export const SHOP_URL = `http://web:${SHOP_PORTS.web}/`

export const hasTraffic = ({ traffic }: World): boolean => (traffic?.sources.length ?? 0) > 0

export const isDatabaseSlow = (past: readonly TrialStep[]): boolean =>
  past.findLast(({ says }) => says === 'database-slows' || says === 'database-recovers')?.says === 'database-slows'

const measured = (label: Bilingual, number: number, unit = '', most?: number): PropertyState['values'][number] => ({
  label,
  number,
  text: `${number}${unit}`,
  ...(most !== undefined && { threshold: { type: 'at most', value: most, text: `${most}${unit}` } }),
})

function sampleVisit(world: World, mayFail: boolean): ShopVisit {
  const first = visitShop(world)
  for (let attempt = 1; attempt < (mayFail ? SAMPLED_VISITS : 2) && first.outcome === 'shop'; attempt++) {
    const visit = visitShop(world, attempt)
    if (visit.outcome !== 'shop') return visit
  }
  return first
}

export function podCounts(world: World): PropertyState['values'] {
  const ready = measured(
    bilingual('ready `web` Pods', '就绪的 `web` Pod'),
    podsBehind(world, 'web').filter(isReadyReplica).length,
  )
  const autoscaler = hasTraffic(world) ? webAutoscaler(world) : undefined
  if (!autoscaler?.status) return [ready]
  const { maxReplicas } = autoscaler.spec
  return [
    ready,
    measured(
      bilingual(`HPA wants, of ${maxReplicas}`, `HPA 期望（上限 ${maxReplicas}）`),
      autoscaler.status.desiredReplicas,
    ),
  ]
}

/** `past` has the steps until `at`. */
export function customersIn(
  world: World,
  past: readonly TrialStep[],
  at: Millis,
): { readonly visit: ShopVisit; readonly state: PropertyState } {
  if (!hasTraffic(world)) {
    const { successes, failures } = testRequests(world, testSourceOf(SHOP_URL, undefined))
    const someFail = successes > 0 && failures.length > 0
    const visit = sampleVisit(world, someFail)
    return { visit, state: { type: someFail || visit.outcome !== 'shop' ? 'broken' : 'holds', values: [] } }
  }
  const { rate, p99, errors } = windowFigures(world)
  // The window that ends as the database recovers is still judged by the longer bound.
  const isSlow = isDatabaseSlow(past.filter((step) => step.says !== 'database-recovers' || step.at + SALE.window <= at))
  const maxP99 = (isSlow ? SLOW_DATABASE.maxLatency : SALE.maxLatency) / seconds(1)
  const values = [
    measured(bilingual('p99 latency', 'p99 延迟'), p99, ' s', maxP99),
    measured(bilingual('errors', '错误率'), errors, '%', 100 * SALE.maxErrorRate),
    measured(bilingual('pages a second', '每秒页面数'), rate),
  ]
  const isBroken = errors > 100 * SALE.maxErrorRate || p99 > maxP99
  return { visit: sampleVisit(world, errors > 0), state: { type: isBroken ? 'broken' : 'holds', values } }
}
