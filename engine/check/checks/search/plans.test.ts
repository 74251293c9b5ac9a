import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { sortedFrom } from '../../../std/sorted.ts'
import { checkWith, HOLDS, pod, worldWith } from '../fixtures.ts'
import { plannedSteps, plansFor, shrinkPlan } from './plans.ts'

const RANGE = { match: 'web', minStartup: 2000, startup: 9000 }
const withFaults = (faults: string) =>
  checkWith(`${HOLDS}, steps: [{after: 5s, run: date}], duration: 60s, faults: {minInterval: 10s, ${faults}}`)
const stateWith = (rules = []) => ({
  world: {
    ...worldWith(pod('web')),
    machines: sortedFrom([
      ['a', {}],
      ['b', {}],
    ]),
  },
  images: { rules },
})
const crash = (delay: number, target: number | string, duration = 20_000) => ({
  delay,
  fault: 'NodeCrash',
  target,
  duration,
})
const deletion = (delay: number) => ({ ...crash(delay, 0), fault: 'PodDeletion' })

function plansOf(check, count: number, { rules, writes = [], required = [] } = {}) {
  const plans = plansFor({ check, seeds: [1], initialState: () => stateWith(rules), writes, required }, count)
  return Array.from({ length: plans.count }, (_, index) => plans.at(index))
}

const faultsOf = (budget: string, count: number, options?) =>
  plansOf(withFaults(budget), count, options).map(({ faults }) => faults)

test('faults keep their minimum interval, and start no later than the end of the run', () => {
  const plan = { faults: [deletion(1000), crash(0, 'a'), crash(19_000, 'b'), crash(0, 'a')], startups: { web: 5 } }
  expect(plannedSteps(withFaults(''), plan)).toEqual([
    { at: 0, image: 'web', startup: 5 },
    { at: 1000, fault: 'PodDeletion', target: '', pick: 0, duration: 0 },
    { at: 11_000, fault: 'NodeCrash', target: 'a', duration: 20_000 },
    { at: 60_000, fault: 'NodeCrash', target: 'b', duration: 20_000 },
  ])
})

test('the kinds take turns, first with each target and then with pairs', () => {
  expect(faultsOf('kinds: [NodeCrash, PodDeletion], max: 2, maxDuration: 20s', 8).slice(0, 4)).toEqual([
    [crash(5000, 0)],
    [deletion(5000)],
    [crash(5000, 1)],
    [crash(5000, 0), crash(0, 1)],
  ])
})

test.each([
  ['max: 1, maxDuration: 20s', 8],
  ['max: 2, maxDuration: 50s', 8],
])('with {%s} no pair fits, so random faults follow', (limits, count) => {
  expect(
    faultsOf(`kinds: [NodeCrash], ${limits}`, count)
      .map(([first]) => first.delay === 5000)
      .lastIndexOf(true),
  ).toBe(1)
})

test('the required faults come first, and are not repeated', () => {
  const required = [{ fault: 'NodeCrash', target: 'b', at: 5000 }]
  const [first, second, third] = faultsOf('kinds: [NodeCrash], maxDuration: 20s', 8, { required })
  expect([first, second]).toEqual([[crash(5000, 'b')], [crash(5000, 0)]])
  expect(third).not.toEqual([crash(5000, 1)])
})

test('a controller is crashed right after each of its writes', () => {
  const writes = [
    { seed: 1, at: 3, writer: 'a' },
    { seed: 1, at: 7, writer: 'kube-scheduler' },
  ]
  expect(faultsOf('kinds: [ControllerCrash, NodeCrash], maxDuration: 20s', 4, { writes }).slice(0, 2)).toMatchObject([
    [{ delay: 8, target: 'kube-scheduler', duration: 1000 }],
    [{ delay: 5000 }],
  ])
})

test('a range of start-up times is tried at its shortest, and then at random', () => {
  const plans = plansOf(checkWith(HOLDS), 80, { rules: [RANGE] })
  expect(plans[0]).toEqual({ seed: 1, faults: [], startups: { web: 2000 } })
  expect(plans.filter(({ startups: { web } }) => web >= 2000 && web <= 9000)).toHaveLength(80)
})

test('without faults or a range there is nothing to vary', () => {
  expect(
    plansOf(checkWith(HOLDS), 5, {
      rules: [
        { match: 'db', startup: 5 },
        { ...RANGE, minStartup: 9000 },
      ],
    }),
  ).toEqual([])
})

test.each([
  ['to the earliest and shortest', [crash(7500, 'b')], () => true, [crash(0, 'b', 1000)]],
  [
    'to whole seconds',
    [crash(7500, 'b')],
    ([{ delay, duration }]) => delay > 0 && duration >= 6000,
    [crash(7000, 'b', 6000)],
  ],
  ['only in time if it is instant', [deletion(7500)], () => true, [deletion(0)]],
  [
    'without moving when earlier ones are removed',
    [deletion(1000), crash(2000, 'a'), crash(3000, 'b')],
    (faults) => faults.some(({ target, delay }) => target === 'b' && delay > 0),
    [crash(46_000, 'b', 1000)],
  ],
])('a fault shrinks %s', (_, faults, fails, smallest) => {
  expect(
    shrinkPlan(withFaults(''), stateWith(), { faults, startups: {} }, (plan) => fails(plan.faults)).faults,
  ).toEqual(smallest)
})

test.each([
  [{}, 0, {}],
  [{}, 5000, { web: 5000 }],
  [{ web: 4000 }, 0, { web: 2000 }],
])('the start-up times %j, which fail from %i ms, shrink to %j', (startups, limit, smallest) => {
  expect(
    shrinkPlan(checkWith(HOLDS), stateWith([RANGE]), { faults: [], startups }, (plan) => plan.startups.web >= limit)
      .startups,
  ).toEqual(smallest)
})

test('a quarter of the runs is left for random faults', () => {
  const writes = Array.from({ length: 20 }, () => ({ seed: 1, at: 776, writer: 'kube-scheduler' }))
  expect(faultsOf('kinds: [ControllerCrash]', 8, { writes }).filter(([{ delay }]) => delay === 777)).toHaveLength(6)
})

test('a fault does not shrink below the durations that the Check lists', () => {
  const check = withFaults('search: exhaustive, durations: [20s, 8s]')
  const { faults } = shrinkPlan(check, stateWith(), { faults: [crash(0, 'a')], startups: {} }, () => true)
  expect(faults).toEqual([crash(0, 'a', 8000)])
})
