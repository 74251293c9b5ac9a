/** Each reduction of the exhaustive search saves runs, and keeps apart what only looks the same. */
import { describe, expect, test } from 'vitest'
import { imageOf, runCheckOf, traceOfCheck, workload } from '../../engine/check/checks/exhaustive-fixtures.ts'
import { faultGroupsOf, withGroups } from '../../engine/check/checks/search/exhaustive/close-starts.ts'
import { faultCoverageLines } from '../../engine/check/findings/checks/fault-coverage-text.ts'
import { withoutOptimizations } from '../../engine/std/cache.ts'
import { HOLDS, ready, search, stepsOf } from './search-helpers.ts'

const RESTART = { after: '20s', run: 'kubectl rollout restart deployment/web' }
const ONE_BY_ONE = { strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } } }

const runsOf = ({ cases }) => cases.map(({ runs }) => runs)

describe('interchangeable targets', () => {
  const DELETION = { kinds: ['PodDeletion'] }
  const CRASH = { kinds: ['NodeCrash'], durations: ['70s'] }
  const THREE_NODES = { nodes: [{ count: 3 }] }

  test('more replicas are more cases, and no more runs', () => {
    const few = search(DELETION, HOLDS, workload('web', { replicas: 2 }))
    const many = search(DELETION, HOLDS, workload('web', { replicas: 8 }))
    expect(runsOf(many)).toEqual(runsOf(few))
    expect(many.cases[0].total).toBeGreaterThan(3 * few.cases[0].total)
  })

  test('more nodes with the same Pods are no more runs', () => {
    const on = (count) => search(CRASH, HOLDS, workload('web', { replicas: count }), { nodes: [{ count }] })
    expect(runsOf(on(6))).toEqual(runsOf(on(4)))
  })

  test('each ordinal of a StatefulSet is a target of its own', () => {
    const third = { always: "pods.labelled('apps.kubernetes.io/pod-index=2').ready().size() == 1" }
    const { faults } = search(DELETION, third, workload('web', { kind: 'StatefulSet', replicas: 4 }))
    expect(faults).toMatchObject([{ target: expect.stringContaining('web-2') }])
  })

  test.each([
    ['a name', "nodes.exists(n, n.metadata.name == 'node-5' && ready(n))"],
    ['a part of a name', "nodes.exists(n, n.metadata.name.endsWith('5') && ready(n))"],
    ['a position', 'ready(nodes[4])'],
    ['a hostname selector', "nodes.labelled('kubernetes.io/hostname=node-5').ready().size() == 1"],
  ])('%s in a condition tells nodes apart', (_what, always) => {
    const { faults } = search(CRASH, { always }, workload('web', { replicas: 0 }), { nodes: [{ count: 6 }] })
    expect(faults).toMatchObject([{ target: 'node-5' }])
  })

  test('a zone label tells nodes apart', () => {
    const always = "nodes.labelled('topology.kubernetes.io/zone=c').ready().size() == 1"
    const nodes = [{ count: 3, zones: ['a', 'b', 'c'] }]
    expect(search(CRASH, { always }, workload('web', { replicas: 3 }), { nodes }).verdict).toBe('broken')
  })

  test('the hostname selector of a Pod that a later step creates tells nodes apart', () => {
    const pinned = workload('db', { replicas: 0, pod: { nodeSelector: { 'kubernetes.io/hostname': 'node-3' } } })
    const steps = [{ name: 'up', after: '20s', run: 'kubectl scale deployment/db --replicas 1' }]
    const expectation = { eventually: `${ready('db')} == 1`, after: 'up', within: '20s' }
    expect(search(CRASH, expectation, pinned, { ...THREE_NODES, steps }).faults).toMatchObject([{ target: 'node-3' }])
  })
})

