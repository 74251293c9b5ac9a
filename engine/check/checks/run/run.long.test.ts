import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { NO_NODES, startCluster } from '../../deploy/apply/start.ts'
import { checkWith, HOLDS } from '../fixtures.ts'
import { runOnce } from './run.ts'

const IMAGES = { unknownImages: 'stand-in', rules: [{ match: 'web' }, { match: 'db' }] }
const CRASH = 'fault: NodeCrash, target: node-1, duration: 3s'
const crash = (at: number) => ({ at, fault: 'NodeCrash', target: 'node-1', duration: 1000 })

function runWith(spec: string | object, { added = [], preset = 'one-node', checkpoints } = {}) {
  const { world } = startCluster(preset, 1)
  const log = []
  const listener = {
    onStep: (step, now) => log.push(`${now - world.now} ${step.run ?? step.fault ?? step.image}`),
    onRecovery: (_, now) => log.push(`${now - world.now} repair`),
    onOverload: ({ at, is }) => log.push(`${at - world.now} ${is}`),
  }
  const check = typeof spec === 'string' ? checkWith(`duration: 10s, ${spec}`) : spec
  const run = runOnce(check, { world, applied: [], images: IMAGES }, added, listener, checkpoints)
  return { ...run, log, elapsed: run.world.now - world.now, facts: run.actions.map(({ fact }) => fact.type) }
}

test.each([
  ['run: sleep 2', 'go', 3000],
  [CRASH, 'go', 4000],
  ['image: web, startup: 1s', 'go', 1000],
  ['fault: NodeCrash, target: none, mayFail: true', 'go', 1000],
  [CRASH, 'lastFault', 4000],
  ['run: date', 'lastFault', 0],
  [CRASH, 'deployed', 0],
])('with the step {%s} at 1s, "after: %s" applies from %i ms', (step, after, elapsed) => {
  const run = runWith(`steps: [{name: go, after: 1s, ${step}}], expect: [{always: "false", after: ${after}}]`)
  expect(run).toMatchObject({ elapsed, isStopped: true, problems: [], injected: [] })
  expect(run.facts).not.toContain('faults/healed')
})

test.each([
  ['always: "true"', 10_000],
  ['eventually: "false", within: 5s', 15_000],
  ['stable: "true", for: 2s', 12_000],
  ['eventually: "false", within: 5s, after: lastFault', 5000],
])('a run of 10s with {%s} ends at %i ms', (expectation, elapsed) => {
  expect(runWith(`steps: [{after: 2s, run: date}], expect: [{${expectation}}]`).elapsed).toBe(elapsed)
})

test('commands wait for each other, and none starts after the first violation', () => {
  const run = runWith(
    'steps: [{after: 0s, run: sleep 2}, {after: 0s, name: go, run: date}, {after: 0s, run: ls}], expect: [{always: "false", after: go}, {eventually: "true"}]',
  )
  expect(run.log).toEqual(['0 sleep 2', '2000 date'])
  expect(run.monitors[1].openedAt).toBeUndefined()
})

test('generated start-up times come before a step at the same time, and generated faults after it', () => {
  const startup = { at: 0, image: 'web', startup: 5000 }
  const run = runWith(`${HOLDS}, steps: [{after: 0s, image: db, startup: 1s}]`, {
    added: [{ ...crash(0), target: '', pick: 7 }, startup],
  })
  expect(run.log).toEqual(['0 web', '0 db', '0 NodeCrash', '1000 repair'])
  expect(run.injected).toEqual([startup, crash(0)])
  expect(run.images.rules).toEqual([
    { match: 'web', startup: 5000 },
    { match: 'db', startup: 1000 },
  ])
  expect([run.facts[0], run.facts.at(-1), run.facts.length]).toEqual(['images/configured', 'faults/healed', 5])
})

test('a generated fault without a target is skipped', () => {
  expect(runWith(HOLDS, { added: [crash(0)], preset: NO_NODES })).toMatchObject({ problems: [], injected: [] })
})

test.each([
  ['{run: sleep 60}', []],
  ['{run: sleep 9999}', [{ kind: 'unfinished', cause: { blocksCommands: false } }]],
  ['{run: sleep 9999}, {run: date}', [{ kind: 'blocked', cause: { blocksCommands: true } }]],
  ['{run: kubectl get pods -w}', [{ cause: { type: 'command-unfinished' } }]],
])('the end of a run waits a limited time for %s', (steps, problems) => {
  expect(runWith(`${HOLDS}, steps: [${steps}]`, { preset: NO_NODES }).problems).toMatchObject(problems)
})

test('a node that is overloaded from the start crashes and boots', () => {
  const check = { ...checkWith(`${HOLDS}, duration: 4s`), overload: { cpuPercent: 0, for: 2000, downtime: 1000 } }
  expect(runWith(check).log).toEqual(['2000 crash', '3000 boot'])
})

test.each([
  ['true', [5000]],
  ['false', []],
])('with "always: %s", checkpoints are saved at %j', (condition, times) => {
  const saved = []
  const checkpoints = { before: () => saved[0]?.state, save: (at, state) => saved.push({ at, state }) }
  const spec = `steps: [{after: 1s, run: date}], expect: [{always: "${condition}"}]`
  runWith(spec, { added: [crash(5000)], checkpoints })
  runWith(spec, { added: [crash(5000)], checkpoints })
  expect(saved.map(({ at }) => at)).toEqual(times)
})
