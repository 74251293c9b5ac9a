/** The parts of an Exploration's search that need no process: fault points, metrics, masks, and the merged report. */
import { describe, expect, test } from 'vitest'
import { cluster, clusterFrom } from '../../../engine/index.ts'
import { endlessWrites } from '../../../engine/library/explore/writes.ts'
import { CLIENT_FAULT_KINDS } from '../../../engine/search/faults/client-faults.ts'
import { shardLine, shardsIn } from '../../merge/shard-file.ts'
import { parseWorkqueues } from './activity.ts'
import { withoutHolder } from './leader-election.ts'
import { idOf, isInShard, pointsOf, pointText } from './points.ts'
import { writeLimitsAfter } from './quiet.ts'
import { differencesFrom, masksOf, referenceOf } from './reference.ts'
import { readPoint } from './replay.ts'
import { junitOf, reportOf } from './report.ts'

const write = (verb, resource, object, canConflict = false) => ({ name: { verb, resource, object }, canConflict })
const step = (name, writes = [], changed = []) => ({ name, writes, changed: new Set(changed), deletions: [] })
const runWith = (...steps) => ({ steps: [step('(start)'), ...steps], watched: new Set(['pods', 'secrets']) })

describe('fault points', () => {
  const status = write('update', 'widgets/status', 'default/a', true)
  const runs = [
    runWith(step('create', [status, write('create', 'pods', 'default/a-x7k2')], ['pods']), step('delete')),
    runWith(step('create', [status, status, write('create', 'pods', 'default/a-9qmz')], ['pods']), step('delete')),
  ]

  test('random suffixes are replaced, and a write that depends on a race comes last', () => {
    expect(pointsOf(runs, ['ServerError']).all.map(pointText)).toEqual([
      'ServerError at update widgets/status default/a in step "create"',
      'ServerError at create pods default/a-* in step "create"',
      'ServerError at update widgets/status default/a #2 in step "create"',
    ])
  })

  test('only a write with a precondition conflicts, and only a watched resource that changes is delayed', () => {
    expect(pointsOf(runs.slice(0, 1), ['WriteConflict', 'WatchDelay']).all.map(pointText)).toEqual([
      'WriteConflict at update widgets/status default/a in step "create"',
      'WatchDelay of pods in step "create"',
    ])
  })

  test('a different write comes before more of the same', () => {
    const pods = ['a', 'b', 'c'].map((name) => write('create', 'pods', `default/${name}`))
    const { all } = pointsOf([runWith(step('create', [...pods, status]))], ['ServerError'])
    expect(all.map(({ object, resource }) => `${resource} ${object}`).slice(0, 2)).toEqual([
      'pods default/a',
      'widgets/status default/a',
    ])
  })

  test('a crash between two writes comes first, and one after the last write comes late', () => {
    const run = runWith(step('create', [write('update', 'secrets', 'default/a'), status]))
    const texts = pointsOf([run], ['RequestLoss', 'ServerError', 'ControllerCrash']).all.map(pointText)
    const position = (start) => texts.findIndex((text) => text.startsWith(start))
    expect(position('ControllerCrash after update secrets')).toBe(0)
    expect(position('ServerError')).toBeLessThan(position('ControllerCrash after update widgets/status'))
    expect(position('ServerError')).toBeLessThan(position('RequestLoss'))
  })

  test('each point is in one shard, and can be replayed from its JSON', () => {
    const spec = { steps: [{ name: 'create' }, { name: 'delete' }] }
    const { all } = pointsOf(runs, CLIENT_FAULT_KINDS)
    expect(new Set(all.map(({ fault }) => fault)).size).toBe(CLIENT_FAULT_KINDS.length)
    for (const point of all) {
      expect([1, 2, 3].filter((index) => isInShard(point, { index, count: 3 }))).toHaveLength(1)
      expect(readPoint(JSON.parse(idOf(point)), spec, '--replay')).toEqual(point)
    }
    const backwards = { fault: 'WatchDrop', step: 'delete', untilStep: 'create' }
    expect(() => readPoint(backwards, spec, '--replay')).toThrow('whose steps are "create", "delete"')
  })
})

test('the workqueue metrics show a running reconcile and delayed retries', () => {
  const metrics = (workers) => `# HELP workqueue_depth Current depth
workqueue_depth{name="a b",priority=""} 0
controller_runtime_active_workers{controller="a"} ${workers}
workqueue_retries_total{name="a"} 2
workqueue_retries_total{name="b"} 1e+01
`
  expect(parseWorkqueues(metrics(1))).toEqual({ isBusy: true, retries: 12 })
  expect(parseWorkqueues(metrics(0))?.isBusy).toBe(false)
  expect(parseWorkqueues('go_goroutines 12\n')).toBeUndefined()
})