describe('moments', () => {
  const objects = workload('web', { spec: ONE_BY_ONE })

  test('a rollout has far fewer runs than cases', () => {
    const [{ runs, total, decided }] = search({ kinds: ['PodDeletion'] }, HOLDS, objects, { steps: [RESTART] }).cases
    expect(decided).toBe(total)
    expect(runs).toBeLessThan(total / 4)
  })

  test('a window of about a second is found, and the printed steps reproduce it', () => {
    const expectation = { always: `${ready('web')} >= 1` }
    const { faults, counterexample } = search({ kinds: ['PodDeletion'] }, expectation, objects, { steps: [RESTART] })
    expect(faults).toHaveLength(1)
    const spec = {
      nodes: [{ count: 2 }],
      duration: '30s',
      steps: stepsOf({ counterexample }),
      expect: [expectation],
      runs: 1,
    }
    expect(runCheckOf(spec, objects, { seed: counterexample.seed }).expectations).toMatchObject([{ verdict: 'broken' }])
  })

  test.each([{}, { lifecycle: { preStop: { sleep: { seconds: 3 } } } }])(
    'a short crash of a node is found whose reboot falls into a later rollout: %j',
    (container) => {
      const statefulSet = workload('web', { kind: 'StatefulSet', container })
      const steps = [{ after: '25s', run: 'kubectl rollout restart statefulset/web' }]
      const faults = { kinds: ['NodeCrash'], durations: ['1s'] }
      expect(search(faults, { always: `${ready('web')} >= 1` }, statefulSet, { steps }).verdict).toBe('broken')
    },
  )

  test('a fault is tried within the period in which a condition must stay true', () => {
    const expectation = { stable: `${ready('web')} >= 1`, after: 'deployed', within: '4s', for: '10s' }
    expect(search({ kinds: ['PodDeletion'] }, expectation, workload('web', { replicas: 1 })).verdict).toBe('broken')
  })

  test('the plain enumeration has the same number of cases, and a run for each', () => {
    const of = (isUnreduced) =>
      search({ kinds: ['ContainerCrash'] }, HOLDS, workload('web'), {}, { scheduling: { isUnreduced } }).cases[0]
    const { total } = of(false)
    expect(of(true)).toEqual({ faults: 1, total, decided: total, runs: total })
  })
})

describe('close starts', () => {
  const objects = workload('web', { spec: ONE_BY_ONE })
  const recovery = (within, then = 'ready') => ({ when: `!${then}`, then, within })
  const of = (expectation, spec = {}, options = {}) =>
    search({ kinds: ['PodDeletion'] }, expectation, objects, { steps: [RESTART], ...spec }, options)
  const SLOW = { images: [{ match: imageOf('web'), startup: '15s' }] }

  test('far from a deadline they are skipped, and the report counts them apart', () => {
    const notices = []
    const result = of(recovery('5m'), {}, { scheduling: { onNotice: (text) => notices.push(text) } })
    const [{ total, decided, skipped, runs }] = result.cases
    expect([result.verdict, decided]).toEqual(['held', total])
    expect(runs).toBeLessThan(of(recovery('29s')).cases[0].runs / 2)
    expect(notices).toEqual([expect.stringContaining(`(at least ${runs} runs)`)])
    expect(result.faultCoverage.kinds).toMatchObject([{ untriedTargets: [] }])
    expect(faultCoverageLines(result).slice(0, 2)).toEqual([
      `No case that was tried fails: ${total - skipped} of ${total} cases with one fault, in ${runs} runs.`,
      expect.stringContaining(`The search skipped ${skipped} cases`),
    ])
  })

  test('they are run if the first of their group comes near a deadline', () => {
    const probed = workload('web', { container: { readinessProbe: { tcpSocket: { port: 80 } } } })
    const steps = [{ after: '1s', run: 'kubectl scale deployment/web --replicas 3' }]
    const casesWith = (within) =>
      search({ kinds: ['PodDeletion'] }, recovery(within), probed, { ...SLOW, steps, duration: '3s' }).cases[0]
    const near = casesWith('45s')
    const far = casesWith('5m')
    expect(near).toMatchObject({ decided: far.total })
    expect(near.skipped).toBeUndefined()
    expect(near.runs).toBeGreaterThan(far.runs)
  })

  test.each([
    ['nothing', true, {}],
    ['always', false, { expect: [recovery('5m'), HOLDS] }],
    ['stable', false, { expect: [{ stable: 'ready', for: '5s' }] }],
    ['a trigger that is not the negation', false, { expect: [{ ...recovery('5m'), when: 'pods.size() > 2' }] }],
    ['a negated first term', false, { expect: [recovery('5m', 'ready && true')] }],
    ['a fault as long as the deadline', false, { faults: { search: 'exhaustive', durations: ['280s'] } }],
    ['a command with a timeout', false, { steps: [{ run: 'kubectl rollout status deployment/web --timeout=9s' }] }],
    ['traffic', false, { traffic: [{ name: 'shop', url: 'http://web/', rate: '1/s' }] }],
  ])('with %s, they are grouped: %s', (_what, isGrouped, spec) => {
    const trace = traceOfCheck({ expect: [recovery('5m')], ...spec }, objects)
    const duration = trace.run.check.faults.durations?.[0] ?? 1000
    const faults = [1100, 1200, 2100].map((at) => ({ at, fault: 'KubeletCrash', target: 'node-1', duration }))
    const sizes = faultGroupsOf(withGroups(trace, faults)).map((group) => group.length)
    expect(sizes).toEqual(isGrouped ? [2, 1] : [1, 1, 1])
  })
})

