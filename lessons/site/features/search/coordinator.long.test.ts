/** Runs the real servers and the real coordinator in one thread, with messages that overtake those of other workers. */
import { expect, test } from 'vitest'
import { coordinate } from './coordinator.ts'
import { sourceWith, webCheckYaml, webYaml } from './fixtures.ts'
import type { OpenWorker, SearchJob } from './protocol.ts'
import { IDLE, type SearchUpdate, stateAfter } from './state.ts'
import { readStoredSearch, storedSearchText } from './stored-search.ts'
import { searchServer } from './worker/serve.ts'

async function search(job: SearchJob, workers = 1) {
  const queues: (() => unknown)[][] = []
  const updates: SearchUpdate[] = []
  let itemsOfHelpers = 0
  const open: OpenWorker = (listener) => {
    const queue: (() => unknown)[] = []
    const isHelper = queues.push(queue) > 1
    const serve = searchServer(
      (response) => {
        if (isHelper && response.type === 'item') itemsOfHelpers++
        // The size of a chunk depends on the speed of the machine.
        const copy = structuredClone(
          response.type === 'share' ? { ...response, batch: { ...response.batch, chunk: 1 } } : response,
        )
        queue.push(() => listener(copy))
      },
      async () => ({}),
      () => true,
    )
    return {
      send: (request) => queue.push(() => serve(structuredClone(request))),
      terminate: () => queue.splice(0),
      release: () => {},
    }
  }
  coordinate(job, workers, open, (update) => updates.push(update))
  while (queues.some(({ length }) => length > 0)) await queues.findLast(({ length }) => length > 0)!.shift()!()
  const state = updates.reduce(stateAfter, IDLE)
  return { updates, itemsOfHelpers, state, result: state.checks[0]!.result!, rounds: state.checks[0]!.rounds }
}

const HOLDS = 'expect: [{always: "pods.size() < 9"}]'
const NO_CORDON = '{never: "nodes.exists(n, has(n.spec.unschedulable))"}'
const RANDOM = 'runs: 8, faults: {kinds: [PodDeletion, NodeDrain], maxDuration: 5s}'
const EXHAUSTIVE = 'faults: {kinds: [PodDeletion, NodeDrain], search: exhaustive, max: 1, maxDuration: 2s}'
const EACH_NODE = 'runs: 1, steps: [{fault: NodeDrain, forEach: node, duration: 2s}]'

const jobWith = (...specs: readonly string[]): SearchJob => ({
  source: sourceWith(...specs.map((spec, index) => webCheckYaml(spec, `check-${index}`)), webYaml(1)),
})

test.each([
  ['random', [`${RANDOM}, ${HOLDS}`, `${RANDOM}, expect: [${NO_CORDON}]`], 'random'],
  ['exhaustive', [`${EXHAUSTIVE}, ${HOLDS}`, `${EXHAUSTIVE}, expect: [${NO_CORDON}]`], 'all-cases'],
  ['forEach', [`${EACH_NODE}, ${HOLDS}`, `${EACH_NODE}, expect: [${NO_CORDON}]`], 'steps'],
])('two workers report exactly what one does: %s', async (_name, specs, bound) => {
  const alone = await search(jobWith(...specs))
  const shared = await search(jobWith(...specs), 2)
  expect(alone.state.checks.map(({ result }) => result?.outcome)).toEqual(['held', 'broken'])
  expect(alone.result.bound?.type).toBe(bound)
  expect(shared.itemsOfHelpers).toBeGreaterThan(0)
  expect(shared.updates).toEqual(alone.updates)
  expect(readStoredSearch(storedSearchText(alone.state, 'code'), 'code')?.outcome).toBe('broken')
})

test('the first counterexample comes early, and is shrunk from the last run', async () => {
  const { updates, rounds, result } = await search(jobWith(`${RANDOM}, expect: [${NO_CORDON}, {always: "true"}]`))
  expect(updates.flatMap((update) => (update.type === 'result' ? update.isDone : []))).toEqual([false, false, true])
  const early = updates.find((update) => update.type === 'result')!.result
  expect(early.outcome).toBe('broken')
  expect(early.playbacks[0]!.run).toEqual({ ...result.playbacks[0]!.run, cure: undefined })
  expect(rounds.map(({ isFurther }) => isFurther)).toEqual([false, true])
  const { count, runs } = rounds[0]!
  const { seed, faults } = runs.at(-1)!.plan
  const origin = { run: count, faultsBeforeShrinking: faults.length, faults: 1 }
  expect(result.playbacks).toMatchObject([{ plan: { seed, faults: [{ fault: 'NodeDrain' }] }, origin }])
})

test('an exhaustive search that runs out of runs shows only those, and has no verdict', async () => {
  const { rounds, state } = await search({ ...jobWith(`${EXHAUSTIVE}, ${HOLDS}`), runs: 6 }, 2)
  expect([rounds[0]!.count, state.outcome]).toEqual([6, 'inconclusive'])
})

test('no result has the value of a Secret', async () => {
  const secret = 'apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {password: hunter2-of-the-shop}\n'
  const check = webCheckYaml(`runs: 1, expect: [{always: "'hunter2-of-the-shop' == ''"}, {always: "true"}]`)
  const { updates, state } = await search({ source: sourceWith(check, secret) })
  expect(state.outcome).toBe('broken')
  expect(JSON.stringify(updates.filter(({ type }) => type !== 'check'))).not.toContain('hunter2')
})

const TRIVIAL = webCheckYaml('runs: 1, expect: [{always: "true"}]')

test.each([
  ['invalid YAML', ['a: b: c'], 1],
  ['an invalid Check', [webCheckYaml('expect: [{alway: ready}]')], 4],
  ['a repeated name', [TRIVIAL, TRIVIAL, webYaml(1)], 8],
])('%s is an error with its line', async (_name, documents, line) => {
  const { state } = await search({ source: sourceWith(...documents) })
  expect(state.outcome).toBe('inconclusive')
  expect(state.checks.at(-1)!.result!.findings[0]).toMatchObject({ role: 'obstacle', file: 'check.yaml', line })
})

test('manifests without a Check are deployed, and a duplicate key does not stop that', async () => {
  const { result } = await search({ source: sourceWith(`${webYaml(1)}  replicas: 1\n`) })
  expect(result).toMatchObject({ summary: '1 object applied; all ready', outcome: 'inconclusive' })
})

test('a crash of a helper is reported once, and ends every worker', () => {
  const listeners: Parameters<OpenWorker>[0][] = []
  const updates: SearchUpdate[] = []
  let terminated = 0
  const open: OpenWorker = (listener) => {
    listeners.push(listener)
    return { send: () => {}, release: () => {}, terminate: () => terminated++ }
  }
  coordinate(jobWith(), 3, open, (update) => updates.push(update))
  listeners[0]!({ type: 'share', batch: { known: [[]], count: 9, chunk: 1 } })
  const update = { type: 'crash', message: 'out of memory' } as const
  for (const listener of listeners.slice(1)) listener({ type: 'update', update })
  expect([updates, terminated]).toEqual([[update], 3])
})
