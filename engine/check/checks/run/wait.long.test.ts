import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { presetWorld } from '../../../cluster/presets/presets.ts'
import { imageOf, runCheckOf, workload } from '../exhaustive-fixtures.ts'
import { durationOf } from '../file/check-file.ts'
import { checkWith, HOLDS } from '../fixtures.ts'
import { withWaitingTime } from '../search/waiting-time.ts'
import { reproduce } from '../verdicts/counterexample.ts'
import { checkpointStore } from './checkpoints.ts'
import { runOnce } from './run.ts'

const initial = { world: presetWorld('two-nodes', 1), applied: [], replayRecording: { actions: [] } }
const CREATE = '{after: 1s, run: "(sleep 30; kubectl create secret generic a) &"}'
const WAIT = 'wait: "secrets.size() == 1"'

function timesOf(check, added = [], checkpoints = undefined) {
  const starts = []
  const run = runOnce(check, initial, added, { onStep: (_, now) => starts.push(now - initial.world.now) }, checkpoints)
  return { run, starts, end: run.world.now - initial.world.now }
}

test('later steps, their repairs and the end of the run count from the end of a wait', () => {
  const { run, starts, end } = timesOf(
    checkWith(`steps: [${CREATE}, {name: made, ${WAIT}}, {after: 5s, fault: NodeCrash, target: node-1, duration: 7s}],
      expect: [{always: "secrets.size() == 1", after: made}, {always: "true", after: lastFault}]`),
  )
  expect(run.violation).toBeUndefined()
  expect(starts).toEqual([1000, 1000, 36_000])
  expect(run.monitors.map(({ openedAt }) => openedAt - initial.world.now)).toEqual([31_000, 43_000, 1000])
  expect(end).toBe(156_000)
})

test('a wait begins when the earlier commands have finished', () => {
  const check = checkWith(`${HOLDS}, steps: [{after: 0s, run: sleep 20}, {wait: "true", within: 1s}, {run: date}]`)
  expect(timesOf(check).starts).toEqual([0, 20_000, 30_000])
})

test('a wait that times out is a violation, and the later steps never run', () => {
  const { run } = timesOf(
    checkWith(`${HOLDS}, steps: [{${WAIT}, within: 20s}, {run: kubectl create secret generic a}]`),
  )
  const { counterexample } = reproduce({ seed: 1, run })
  expect(counterexample.timeline.at(-1).message).toBe('20s after the wait began, secrets.size() is 0')
  expect(counterexample.outage.hasEnded).toBe(false)
})

test('with mayFail, the later steps follow its deadline', () => {
  const { run, starts } = timesOf(checkWith(`${HOLDS}, steps: [{${WAIT}, within: 20s, mayFail: true}, {run: date}]`))
  expect([run.violation, starts]).toEqual([undefined, [0, 30_000]])
})

test('if it times out on something that is not modelled, no expectation is decided', () => {
  const { run } = timesOf(checkWith(`${HOLDS}, steps: [{wait: "answers('api.example.com:443') && false", within: 5s}]`))
  expect(run.violation).toBeUndefined()
  expect(run.monitors.map(({ unmodelled }) => unmodelled?.type)).toEqual(['external-host', 'external-host'])
})

test('generated faults cover the time of the waits, and checkpoints change no run', () => {
  const check = checkWith(`${HOLDS}, faults: {}, duration: 10s, steps: [${CREATE}, {${WAIT}}, {after: 2s, run: date}]`)
  expect(durationOf(withWaitingTime(check, initial))).toBe(40_000)
  const checkpoints = checkpointStore()('')
  for (const at of [1000, 20_000, 31_000, 32_000, 33_000, 35_000, 25_000]) {
    const faults = [{ at, fault: 'NodeCrash', target: 'node-2', duration: 2000 }]
    const whole = timesOf(check, faults)
    const resumed = timesOf(check, faults, checkpoints)
    expect([resumed.run.actions, resumed.end]).toEqual([whole.run.actions, whole.end])
  }
})

test('the exhaustive search injects a fault during a wait, which then times out', () => {
  const steps = [
    { after: '1s', run: 'kubectl scale deployment/web --replicas 1' },
    { wait: 'rolledOut()', within: '30s' },
  ]
  const images = [{ match: imageOf('web'), startup: '20s' }]
  const web = workload('web', {
    replicas: 0,
    container: { readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 1 } },
  })
  const verdictOf = (faults) =>
    runCheckOf({ steps, images, faults, expect: [{ always: 'true' }] }, web).expectations[1].verdict
  expect([undefined, { kinds: ['PodDeletion'], search: 'exhaustive' }].map(verdictOf)).toEqual(['held', 'broken'])
})

test('the printed steps reproduce a fault that is injected during a wait', () => {
  const expectation = 'expect: [{always: "nodes.ready().size() == 2"}]'
  const check = checkWith(`${expectation}, steps: [${CREATE}, {${WAIT}}, {after: 2s, run: date}]`)
  const { run } = timesOf(check, [{ at: 20_000, fault: 'NodeCrash', target: 'node-2', duration: 90_000 }])
  const { steps, at } = reproduce({ seed: 1, run }).counterexample
  expect(steps.at(-1)).toBe('{at: 20s, fault: NodeCrash, target: node-2, duration: 1m30s}')
  const again = timesOf(checkWith(`${expectation}, steps: [${steps}]`))
  expect([again.starts, again.end]).toEqual([[1000, 1000, 20_000, 33_000], at])
})

test.each([
  ['{wait: ready, run: date}', 'has another action'],
  ['{wait: ready, at: 5s}', 'cannot be combined with "wait"'],
  ['{run: date, at: 5s, after: 1s}', 'cannot be combined with "after"'],
  [`{wait: "failedRequests('a') == 0"}`, 'no source named "a"'],
])('%s is an error', (step, message) => {
  expect(() => checkWith(`${HOLDS}, steps: [${step}]`)).toThrow(message)
})