describe('faults without an effect', () => {
  const DELAY = { kinds: ['WatchDelay'], durations: ['5s'] }

  test('all idle controllers share their runs', () => {
    const [{ runs, total }] = search(DELAY, HOLDS, workload('web')).cases
    expect(total).toBeGreaterThan(90)
    expect(runs).toBeLessThan(5)
  })

  test('a controller that is idle when the fault begins, and needed before it ends, is tried', () => {
    const steps = [{ name: 'up', after: '20s', run: 'kubectl scale deployment/web --replicas 3' }]
    const expectation = { eventually: "pods.labelled('app=web').size() == 3", after: 'up', within: '3s' }
    expect(search(DELAY, expectation, workload('web'), { steps }).verdict).toBe('broken')
  })

  test('a partition is tried if a condition opens a connection', () => {
    const PARTITION = { kinds: ['NetworkPartition'], durations: ['5s'] }
    const nodes = [{ count: 3 }]
    expect(search(PARTITION, HOLDS, workload('web'), { nodes }).cases[0].runs).toBeLessThan(4)
    expect(search(PARTITION, { always: "answers('web:80')" }, workload('web'), { nodes }).verdict).toBe('broken')
  })
})

describe('independent workloads', () => {
  const objects = [...workload('web', { spec: ONE_BY_ONE }), ...workload('api')]
  const of = (always) => search({ kinds: ['PodDeletion'] }, { always }, objects, { steps: [RESTART] })

  test('the rollout of one adds no moments for another, unless a condition joins them', () => {
    const apart = of(`${ready('web')} >= 0 && ${ready('api')} >= 0`)
    const joined = of(`${ready('web')} + ${ready('api')} >= 0`)
    expect(apart.cases[0].total).toBe(joined.cases[0].total)
    expect(apart.cases[0].runs).toBeLessThan(joined.cases[0].runs)
  })

  test('a fault on one during the rollout of the other is found', () => {
    const { faults } = of(`${ready('web')} != 1 || ${ready('api')} != 1`)
    expect(faults).toHaveLength(1)
  })
})

