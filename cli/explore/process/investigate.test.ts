/** When a failed run is no failure of the operator. The repetitions are stand-ins. */
import { expect, test } from 'vitest'
import { cluster } from '../../../engine/index.ts'
import { runFaultFree } from './fault-free.ts'
import { differencesFrom, masksOf, referenceOf } from './reference.ts'
import { investigate } from './search.ts'
import { Stopped } from './stop.ts'

const spec = { ignore: [], timing: { patience: 1000 } }
const base = cluster({ nodes: 0 })

function faultFree(value, writes = []) {
  const { apply, world } = base.fork()
  apply({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'app' }, data: { value } })
  const steps = [{ name: 'create', start: base.world(), end: world(), writes, deletions: [], changed: new Set() }]
  return { steps, world: world(), problems: [], timeline: [], log: [], startedAt: 0 }
}

const reference = referenceOf(spec, [faultFree('usual')])

function faulted(value, writtenAt = 20) {
  const run = faultFree(value, [{ at: writtenAt, verb: 'update', resource: 'configmaps', key: 'default/app' }])
  const problems = differencesFrom(reference, run.world, run.steps)
  const point = { fault: 'ControllerCrash', step: 'create', untilStep: 'create' }
  const timeline = [{ at: 10, actor: 'FAULT', text: 'the process is killed' }]
  return { ...run, point, earlierPoints: [], problems, differs: problems.length > 0, firedAt: 10, timeline }
}

function searchWith(repetition, control = faultFree('usual')) {
  const plans = []
  async function run(plan) {
    plans.push(plan)
    return plan.point ? repetition : control
  }
  const found = { notes: new Set(), failures: [], unconfirmed: [] }
  return { prepared: { spec }, reference, run, plans, controls: new Map(), ...found }
}

test('a difference before the fault is a variation of the fault-free runs', async () => {
  const search = searchWith(undefined)
  expect(await investigate(search, { ...faulted('other'), firedAt: undefined, timeline: [] })).toBeUndefined()
  expect(masksOf(search.reference)).toEqual(['ConfigMap default/app: data.value'])
  expect(await investigate(search, faulted('other'))).toBeUndefined()
  expect(search).toMatchObject({ plans: [], failures: [], unconfirmed: [] })
})

test('a difference that a fault-free run also has after a long wait is none', async () => {
  const search = searchWith(faulted('late'), faultFree('late'))
  expect(await investigate(search, faulted('late'))).toBeUndefined()
  expect(search).toMatchObject({ failures: [], unconfirmed: [] })
})

test('a recovery later than the patience passes, with a note', async () => {
  const search = searchWith(faulted('usual', 5000))
  expect(await investigate(search, faulted('wrong'))).toEqual({ outcome: 'passed' })
  expect([...search.notes]).toEqual([expect.stringContaining('recovered later')])
})

test('a failure whose repetitions pass at once is unconfirmed', async () => {
  expect(await investigate(searchWith(faulted('usual')), faulted('wrong'))).toMatchObject({ outcome: 'unconfirmed' })
})

test('a confirmed failure is not repeated for another run', async () => {
  const search = searchWith(faulted('wrong'))
  expect(await investigate(search, faulted('wrong'))).toMatchObject({ outcome: 'failed' })
  expect(await investigate(search, faulted('wrong'))).toMatchObject({ outcome: 'failed' })
  expect(search.failures).toMatchObject([{ occurrences: 3, attempts: 3 }])
  expect(search.plans).toHaveLength(3)
})

test('a known failure after several faults is not blamed on the last one', async () => {
  const search = searchWith(faulted('wrong'))
  await investigate(search, faulted('wrong'))
  search.run = async () => faulted('usual')
  const shared = { ...faulted('wrong'), earlierPoints: [{ fault: 'ControllerCrash', step: '(start)' }] }
  expect(await investigate(search, shared)).toMatchObject({ outcome: 'unconfirmed' })
})

test('a late recovery from the last fault does not excuse a shared run', async () => {
  const search = searchWith(faulted('usual', 5000))
  const earlierPoints = [{ fault: 'ControllerCrash', step: '(start)' }]
  await investigate(search, { ...faulted('wrong'), earlierPoints })
  expect(search.unconfirmed).toMatchObject([{ earlierPoints }])
})

const runnerWithFixedPort = (use, signal) => ({
  prepared: { spec: { controller: { metrics: 'http://127.0.0.1:8080' } }, webhooks: [] },
  signal,
  slots: { use, count: () => 4, close() {} },
  notes: new Set(),
  lengths: [],
  coverage: new Set(),
})

const findTools = () => ({ unshare: [], nsenter: [] })

test('the namespace is not blamed for a process that fails outside it too', async () => {
  const runner = runnerWithFixedPort(async () => ({ ...faulted('wrong'), notes: [] }), new AbortController().signal)
  expect(await runFaultFree(runner, findTools)).toHaveLength(4)
  expect([...runner.notes]).toEqual([])
})

test('runs in a namespace do not count as passed if the search stops before the run outside has ended', async () => {
  let started = 0
  async function use() {
    if (started++ === 0) throw new Stopped()
    return { ...faulted('wrong'), notes: [] }
  }
  const runner = runnerWithFixedPort(use, AbortSignal.abort())
  expect(await runFaultFree(runner, findTools)).toEqual([])
  expect(runner.runs).toBe(0)
})
