/**
 * Caches, compact forms and fast paths must not be observable. Each scenario runs with and without them, and clients must
 * see the same watch events at the same times, and the same command output.
 *
 * For a longer search: OPTIMIZATIONS_SEED=7 OPTIMIZATIONS_RUNS=50 vitest run tests/world/optimizations.long.test.ts
 */

import fc from 'fast-check'
import { expect, test, vi } from 'vitest'
import { tryFastPath } from '../../engine/apiserver/fast-path.ts'
import { nextEvents, type Watch } from '../../engine/apiserver/watch.ts'
import { materializedServer } from '../../engine/cluster/control-plane/etcd-registry.ts'
import { presetWorld } from '../../engine/cluster/presets/presets.ts'
import { act, runUntil } from '../../engine/cluster/run.ts'
import { newTerminal } from '../../engine/cluster/terminal/terminal.ts'
import { machineOf, storeOf, terminalOf, type World, withTerminal } from '../../engine/cluster/world.ts'
import { changesSince } from '../../engine/etcd/store.ts'
import { recordFrom } from '../../engine/node/kubelet/compact-pod.ts'
import { withoutOptimizations } from '../../engine/std/cache.ts'
import { sortedEntries, sortedKeys, sortedValues } from '../../engine/std/sorted.ts'
import '../../engine/parts/index.ts'
import { type Action, MANIFESTS, type Step, scenarios } from './random-scenario.ts'

vi.mock('../../engine/apiserver/fast-path.ts', { spy: true })

const SEED = Number(process.env.OPTIMIZATIONS_SEED ?? 23)
const RUNS = Number(process.env.OPTIMIZATIONS_RUNS ?? 0)

const watchFrom = (resource: string, lastRevision: number): Watch => ({
  resource,
  lastRevision,
  options: {},
  sendsInitialEvents: false,
  marksInitialEnd: false,
  ended: false,
})

/** What watches on all resources receive after a revision. */
function watchEventsSince(world: World, revision: number): readonly object[] {
  const resources = new Set(changesSince(storeOf(world), revision)!.map(({ resource }) => resource))
  return [...resources].flatMap((resource) =>
    nextEvents(watchFrom(resource, revision), storeOf(world), world.now)[1].map((event) => ({
      at: world.now,
      resource,
      ...event,
    })),
  )
}

/** What watches on all resources receive when they start. Starting them creates the lazy bootstrap objects. */
function initialObjects(world: World): readonly object[] {
  const { store } = materializedServer(world)
  return [...sortedKeys(store.collections), 'events'].flatMap(
    (resource) => nextEvents({ ...watchFrom(resource, 0), sendsInitialEvents: true }, store, world.now)[1],
  )
}

function perform(world: World, action: Action): World {
  if (typeof action !== 'string') return act(world, action)
  const terminal = `step-${world.terminals.size}`
  const { files } = terminalOf(world, 'main')
  return act(withTerminal(world, terminal, { ...newTerminal(), files }), {
    type: 'line/entered',
    terminal,
    line: action,
  })
}

const saveManifests = (world: World): World =>
  Object.entries(MANIFESTS).reduce(
    (next, [name, text]) => act(next, { type: 'file/saved', terminal: 'main', path: `/home/learner/${name}`, text }),
    world,
  )

/** Runs a scenario. The history has the initial objects, every watch event, and the output of every command. */
function play(initial: World, steps: readonly Step[]): { readonly world: World; readonly history: readonly object[] } {
  const history = [...initialObjects(initial)]
  let { revision } = storeOf(initial)
  const observe = (world: World): false => {
    if (storeOf(world).revision !== revision) history.push(...watchEventsSince(world, revision))
    revision = storeOf(world).revision
    return false
  }
  let world = saveManifests(initial)
  for (const { action, pause } of steps) world = runUntil(perform(world, action), observe, world.now + pause)
  for (const [terminal, { printed }] of sortedEntries(world.terminals))
    history.push(...sortedValues(printed).map((output) => ({ terminal, ...output })))
  return { world, history }
}

/** Reports only the first difference, because the others follow from it. */
function expectSameHistory(optimized: readonly object[], reference: readonly object[]): void {
  for (const [index, entry] of optimized.entries()) {
    const actual = JSON.stringify(entry)
    const expected = JSON.stringify(reference[index] ?? null)
    if (actual !== expected) expect(JSON.parse(actual), `entry ${index} of the history`).toEqual(JSON.parse(expected))
  }
  expect(optimized.length).toBe(reference.length)
}

/** Runs a Deployment with three replicas, and counts the uses of two optimizations. */
function optimizationsUsed(): { readonly fastWrites: number; readonly compactPods: number } {
  const { mock } = vi.mocked(tryFastPath).mockClear()
  const { world } = play(presetWorld('one-node', SEED)!, [{ action: 'kubectl apply -f web.yaml', pause: 60_000 }])
  const pods = sortedValues(machineOf(world, 'node-1').pods).filter(({ pod }) => pod.metadata.namespace === 'default')
  expect(pods).toHaveLength(3)
  const compact = pods.filter((stored) => recordFrom(stored) !== stored)
  return { fastWrites: mock.results.filter(({ value }) => value).length, compactPods: compact.length }
}

test('the two modes take different paths', () => {
  const { fastWrites, compactPods } = optimizationsUsed()
  expect(fastWrites).toBeGreaterThan(10)
  expect(compactPods).toBe(3)
  expect(withoutOptimizations(optimizationsUsed)).toEqual({ fastWrites: 0, compactPods: 0 })
})

test.each([
  ['one-node', 2],
  ['three-nodes', 4],
  ['cloud', 2],
  ['control-plane', 2],
])('clients see the same history with and without optimizations: %s', (preset, runs) => {
  const seed = SEED + preset.length
  const optimizedStart = presetWorld(preset, seed)!
  const referenceStart = withoutOptimizations(() => presetWorld(preset, seed)!)
  const workers = sortedKeys(optimizedStart.machines).filter((name) => !name.startsWith('control'))
  const property = fc.property(scenarios(workers), (steps) => {
    // The spy retains its arguments.
    vi.mocked(tryFastPath).mockClear()
    const { history } = play(optimizedStart, steps)
    expect(history).toContainEqual(expect.objectContaining({ resource: 'pods', type: 'ADDED' }))
    expect(history).toContainEqual(expect.objectContaining({ resource: 'events', type: 'ADDED' }))
    expectSameHistory(history, withoutOptimizations(() => play(referenceStart, steps)).history)
  })
  fc.assert(property, { seed, numRuns: RUNS || runs, endOnFailure: true })
})

test('a restarted kubelet that reports an unchanged Node status causes no watch event in either mode', () => {
  const steps: readonly Step[] = [
    { action: 'kubectl apply -f db.yaml; kubectl apply -f agent.yaml; kubectl apply -f spread.yaml', pause: 5720 },
    { action: { type: 'component/crashed', client: 'node-3', restartAfter: 5000 }, pause: 20_000 },
  ]
  const history = () => play(presetWorld('cloud', 105)!, steps).history
  expectSameHistory(history(), withoutOptimizations(history))
})
