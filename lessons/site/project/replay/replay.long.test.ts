/** The replay of a known mistake shows its failure at the time that the trial reports. */
import { h } from 'preact'
import { render } from 'preact-render-to-string'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { HARMFUL_STEPS } from '../../../../exercises/project/messages.ts'
import type { ShopFiles, StageId, TrialId } from '../../../../exercises/project/stages.ts'
import { runTrials } from '../../../../exercises/project/trials/run.ts'
import { filesAfter } from '../../../../tests/course/project-files.ts'
import { TICK_MILLIS } from '../../figures/protocol.ts'
import { withReplay } from './derive.ts'
import { frameAt, ticksOf } from './frames.ts'
import { ReplayView } from './ReplayView.tsx'
import { hasFailures, sceneAt, TONES } from './replay.ts'

// With reduced motion, a replay opens at its failure.
beforeAll(() => void vi.stubGlobal('matchMedia', () => ({ matches: true })))
afterAll(() => vi.unstubAllGlobals())

function changed(stage: StageId, name: string, from: string, to: string): ShopFiles {
  const files = filesAfter(stage)
  expect(files[name]).toContain(from)
  return { ...files, [name]: files[name].replace(from, to) }
}

const detailsOf = ({ pods }, tone: number) => pods.filter((pod) => pod.tone === tone).flatMap(({ details }) => details)

/** Also checks what holds for every replay. */
function replayed(files: ShopFiles, trial: TrialId) {
  const { failure, replay } = structuredClone(withReplay([...runTrials(files, [trial])].at(-1)))
  const ticks = ticksOf(replay)
  expect(ticks).toContain(replay.restsAt)
  expect(ticks.indexOf(replay.restsAt) * TICK_MILLIS).toBeLessThan(30_000)
  const scene = sceneAt(replay.scenes, replay.restsAt)
  expect(scene.pods.map(({ name }) => name)).toEqual(expect.arrayContaining([...replay.podsAtFault]))
  const html = render(h(ReplayView, { replay, failure, language: 'zh-cn' }))
  expect(html).toContain('data-fault=')
  expect(html.split('class="replay-mark"').length - 1).toBe(replay.podsAtFault.length)
  expect(html).not.toMatch(/undefined|NaN|Infinity/)
  const harm = failure.timeline?.find(({ says }) => HARMFUL_STEPS.includes(says))
  return { failure, replay, scene, harm }
}

test.each<[TrialId, string]>([
  ['rollout', 'leaving'],
  ['broken-release', 'ready'],
])('in the trial %s, requests fail at the Pod that it names', (trial, state) => {
  const { replay, scene, harm } = replayed(filesAfter('compose'), trial)
  expect(replay.restsAt).toBe(harm.at)
  expect(replay.podsAtFault).toEqual([harm.values.pod])
  const failsAtPod = ({ destinations }) =>
    destinations.some(({ pod, isFailing }) => pod === harm.values.pod && isFailing)
  expect(replay.scenes.find(failsAtPod).at).toBe(harm.at)
  expect(scene.visit.outcome).not.toBe('shop')
  expect(scene.pods.find(({ name }) => name === harm.values.pod)).toMatchObject({ state, isFailing: true })
})

test('a drain without a budget leaves the Service without a ready Pod', () => {
  const { replay, scene, harm } = replayed(filesAfter('releases'), 'drain')
  expect(sceneAt(replay.scenes, harm.at - 1).measures.endpoints).toBe(2)
  expect(sceneAt(replay.scenes, harm.at).measures.endpoints).toBe(0)
  expect(scene.measures.endpoints).toBe(0)
  expect(scene.visit.outcome).toBe('refused')
  expect(replay.podsAtFault).toEqual([])
})

test('a blocked drain skips its 15 minutes, and marks the Pod that stays', () => {
  const { failure, replay, harm } = replayed(
    changed('drain', 'budget.yaml', 'Unavailable: 1', 'Unavailable: 0'),
    'drain',
  )
  expect(replay.restsAt).toBe(harm.at)
  expect(replay.podsAtFault).toEqual([failure.values.pod])
})

test('a lost zone takes all web Pods at once', () => {
  const { replay, scene, harm } = replayed(filesAfter('drain'), 'lost-zone')
  expect(replay.restsAt).toBe(harm.at)
  expect(replay.scenes[0].visit.outcome).toBe('shop')
  expect(scene.nodes.map(({ fault }) => fault)).toEqual(['off', 'off', 'off', undefined])
  expect(scene.pods.filter(({ tone }) => tone === TONES.web).map(({ state }) => state)).toEqual(['stopped', 'stopped'])
  expect(scene.visit.outcome).not.toBe('shop')
})

test.each<TrialId>(['neighbour', 'stray-pod'])('the intruder of the trial %s reaches the database', (trial) => {
  const { replay, scene, harm } = replayed(filesAfter('zones'), trial)
  expect(frameAt(replay, harm.at - 1, 0).requests).toHaveLength(1)
  expect(frameAt(replay, harm.at, 0).requests[1]).toEqual({ client: 1, target: harm.values.pod, outcome: 'served' })
  expect(scene.pods).toHaveLength(3)
})

