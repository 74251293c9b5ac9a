/** The trials of the last stage: a sale, the budget after it, a Pod that hangs, and a database that becomes slow. */

import { withImageChange } from '../../../engine/check/checks/run/image-change.ts'
import { intervene, runMonitored } from '../../../engine/check/deploy/monitor/tracks.ts'
import { act } from '../../../engine/cluster/run.ts'
import type { World } from '../../../engine/cluster/world.ts'
import { injectFault } from '../../../engine/library/properties/inject.ts'
import { memoize } from '../../../engine/std/cache.ts'
import { hours, type Millis } from '../../../engine/std/time.ts'
import { asList } from '../diagnosis/general.ts'
import { type Fix, whyOverloaded } from '../diagnosis/overload.ts'
import { whyDownWithDatabase, whyNotRepaired, whyOverBudget } from '../diagnosis/sale.ts'
import type { Recorded } from '../replay/recording.ts'
import type { TrialFailure } from '../result.ts'
import { BUDGET, DATABASE_RULE, HANG, QUERY, SALE, SHOP_IMAGES, SLOW_DATABASE } from '../sale-settings.ts'
import type { ShopFiles } from '../stages.ts'
import { beforeSale, changeRate, failureNow, servesFor, shopInSaleCluster, windowFigures } from './sale-traffic.ts'
import { footprintOf, restartsOf } from './sale-usage.ts'
import { podsBehind, webContainer } from './shop.ts'
import { noteStep, type ShopWatch, watchRecording, watchShop } from './watch.ts'

type SaleTrial = (world: World, files: ShopFiles) => TrialFailure | undefined

const watchPods = (world: World): ShopWatch => watchShop(world, { samplesRequests: false })

function runSale(deployed: World): { readonly watch: ShopWatch; readonly failsAfter: Millis } {
  const watch = watchPods(beforeSale(deployed))
  const { monitor } = watch
  noteStep(watch, 'sale-starts', { from: SALE.usualRate, to: SALE.peakRate })
  changeRate(watch, SALE.peakRate, SALE.climb)
  const survives = servesFor(watch, SALE.climb + SALE.peak)
  return { watch, failsAfter: survives ? Number.POSITIVE_INFINITY : monitor.world.now - monitor.startedAt }
}

const watchedSale = memoize((files: ShopFiles): ShopWatch | TrialFailure => {
  const deployed = shopInSaleCluster(files)
  if ('reason' in deployed) return deployed
  const { watch, failsAfter } = runSale(deployed)
  if (failsAfter === Number.POSITIVE_INFINITY) return watch
  const gainOf = (fix: Fix): Millis => runSale(fix(deployed)).failsAfter - failsAfter
  return failureNow(watch, 'overloaded', (world) => asList(whyOverloaded(world, gainOf)))
})

const saleTrial: SaleTrial = (_world, files) => {
  const sale = watchedSale(files)
  return 'reason' in sale ? sale : undefined
}

/** Of a sale that the shop has survived. */
export const saleRecording =
  (files: ShopFiles): Recorded =>
  () => {
    const watch = watchedSale(files) as ShopWatch
    const { world, startedAt } = watch.monitor
    const judged = watch.moments.filter((moment) => (moment.world.now - startedAt) % SALE.window === 0)
    const seconds = Math.max(...judged.map((moment) => windowFigures(moment.world).p99))
    const values = { rate: SALE.peakRate, pods: podsBehind(world, 'web').length, seconds }
    return watchRecording({ ...watch, notes: [...watch.notes, { at: world.now, says: 'sale-survived', values }] })()
  }

const fromPeak =
  (trial: (watch: ShopWatch) => TrialFailure | undefined): SaleTrial =>
  (_world, files) => {
    const sale = watchedSale(files)
    return 'reason' in sale ? { reason: 'sale-first' } : trial(watchPods(sale.monitor.world))
  }

const afterSaleTrial = fromPeak((watch) => {
  noteStep(watch, 'sale-ends', { rate: SALE.usualRate })
  changeRate(watch, SALE.usualRate, 0)
  if (!servesFor(watch, BUDGET.after)) return failureNow(watch, 'fails-after-sale', () => [])
  const { pods, milliCpu } = footprintOf(watch.monitor.world)
  if (pods <= BUDGET.pods && milliCpu <= BUDGET.milliCpu) return undefined
  noteStep(watch, 'budget-exceeded', { pods, milliCpu })
  const values = { pods, milliCpu, maxPods: BUDGET.pods, maxMilliCpu: BUDGET.milliCpu }
  return { ...failureNow(watch, 'over-budget', whyOverBudget), values }
})

function setQueryTime({ monitor }: ShopWatch, latency: Millis): void {
  const settings = withImageChange(SHOP_IMAGES, { image: DATABASE_RULE, request: { latency } })
  intervene(monitor, act(monitor.world, { type: 'images/configured', settings }))
}

const slowDatabaseTrial = fromPeak((watch) => {
  const peak = watch.monitor.world
  const diagnose = (atFailure: World, later: World) => whyDownWithDatabase(peak, atFailure, later)
  noteStep(watch, 'database-slows')
  setQueryTime(watch, SLOW_DATABASE.queryTime)
  if (!servesFor(watch, SLOW_DATABASE.duration, SLOW_DATABASE.maxLatency))
    return failureNow(watch, 'slow-becomes-down', diagnose)
  noteStep(watch, 'database-recovers')
  setQueryTime(watch, QUERY.latency)
  return servesFor(watch, SLOW_DATABASE.recovery) ? undefined : failureNow(watch, 'stays-slow', diagnose)
})

/** A Pod that only leaves the Service is not repaired: the next hang would take the other replica. */
const hungPodTrial: SaleTrial = (_world, files) => {
  const deployed = shopInSaleCluster(files)
  if ('reason' in deployed) return { reason: 'sale-first' }
  const world = beforeSale(deployed)
  const watch = watchPods(world)
  const { monitor } = watch
  const pod = podsBehind(world, 'web')[0]!
  const { name, uid } = pod.metadata
  const container = webContainer(pod)
  noteStep(watch, 'pod-hangs', { pod: name })
  const hang = { fault: 'ContainerHang', target: name, container: container.name, duration: hours(1) } as const
  intervene(monitor, injectFault(world, hang))
  runMonitored(monitor, world.now + HANG.repairTime)
  const later = podsBehind(monitor.world, 'web').find(({ metadata }) => metadata.uid === uid)
  const stillHangs = later !== undefined && restartsOf(later, container.name) === restartsOf(pod, container.name)
  if (!stillHangs && servesFor(watch, HANG.recovery)) return undefined
  if (stillHangs) noteStep(watch, 'still-hangs', { pod: name })
  return { ...failureNow(watch, 'not-repaired', () => whyNotRepaired(container)), values: { pod: name } }
}

export const SALE_TRIALS = {
  sale: saleTrial,
  'after-sale': afterSaleTrial,
  'hung-pod': hungPodTrial,
  'slow-database': slowDatabaseTrial,
}