test('a status write each second is a loop only once the cluster has stopped changing', () => {
  const status = { actor: 'operator', verb: 'update', resource: 'widgets', key: 'default/a', hasEffect: true }
  const writes = Array.from({ length: 9 }, (_none, second) => ({ ...status, at: second * 1000 }))
  expect(endlessWrites(writes, 8000, writeLimitsAfter(500, 2000))).toEqual([])
  expect(endlessWrites(writes, 8000, writeLimitsAfter(8000, 2000))).toHaveLength(1)
})

describe('the comparison', () => {
  const base = cluster({ nodes: 0 })
  function worldWith(data) {
    const { apply, world } = base.fork()
    apply({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'app' }, data })
    return world()
  }
  const ending = (data) => ({ steps: [{ ...step('create'), end: worldWith(data) }] })

  test('leaves out what differs between fault-free runs, and what is ignored', () => {
    const runs = ['one', 'two'].map((token) => ending({ token, size: '1', 'log.level': 'info' }))
    const reference = referenceOf({ ignore: [{ name: 'a*', paths: ['data.log.level'] }] }, runs)
    const world = worldWith({ token: 'three', size: '2', 'log.level': 'debug' })
    expect(masksOf(reference)).toEqual(['ConfigMap default/app: data.token'])
    expect(differencesFrom(reference, world, [step('create')]).map(({ text }) => text)).toEqual([
      'ConfigMap default/app: data.size is "2", but "1" in the fault-free run',
    ])
  })

  test('says how often an object was deleted, if the fault-free run deletes it too', () => {
    const deleting = (length) => ({ ...step('create'), deletions: Array(length).fill(['configmaps', 'default/app']) })
    const end = worldWith({})
    const textsWith = (usual) =>
      differencesFrom(referenceOf({ ignore: [] }, [{ steps: [{ ...deleting(usual), end }] }]), end, [deleting(2)]).map(
        ({ text }) => text,
      )
    expect([0, 1, 2].map(textsWith)).toEqual([
      ['ConfigMap default/app was deleted by a controller, but is kept in the fault-free run'],
      ['ConfigMap default/app was deleted by a controller 2 times, but only once in the fault-free run'],
      [],
    ])
  })

  test('ignores the order of ports, which an operator may take from a map', () => {
    const ports = [80, 443].map((port) => ({ name: `p${port}`, port }))
    const [end, reversed] = [ports, ports.toReversed()].map((ports) => {
      const { apply, world } = base.fork()
      apply({ apiVersion: 'v1', kind: 'Service', metadata: { name: 'app' }, spec: { ports } })
      return world()
    })
    const reference = referenceOf({ ignore: [] }, [{ steps: [{ ...step('create'), end }] }])
    expect(differencesFrom(reference, reversed, [step('create')])).toEqual([])
  })

  test('a leader Lease loses its holder', () => {
    const { apply, world } = base.fork()
    const spec = { holderIdentity: 'dead', leaseDurationSeconds: 15 }
    apply({ apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata: { name: 'lock' }, spec })
    const after = clusterFrom(withoutHolder(world(), 'leases.coordination.k8s.io', 'default/lock'))
    expect(after.get('lease', 'lock').spec).toEqual({ ...spec, holderIdentity: '' })
  })
})