describe('settled states', () => {
  const TWO = { max: 2, minInterval: '10s' }

  test('deleted Pods are replaced, so the first faults lead to few states', () => {
    const { cases, verdict } = search({ max: 2, kinds: ['PodDeletion'] }, { eventually: 'ready' }, workload('web'), {
      duration: '3m',
      steps: [RESTART],
      // With `always`, no start is skipped, so each first fault has a run.
      expect: [{ eventually: 'ready' }, HOLDS],
    })
    expect(verdict).toBe('held')
    expect(cases[1].decided).toBe(cases[1].total)
    // Each first fault that leaves time for a second would otherwise need two more runs.
    expect(cases[1].runs).toBeLessThan(cases[0].runs / 2)
  })

  test('a restart count is part of the state', () => {
    const always = 'pods.all(p, p.status.containerStatuses.all(c, c.restartCount < 2))'
    expect(search({ ...TWO, kinds: ['ContainerCrash'] }, { always }, workload('web')).faults).toHaveLength(2)
  })

  test('the placement of the Pods is part of the state', () => {
    const budget = { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { name: 'web' } }
    const objects = [
      ...workload('web'),
      { ...budget, spec: { minAvailable: 1, selector: { matchLabels: { app: 'web' } } } },
    ]
    const faults = { ...TWO, minInterval: '60s', kinds: ['NodeDrain', 'NodeCrash'], durations: ['1s'] }
    const always = "runningPods().labelled('app=web').size() >= 1"
    expect(search(faults, { always }, objects, { duration: '70s' }).faults).toMatchObject([
      { fault: 'NodeDrain' },
      { fault: 'NodeCrash' },
    ])
  })

  test("a monitor's history is part of the state", () => {
    const expectation = { steady: ready('web'), maxReversals: 2 }
    expect(search({ ...TWO, kinds: ['PodDeletion'] }, expectation, workload('web')).faults).toHaveLength(2)
  })
})

