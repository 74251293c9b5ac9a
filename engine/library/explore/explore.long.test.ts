import { describe, expect, test } from 'vitest'
import {
  always,
  type ControllerDefinition,
  defineController,
  type ExploreOptions,
  eventually,
  explore,
} from '../../index.ts'

const source = (value: string) => ({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'a', labels: { value } } })
const target = (data: object, name = 'a') => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data })

const copy: ControllerDefinition['reconcile'] = (request, { client }) => {
  const wanted = target({ ...client.get('secrets', request)?.metadata.labels })
  client.patch(wanted, wanted, 'apply')
}

const run = (reconcile: ControllerDefinition['reconcile'], options: Partial<ExploreOptions> = {}) =>
  explore({
    controllers: [defineController({ name: 'copier', for: 'secrets', reconcile })],
    cluster: { nodes: 1 },
    steps: { one: ({ apply }) => apply(source('1')), two: ({ apply }) => apply(source('2')) },
    ...options,
  })

describe('explore', () => {
  test('passes a level-triggered controller, and reports what it tried', () => {
    const report = run(copy, { randomRuns: 10 })
    expect(report.failures).toEqual([])
    expect(report.faults.map(({ type, points }) => [type, points])).toEqual([
      ['crash', 2],
      ['staleCache', 2],
      ['downtime', 3],
      ['missedEvents', 3],
      ['restartOnOldCache', 3],
      ['serverError', 2],
      ['lostResponse', 2],
    ])
    expect(report).toMatchObject({ ok: true, runs: 28, isExhaustive: true })
    expect(report.faults.every(({ points, fired }) => fired >= points)).toBe(true)
  })

  test('finds a controller that must see every state, and replays the plan', () => {
    const history: ControllerDefinition['reconcile'] = (request, { client }) => {
      const wanted = target({}, `seen-${client.get('secrets', request)?.metadata.labels?.value}`)
      client.patch(wanted, wanted, 'apply')
    }
    const [failure] = run(history, { faultTypes: ['missedEvents'] }).failures
    expect(failure?.problems).toEqual(['ConfigMap default/seen-1 is missing, but exists in the fault-free run'])
    expect(run(history, { replay: JSON.stringify(failure?.plan) })).toMatchObject({ runs: 1, failures: [failure] })
    expect(run(copy, { replay: failure?.plan }).ok).toBe(true)
  })

  test('compares fields, except those that are masked', () => {
    const stamp: ControllerDefinition['reconcile'] = (request, { client, now }) => {
      const wanted = target({ at: String(now), uid: client.get('secrets', request)?.metadata.uid })
      client.patch(wanted, wanted, 'apply')
    }
    const faultTypes = ['crash'] as const
    const [failure] = run(stamp, { faultTypes }).failures
    expect(failure?.problems).toEqual([expect.stringMatching(/^ConfigMap default\/a: data.at is "\d+", but "\d+"/)])
    expect(failure?.plan.steps).toEqual(['one'])
    expect(run(stamp, { faultTypes, mask: (object) => void delete object.data?.at }).ok).toBe(true)
  })

  test('finds a bug that needs two faults only in random runs, and shrinks to them', () => {
    const strikes: ControllerDefinition['reconcile'] = (request, context) => {
      const { client, apiReader, memory } = context
      copy(request, context)
      if (memory.hasStarted) return
      memory.hasStarted = true
      const starts = target({ n: `${apiReader.get('configmaps', 'starts')?.data?.n ?? ''}x` }, 'starts')
      client.patch(starts, starts, 'apply')
      if (starts.data.n === 'xxx') throw new Error('third start')
    }
    const faultTypes = ['ControllerCrash', 'WatchDelay', 'WatchDrop', 'StaleControllerRestart'] as const
    const options = { faultTypes, mask: ({ metadata }) => metadata.name !== 'starts' }
    expect(run(strikes, options).ok).toBe(true)
    const [failure] = run(strikes, { ...options, randomRuns: 15 }).failures
    expect(failure?.problems).toEqual(['controller "copier" failed while reconciling default/a: third start'])
    expect(failure?.plan.faults).toHaveLength(2)
  })

  test('checks invariants after every write, and counts the runs that exercise them', () => {
    const invariants = [
      always('the value never goes back', {
        of: 'configmaps',
        holds: ({ data }, { now }) => data?.value !== '1' || now() < 150_000,
        message: () => 'the value went back',
      }),
      always('no Job fails', { of: 'jobs', holds: () => true }),
    ]
    const steps = {
      one: ({ apply }) => apply(source('1')),
      two: ({ apply, advance }) => [apply(source('2')), advance('3m')],
    }
    const report = run(copy, { invariants, steps, faultTypes: ['restartOnOldCache'] })
    expect(report.failures).toMatchObject([{ kind: 'invariant', problems: [expect.stringContaining('went back')] }])
    expect(report.invariants.map(({ exercised }) => exercised)).toEqual([report.runs, 0])
    expect(report.text).toContain('"no Job fails" was never exercised')
  })

  test('reports a liveness property or a reconcile that fails without any fault', () => {
    const never = eventually('done', { within: '5s', holds: () => false })
    expect(run(copy, { invariants: [never] }).failures).toMatchObject([{ kind: 'invariant', plan: { faults: [] } }])
    const { text } = run(() => ({ error: 'no luck' }))
    expect(text).toContain('without any fault:\n  controller "copier" cannot reconcile default/a: no luck')
  })

  test('lets a step wait for the controller, or use its results, during an outage', () => {
    const steps = {
      one: ({ apply }) => apply(source('1')),
      two: (cluster) => cluster.get('configmap', 'a').data.value,
      three: ({ apply, waitFor, get }) => {
        apply(source('2'))
        waitFor(() => get('configmap', 'a').data.value === '2')
      },
    }
    expect(run(copy, { steps }).failures).toEqual([])
  })

  test('says so when maxRuns leaves fault points out', () => {
    const report = run(copy, { maxRuns: 7 })
    expect(report).toMatchObject({ runs: 8, isExhaustive: false })
    expect(report.faults.map(({ fired }) => fired)).toEqual([1, 1, 1, 1, 1, 1, 1])
  })

  test.each([
    [{ steps: [] }, 'option "steps" must be an object with one function for each step'],
    [{ steps: { idle() {} } }, 'controller "copier" never reconciled'],
    [{ controllers: [{ name: 'a', for: 'as.example.com', reconcile() {} }] }, 'unknown resource "as.example.com"'],
    [{ faultTypes: ['crsh'] }, 'Did you mean "crash"?'],
    [{ health: { podStart: false } }, 'Did you mean "podsStart"?'],
    [{ setup: async () => {} }, '"setup" returned a Promise'],
    [{ replay: '{"steps":' }, 'not valid JSON'],
    [{ replay: { steps: ['three'], faults: [] } }, 'unknown step "three"'],
  ])('rejects %j', (options, message) => {
    expect(() => run(copy, options)).toThrow(message)
  })
})