describe('the report', () => {
  const point = (name) => ({ fault: 'WatchDelay', step: name, resource: 'pods' })
  const part = (fields) => ({
    ...{ name: 'x', runs: 4, seconds: 1, points: [], failures: [], unconfirmed: [], masks: [], notes: [] },
    ...{ expectations: [], ...fields },
  })
  const failure = (name) => ({
    ...{ point: point(name), hasFired: true, step: name, problems: ['Pod a is missing'], symptom: 'Pod missing' },
    ...{ attempts: 3, occurrences: 2, timeline: [], log: ['::error::<b>\x1b[2J'] },
  })
  const failed = (name) =>
    part({ failures: [failure(name)], points: [{ point: point(name), outcome: 'failed', symptom: 'Pod missing' }] })
  const repetition = () => 'To repeat it: …'

  test('counts the points of all shards that had no run of their own', () => {
    const shared = (name) => part({ points: [{ point: point(name), outcome: 'passed', onlyInSharedRun: true }] })
    const report = reportOf([shared('a'), shared('b'), failed('c')], repetition)
    expect(report.text).toContain('Passed only in a run with other faults: 2 of 3 fault points.')
    expect(junitOf(shared('a'), report, repetition).match(/Passed only/g)).toHaveLength(2)
  })

  test('names each fault of a shared run that failed', () => {
    const unconfirmed = [{ ...failure('b'), earlierPoints: [point('a')] }]
    const { text } = reportOf([part({ unconfirmed })], (one) => `replay ${one.point.step}`)
    expect(text).toContain('in a shared run with WatchDelay of pods in step "a", then WatchDelay of pods in step "b":')
    expect(text).toContain('replay a\n  replay b')
  })

  test('gives an unconfirmed failure one line if a confirmed one has the same effect', () => {
    const failures = [{ ...failure('a'), cause: 'missed-events/1' }]
    const unconfirmed = ['1', '2'].map((digest) => ({ ...failure(digest), cause: `stale-cache/${digest}` }))
    const report = reportOf([part({ failures, unconfirmed })], repetition)
    expect(report.text).toContain('unconfirmed:\n    with WatchDelay of pods in step "1"\n')
    expect(report.text.match(/^Unconfirmed.*/gm)).toEqual([expect.stringContaining('step "2"')])
    expect(report.unconfirmed).toEqual(unconfirmed)
  })

  test('merges the shards, and prints the log as plain text', () => {
    const unfired = part({ points: [{ point: point('c'), outcome: 'never fired' }] })
    const report = reportOf([failed('a'), failed('b'), unfired], repetition)
    expect(report).toMatchObject({ ok: false, runs: 12, failures: [{ step: 'a' }] })
    expect(report.text).toContain('in 2 of 3 runs')
    expect(report.text).toContain('\\::error::<b>\\x1b[2J')
    expect(report.text).toContain('The same failure occurs with:\n    WatchDelay of pods in step "b"')
    expect(report.text).toContain('never fired:\n  WatchDelay of pods in step "c"')
    const xml = junitOf(unfired, report, repetition)
    expect(xml).toContain('tests="4" failures="2" errors="0" skipped="1"')
    expect(xml).toContain('&lt;b&gt;')
  })

  test.each([
    [part({ runs: 1 }), 'tests="2" failures="0" errors="1" skipped="1"'],
    [failed('a'), 'tests="3" failures="1" errors="1" skipped="0"'],
  ])('an interruption is an error in JUnit: %#', (found, counts) => {
    const interrupted = { ...found, isInterrupted: true }
    const xml = junitOf(interrupted, reportOf([interrupted], repetition), repetition)
    expect(xml).toContain(counts)
    expect(xml).toContain('<error message="The search was interrupted')
  })

  test("a shard's line keeps the log, but cannot act on a terminal or a CI runner", () => {
    const result = part({ failures: [{ ...failure('a'), log: ['##[error]\x9b2J'] }] })
    const line = shardLine({ command: 'explore', arguments: [], inputs: {}, shard: { index: 1, count: 1 }, result })
    expect(line).not.toMatch(/##\[|\x9b|\n/)
    expect(shardsIn(line, 'log').shards[0].result).toEqual(result)
  })

  test.each([
    [{ isInterrupted: true }, 'interrupted'],
    [{ runs: 1 }, 'during the fault-free runs'],
    [{ runs: 3, unconfirmed: [{ ...failure('a'), point: undefined, occurrences: 1 }] }, 'during the fault-free runs'],
    [{ unconfirmed: [{ ...failure('a'), attempts: 1, occurrences: 1 }] }, 'before a failure was confirmed'],
  ])('a search that was stopped too early does not pass: %#', (fields, reason) => {
    const inconclusive = [expect.stringContaining(reason)]
    expect(reportOf([part(fields)], repetition)).toMatchObject({ ok: false, inconclusive })
  })

  test.each([
    [{ runs: 0 }, /timing\.patience.*No verdict in 0 runs/s],
    [{ unconfirmed: [failure('a')] }, /^1 unconfirmed failure in 4 runs/m],
    [{ points: [{ point: point('a'), outcome: 'never fired' }] }, /reached no fault point/],
  ])('says why it has no confirmed failure: %#', (fields, expected) => {
    expect(reportOf([part(fields)], repetition).text).toMatch(expected)
  })

  test('is inconclusive if no fault fired, or if no shard tested an expectation', () => {
    const [tested, untested] = [{ title: 'it' }, { title: 'it', gap: 'never true' }].map((one) =>
      part({ expectations: [one] }),
    )
    expect(reportOf([tested, untested], repetition).ok).toBe(true)
    expect(reportOf([part({ wantsFaults: true })], repetition).inconclusive[0]).toContain('no fault point')
    expect(reportOf([untested, untested], repetition).inconclusive).toEqual(['it was not tested: never true'])
    expect(reportOf([part({ points: [{ point: point('a'), outcome: 'not tried' }] })], repetition).ok).toBe(false)
  })
})