test('the order is in the old database Pod, and not in the new one', () => {
  const { replay, scene, harm } = replayed(filesAfter('neighbours'), 'database-restart')
  const ordersIn = ({ pods }) => pods.filter(({ tone }) => tone === TONES.db).flatMap(({ details }) => details)
  expect(replay.restsAt).toBe(harm.at)
  expect(ordersIn(replay.scenes[0])).toEqual(['order-stored'])
  expect(ordersIn(scene)).toEqual(['order-missing'])
})

test('two database Pods share a node', () => {
  const files = changed('data', 'db.yaml', 'type: Recreate', 'type: RollingUpdate')
  const { failure, replay, scene } = replayed(files, 'database-restart')
  const marked = scene.pods.filter(({ name }) => replay.podsAtFault.includes(name))
  expect(replay.restsAt).toBe(failure.timeline.at(-1).at)
  expect(marked).toHaveLength(2)
  expect(marked[0].node).toBe(marked[1].node)
})

test.each([
  ['no database', filesAfter(undefined), 'database-error'],
  ['a wrong host', changed('compose', 'web.yaml', 'value: db', 'value: mysql'), 'database-error'],
  ['a misspelt image', changed('compose', 'web.yaml', 'wordpress:', 'wordpres:'), 'refused'],
])('a shop with %s does not open', (_mistake, files, outcome) => {
  const { replay, scene } = replayed(files, 'opens')
  expect(replay.scenes[0].pods).toEqual([])
  expect(scene.pods.length).toBeGreaterThan(0)
  expect(hasFailures(scene)).toBe(true)
  expect(scene.visit.outcome).toBe(outcome)
})

test('a sale shows the figures of its narration, the bound that they break, and the Pods at their CPU limit', () => {
  const { replay, scene, harm } = replayed(filesAfter('data'), 'sale')
  const [before] = replay.scenes
  expect(replay.restsAt).toBe(harm.at)
  expect(replay.figure.show.chart.map(({ measure }) => measure)).toEqual(['rate', 'p99', 'ready'])
  expect(before.measures).toMatchObject({ ready: 2, errors: 0 })
  expect(scene.measures.rate).toBeGreaterThan(Number(before.measures.rate))
  expect(scene.measures).toMatchObject({ rate: harm.values.rate, p99: harm.values.seconds, maxP99: 1 })
  expect(replay.timeline.failures[0].findLast(({ from }) => from <= harm.at).value).toBe(true)
  expect(detailsOf(before, TONES.web)).toEqual(Array(2).fill({ resource: 'cpu', amount: 100, limit: 1000 }))
  expect(detailsOf(scene, TONES.web)).toMatchObject(Array(2).fill({ amount: 1000, kind: 'exceeded' }))
})

test('Pods that wait for a node are shown with what the autoscaler wants, and with the other team’s Pod', () => {
  const { replay, scene } = replayed(changed('sale', 'web.yaml', 'ScheduleAnyway', 'DoNotSchedule'), 'sale')
  expect(replay.figure.show.chart.at(-1)).toMatchObject({ measure: 'wanted', line: 'maxReplicas' })
  expect(scene.measures.wanted).toBeGreaterThan(Number(scene.measures.ready))
  expect(detailsOf(scene, TONES.otherTeam)).toEqual(['requests 3000'])
})

test('a Pod’s card says that it hangs, was restarted or is slow', () => {
  expect(detailsOf(replayed(filesAfter('data'), 'hung-pod').scene, TONES.web)).toContain('hangs')
  const { scene } = replayed(changed('sale', 'web.yaml', '/readme.html', '/'), 'slow-database')
  expect(detailsOf(scene, TONES.web)).toContain('restarts 1')
  expect(detailsOf(scene, TONES.db)).toEqual(['slow 2'])
  expect(scene.measures.maxP99).toBe(3)
})

test('a failure before the one that is reported is narrated too', () => {
  const { replay, harm } = replayed(filesAfter('compose'), 'broken-release')
  expect(replay.steps.find(({ says }) => says === 'stopped').at).toBe(replay.scenes.find(hasFailures).at)
  expect(harm.says).toBe('not-listening')
})

test('a sale that the shop survives is replayed without a failure', () => {
  const { failure, replay } = structuredClone(withReplay([...runTrials(filesAfter('sale'), ['sale'])].at(-1)))
  const html = render(h(ReplayView, { replay, failure, language: 'en' }))
  expect(html).toMatch(/serves 300 pages a second with 10 Pods. The worst p99 latency of the sale was 0\.\d seconds/)
  expect(html).not.toMatch(/data-fault|failure|undefined|NaN/)
  expect(replay.timeline.failures[0].map(({ value }) => value)).toEqual([false])
})