describe('the search', () => {
  const FAULTS = { kinds: ['ContainerCrash', 'NodeCrash'], max: 2, minInterval: '25s', maxDuration: '2s' }
  const of = (spec = {}, options = {}) => search(FAULTS, HOLDS, workload('web'), spec, options)

  test('runs that fork from a common prefix give the same result as runs from the start', () => {
    const always = 'pods.all(p, p.status.containerStatuses.all(c, c.restartCount < 2))'
    const broken = () => search(FAULTS, { always }, workload('web'), { duration: '40s' })
    const { cases, counterexample } = withoutOptimizations(broken)
    expect(counterexample.steps).toHaveLength(2)
    expect(broken()).toMatchObject({ cases, counterexample })
  })

  test('the result of an item does not depend on which were computed before it', () => {
    const executor = {
      results: ({ count, compute }) =>
        Array.from({ length: count }, (_none, index) => count - 1 - index)
          .map((index) => [index, JSON.parse(JSON.stringify(compute(index)))])
          .reverse(),
    }
    expect(of({}, { scheduling: { executor } }).faultCoverage).toEqual(of().faultCoverage)
  })

  test('a limit of runs leaves it undecided, unless it is enough', () => {
    const { runs, cases } = of()
    expect(of({ runs }).verdict).toBe('held')
    for (const stopped of [of({ runs: runs - 1 }), of({}, { scheduling: { stopAfter: runs - 1 } })]) {
      expect(stopped).toMatchObject({ verdict: 'undecided', runs: runs - 1 })
      expect(stopped.cases).toMatchObject([cases[0], { isTotalEstimated: true }])
      expect(stopped.cases[1].decided).toBeLessThan(stopped.cases[1].total)
    }
  })

  test('it announces its size, and says that the number for two faults is an estimate', () => {
    const notices = []
    const [{ total, runs }] = of({}, { scheduling: { onNotice: (text) => notices.push(text) } }).cases
    expect(notices).toEqual([
      expect.stringMatching(
        `has ${total} cases with one fault \\(${runs} runs\\) and an estimated [\\d,]+ cases with 2`,
      ),
    ])
  })

  test('it says before which number of faults it will stop, if there are too many cases', () => {
    const notices = []
    const options = { runs: 5, scheduling: { onNotice: (text) => notices.push(text) } }
    const { verdict } = search({ max: 10, minInterval: '0s' }, HOLDS, workload('web'), { steps: [RESTART] }, options)
    expect([verdict, notices]).toEqual(['undecided', [expect.stringMatching(/will stop after those with \d faults/)]])
  })

  test('it refuses too many ranges of start-up times', () => {
    const images = [...'abcdefg'].map((name) => ({ match: imageOf(name), startup: { from: '1s', to: '2s' } }))
    const { expectations, faultCoverage } = of({ images })
    expect(expectations).toMatchObject([{ verdict: 'undecided', reason: expect.stringContaining('limit of 6 images') }])
    expect(faultCoverage.leftOut).toEqual([{ type: 'faults-not-reached' }, { type: 'other-seeds' }])
  })

  test('both ends of a range of start-up times are tried', () => {
    const images = [{ match: imageOf('web'), startup: { from: '1s', to: '20s' } }]
    const probed = workload('web', { container: { readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 1 } } })
    const steps = [{ name: 'up', after: '1s', run: 'kubectl scale deployment/web --replicas 3' }]
    const isSlow = { stable: `${ready('web')} < 3`, after: 'up', within: '0s', for: '10s' }
    expect(search({ kinds: ['DnsOutage'] }, isSlow, probed, { images, steps }).verdict).toBe('broken')
  })

  test('the listed durations are tried', () => {
    const { faultCoverage } = search({ kinds: ['KubeletCrash'], durations: ['7s', '3s'] }, HOLDS, workload('web'))
    expect(faultCoverage.kinds).toMatchObject([{ durations: [3000, 7000] }])
  })

  test.each([
    [{ durations: ['1s'], maxDuration: '1s' }, 'cannot be combined with "maxDuration"'],
    [{ durations: ['1s'], search: 'random' }, 'has no effect with "search: random"'],
  ])('%j is reported', (faults, message) => {
    const { findings } = search({ kinds: ['DnsOutage'], ...faults }, HOLDS, workload('web'), { runs: 1 })
    expect(findings.map((finding) => finding.message)).toContainEqual(expect.stringContaining(message))
  })

  test('a step after a wait gets faults', () => {
    const steps = [
      { after: '1s', run: 'kubectl scale deployment/api --replicas 1' },
      { wait: `${ready('api')} == 1` },
      { ...RESTART, after: '1s' },
    ]
    const images = [{ match: imageOf('api'), startup: '40s' }]
    const api = workload('api', { replicas: 0, container: { readinessProbe: { tcpSocket: { port: 80 } } } })
    const objects = [...workload('web', { spec: ONE_BY_ONE }), ...api]
    const expectation = { always: `${ready('web')} >= 1` }
    expect(search({ kinds: ['PodDeletion'] }, expectation, objects, { steps, images }).verdict).toBe('broken')
  })

  test('traffic is measured under faults', () => {
    const traffic = [{ name: 'shop', url: 'http://web/', rate: '10/s' }]
    const of = (replicas) =>
      search({ kinds: ['PodDeletion'] }, { always: "errorRate('shop', '5s') < 0.12" }, workload('web', { replicas }), {
        traffic,
        duration: '10s',
      }).verdict
    expect([of(1), of(4)]).toEqual(['broken', 'held'])
  })

  test.each([
    'StaleKubeletRestart',
    'WatchDrop',
    'RequestLoss',
    'ResponseLoss',
    'StaleControllerRestart',
    'ContainerHang',
    'NetworkDelay',
    'DnsOutage',
    'RegistryOutage',
    'NodeUpgrade',
    'SpotReclaim',
  ])('every case of %s is decided', (kind) => {
    const { verdict, cases } = search({ kinds: [kind], durations: ['2s'] }, HOLDS, workload('web'), { duration: '2s' })
    expect([verdict, cases]).toMatchObject(['held', [{ decided: cases[0].total }]])
  })
})
