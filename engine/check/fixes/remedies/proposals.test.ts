/** What the catalogue proposes for given manifests, and for which symptoms. No trial is run. */
import { describe, expect, test } from 'vitest'
import { remediesFor, skippedRemediesFor, targetsIn } from './catalogue.ts'
import { declinedFor } from './declined.ts'
import { autoscaler, disruptionBudget, manifestsOf, served, service, targetOf, workload } from './fixtures.ts'
import { addresses } from './treatments.ts'

const proposed = (name, objects, fields) =>
  remediesFor(targetOf(objects, fields)).filter(({ remedy }) => remedy === name)

const changeText = ({ type, path, value }) => {
  if (type === 'add') return 'add'
  return value === undefined ? `remove ${path.at(-1)}` : `${path.at(-1)}=${JSON.stringify(value)}`
}

/** `RANK: CHANGE, CHANGE`, with `-` for no rank, and ` !` at the end if it has a caveat. */
const outline = ({ rank = '-', changes, caveat }) =>
  `${rank}: ${changes.map(changeText).join(', ')}${caveat ? ' !' : ''}`

const proposals = (name, cases) =>
  test.each(cases)('%s', (_title, objects, expected) => expect(proposed(name, objects).map(outline)).toEqual(expected))

/** Each case is a symptom, and the positions of the proposals that address it. */
const symptoms = (name, objects, cases) =>
  test.each(cases)('%j calls for the proposals %j', (symptom, positions) => {
    expect(proposed(name, objects).flatMap((remedy, at) => (addresses(remedy, symptom) ? [at] : []))).toEqual(positions)
  })

const lint = (name) => ({ type: 'lint', lint: name })
const store = (replicas, fields = {}) => workload({ spec: { replicas }, container: { image: 'redis' }, ...fields })
const preStop = (hook) => ({ lifecycle: { preStop: hook } })
const EXEC = preStop({ exec: { command: ['stop'] } })
const INIT = { initContainers: [{ name: 'init', image: 'init', ports: [{ containerPort: 1 }] }] }
const SIDE = { name: 'side', image: 'side' }

test('only a workload with rollouts and containers is a target', () => {
  const objects = [workload({ kind: 'Job' }), workload({ name: 'empty', pod: { containers: undefined } }), workload()]
  expect(targetsIn(manifestsOf(objects), {})).toMatchObject([{ workload: { kind: 'Deployment', name: 'web' } }])
})

test('a single store gets nothing', () => expect(remediesFor(targetOf([store(1), service()]))).toEqual([]))

test('a skipped remedy is listed apart', () => {
  const target = targetOf(served(), { settings: { skipped: ['budget'] } })
  expect(remediesFor(target).map(({ remedy }) => remedy)).not.toContain('budget')
  expect(skippedRemediesFor(target).map(({ remedy }) => remedy)).toEqual(['budget'])
})

describe('replicas', () => {
  proposals('replicas', [
    ['up to three more are tried', served(), ['0: replicas=2', '1: replicas=3', '2: replicas=4']],
    ['a workload that is scaled to zero stays so', served({ spec: { replicas: 0 } }), []],
    ['a DaemonSet has none', served({ kind: 'DaemonSet' }), []],
    ['a worker gets none', [workload()], []],
    [
      'the minimum of an autoscaler rises to its maximum, which then rises too',
      served({}, autoscaler({ minReplicas: 2, maxReplicas: 4 })),
      ['0: minReplicas=3', '1: minReplicas=4, maxReplicas=5'],
    ],
  ])
  symptoms('replicas', served(), [
    [{ type: 'single-replica' }, [0]],
    [{ type: 'strict-budget' }, [0]],
    [{ type: 'all-may-be-unavailable' }, [0]],
    [{ type: 'early-shutdown' }, []],
  ])
  symptoms('replicas', served({ spec: { replicas: 2 } }), [[{ type: 'strict-budget' }, []]])

  test('only the second replica needs confirmation', () => {
    expect(proposed('replicas', served())[0]).toHaveProperty('toConfirm')
    expect(proposed('replicas', served({}, autoscaler()))[0]).not.toHaveProperty('toConfirm')
  })

  const requesting = (cpu) => ({ resources: { requests: { cpu } } })
  test.each([
    ['the sum of its containers', { otherContainers: [{ ...SIDE, ...requesting('2') }] }, 3],
    ['a larger init container', { pod: { initContainers: [{ ...SIDE, resources: { limits: { cpu: '4' } } }] } }, 4],
    ['the request of the Pod', { pod: requesting('5') }, 5],
    ['the overhead too', { pod: { overhead: { cpu: '1' } } }, 2],
  ])('a new Pod requests %s', (_title, fields, cpu) => {
    const [{ summary }] = proposed('replicas', served({ container: requesting('1'), ...fields }))
    expect(summary).toBe(`run 2 replicas (each new Pod requests cpu: ${cpu})`)
  })

  const FIXED = served({ spec: { replicas: 2 } }, autoscaler())
  proposals('autoscaled-replicas', [
    ['spec.replicas is left to an autoscaler', FIXED, ['0: remove replicas !']],
    ['unless it is absent', served({}, autoscaler()), []],
    ['or there is no autoscaler', served({ spec: { replicas: 2 } }), []],
    ...[
      { kind: 'StatefulSet', name: 'web' },
      { kind: 'Deployment', name: 'mail' },
    ].map((scaleTargetRef) => [
      `or it scales ${scaleTargetRef.kind} ${scaleTargetRef.name}`,
      served({ spec: { replicas: 2 } }, autoscaler({ scaleTargetRef })),
      [],
    ]),
    ['or it is in another namespace', served({ spec: { replicas: 2 } }, autoscaler({}, { namespace: 'a' })), []],
  ])
  test.each([
    [undefined, 0],
    ['default', 0],
    ['staging', 1],
  ])('a step that drops spec.replicas in the namespace %s leaves %i proposals', (namespace, count) => {
    const appliedInSteps = manifestsOf([{ ...workload(), metadata: { name: 'web', namespace } }])
    expect(proposed('autoscaled-replicas', FIXED, { settings: { appliedInSteps } })).toHaveLength(count)
  })
  symptoms('autoscaled-replicas', FIXED, [
    [{ type: 'replicas-reset' }, [0]],
    [lint('replicas-and-autoscaler'), [0]],
    [lint('no-budget'), []],
  ])
})

describe('budget', () => {
  const STRICT = disruptionBudget({ maxUnavailable: 0 })
  const OF_API = { selector: { matchLabels: { app: 'api' } } }
  const RELAXED = '1: maxUnavailable=1'
  proposals('budget', [
    ['a missing one is added', served(), ['0: add']],
    ['not to a DaemonSet', served({ kind: 'DaemonSet' }), []],
    ['not if its name is taken', served({}, disruptionBudget(OF_API)), []],
    ['one of other Pods does not count', served({}, disruptionBudget(OF_API, { name: 'api' })), ['0: add']],
    ['nor one without a selector', served({}, disruptionBudget({ selector: undefined }, { name: 'a' })), ['0: add']],
    ['nor one in another namespace', served({}, disruptionBudget({}, { namespace: 'a' })), ['0: add']],
    ['a strict one is relaxed', served({}, STRICT), [RELAXED]],
    ['its minimum is removed', served({}, disruptionBudget({ minAvailable: 1 })), [`${RELAXED}, remove minAvailable`]],
    ['a relaxed one stays', served({}, disruptionBudget({ maxUnavailable: 1 })), []],
    ['two stay', served({}, STRICT, disruptionBudget({}, { name: 'b' })), []],
    ['that of a store with two replicas stays', [store(2), STRICT], []],
    ['that of a store with three has a caveat', [store(3), STRICT], [`${RELAXED} !`]],
    ['one that also selects a small store stays', [workload(), store(2, { metadata: { name: 'db' } }), STRICT], []],
    [
      'a store with a budget of its own does not matter',
      [workload(), STRICT, store(2, { name: 'api' }), disruptionBudget(OF_API, { name: 'api' })],
      [RELAXED],
    ],
  ])
  symptoms('budget', served(), [
    [{ type: 'missing-budget' }, [0]],
    [lint('no-budget'), [0]],
    [lint('no-spreading'), []],
  ])
  symptoms('budget', served({}, STRICT), [
    [{ type: 'missing-budget' }, [0]],
    [{ type: 'strict-budget', expectedPods: 2 }, [0]],
    [{ type: 'strict-budget', expectedPods: 1 }, []],
    [{ type: 'single-replica', expectedPods: 2 }, []],
  ])

  test.each([{}, { namespace: 'shop', labels: { team: 'a' } }])('a new one copies the metadata %j', (metadata) => {
    const [{ changes }] = proposed('budget', [workload({ metadata })])
    expect(changes[0].object.metadata).toStrictEqual({ name: 'web', ...metadata })
  })
})

describe('strategy', () => {
  const rolling = (rollingUpdate, spec = {}) => workload({ spec: { strategy: { rollingUpdate }, ...spec } })
  const RECREATE = served({ spec: { replicas: 2, strategy: { type: 'Recreate' } } })
  const NO_SURGE = { maxSurge: '0%', maxUnavailable: 1 }
  const SURGE = '0: maxUnavailable=0, maxSurge=1 !'
  proposals('strategy', [
    ['the default can surge first, or make room first', [workload()], ['0: maxUnavailable=0', '2: maxUnavailable=1']],
    ['what is set already is not proposed', [rolling({ maxUnavailable: 0 })], ['2: maxUnavailable=1']],
    ['a surge is added if there is none', [rolling(NO_SURGE), service()], [SURGE]],
    ['not to a single worker', [rolling(NO_SURGE)], []],
    ['but to a worker with two replicas', [rolling(NO_SURGE, { replicas: 2 })], [SURGE]],
    ['Recreate becomes RollingUpdate', RECREATE, ['0: type="RollingUpdate" !']],
    ['a store keeps its strategy', [store(2)], []],
    ['so does a DaemonSet', served({ kind: 'DaemonSet' }), []],
  ])
  symptoms('strategy', served(), [
    [{ type: 'all-may-be-unavailable' }, [0]],
    [{ type: 'unschedulable-pod', surge: 1 }, [1]],
    [{ type: 'unschedulable-pod', surge: undefined }, []],
    [lint('stuck-rollout'), [1]],
  ])
  symptoms('strategy', RECREATE, [
    [{ type: 'recreate-strategy' }, [0]],
    [{ type: 'single-replica' }, []],
  ])

  test('the summary names a surge only if it is added', () => {
    expect(proposed('strategy', [rolling(NO_SURGE), service()])[0].summary).toContain('and maxSurge: 1')
    expect(proposed('strategy', served())[0].summary).not.toContain('maxSurge')
  })
})

describe('spreading', () => {
  const NODE = 'kubernetes.io/hostname'
  const own = (whenUnsatisfiable) => ({
    pod: { topologySpreadConstraints: [{ topologyKey: NODE, whenUnsatisfiable, maxSkew: 2 }] },
  })
  const constraintsOf = (fields) => proposed('spreading', [workload(fields)]).map(({ changes }) => changes[0].value)
  const brief = ({ topologyKey, whenUnsatisfiable, maxSkew }) =>
    `${whenUnsatisfiable === 'DoNotSchedule' ? 'require' : 'prefer'} ${topologyKey === NODE ? 'node' : 'zone'} ${maxSkew}`

  test.each([
    [{}, ['prefer node 1', 'prefer node 1, prefer zone 1', 'require node 1', 'require zone 1, prefer node 1']],
    [own('ScheduleAnyway'), ['prefer node 2, prefer zone 1', 'require node 1', 'prefer node 2, require zone 1']],
    [own('DoNotSchedule'), ['require node 2, prefer zone 1', 'require node 2, require zone 1']],
    [{ kind: 'DaemonSet' }, []],
  ])('the constraints for %j', (fields, expected) => {
    expect(constraintsOf(fields).map((constraints) => constraints.map(brief).join(', '))).toEqual(expected)
  })

  test('only a Deployment spreads each revision apart, and only a requirement honours taints', () => {
    const [[preference], , [requirement]] = constraintsOf({})
    expect(preference).toMatchObject({ matchLabelKeys: ['pod-template-hash'] })
    expect([preference.nodeTaintsPolicy, requirement.nodeTaintsPolicy]).toEqual([undefined, 'Honor'])
    expect(constraintsOf({ kind: 'StatefulSet', spec: { replicas: 2 } })[0][0]).not.toHaveProperty('matchLabelKeys')
  })

  symptoms('spreading', served(), [
    [{ type: 'unspread-replicas', domain: { type: 'node' } }, [0, 2]],
    [{ type: 'unspread-replicas', domain: { type: 'zone' } }, [1, 3]],
    [lint('no-spreading'), [0, 2]],
    [lint('no-budget'), []],
  ])
})

describe('readiness probe', () => {
  const onPort = (rank, port) => `${rank}: readinessProbe=${JSON.stringify({ tcpSocket: { port } })}`
  const PORTS = {
    ports: [{ name: 'http', containerPort: 81 }, { containerPort: 53, protocol: 'UDP' }, { containerPort: 82 }],
  }
  const LIVE = { livenessProbe: { grpc: { port: 81 }, timeoutSeconds: 7, periodSeconds: 1 } }
  const behind = (...ports) => [workload(), service({ ports })]
  proposals('readiness-probe', [
    ['each TCP port is tried', served({ container: PORTS }), [onPort(0, 'http'), onPort(1, 82)]],
    ['a Check tries none for a worker', [workload({ container: PORTS })], [onPort('-', 'http'), onPort('-', 82)]],
    ['a probe stays', served({ container: { ...PORTS, readinessProbe: { exec: {} } } }), []],
    ['an init container gets none', [workload({ pod: INIT })], []],
    [
      'the liveness probe comes first',
      served({ container: LIVE }),
      ['0: readinessProbe={"grpc":{"port":81},"timeoutSeconds":7}', onPort(1, 80)],
    ],
    ['but not without a port', [workload({ container: LIVE })], []],
    ['a target port is tried once', behind({ port: 1, targetPort: 81 }, { port: 81 }), [onPort(0, 81)]],
    ['not if it is a name, or UDP', behind({ port: 1, targetPort: 'http' }, { port: 2, protocol: 'UDP' }), []],
    ['not if another container may serve it', served({ otherContainers: [SIDE] }), []],
  ])
  symptoms('readiness-probe', served({ container: { ...PORTS, ...LIVE } }), [
    [{ type: 'ready-too-early', container: 'main', port: 82 }, [0, 2]],
    [{ type: 'ready-too-early', container: 'side', port: 82 }, []],
    [{ type: 'sidecar-starts-late', sidecar: 'main' }, [0, 1, 2]],
    [{ type: 'sidecar-starts-late', sidecar: 'side' }, []],
    [{ type: 'sidecar-exits-first', sidecar: 'main' }, []],
    [{ type: 'undetected-hang', container: 'main' }, [0]],
    [{ type: 'undetected-hang', container: 'side' }, []],
    [{ type: 'early-shutdown', container: 'main' }, []],
  ])
})

describe('preStop sleep', () => {
  const within = (terminationGracePeriodSeconds) => served({ pod: { terminationGracePeriodSeconds } })
  const grace = (seconds) => `terminationGracePeriodSeconds=${seconds}`
  proposals('pre-stop-sleep', [
    ['two lengths are tried', served({ pod: INIT }), ['0: seconds=5 !', '1: seconds=15 !']],
    ['a Check tries none for a worker', [workload()], ['-: seconds=5 !', '-: seconds=15 !']],
    ['a sleep only grows', served({ container: preStop({ sleep: { seconds: 5 } }) }), ['0: seconds=15']],
    ['another hook stays', served({ container: EXEC }), []],
    ['it may take half the grace period', within(10), ['0: seconds=5 !', `1: seconds=15, ${grace(25)} !`]],
    ['the program keeps at least 5 s', within(1), [`0: seconds=5, ${grace(10)} !`, `1: seconds=15, ${grace(20)} !`]],
  ])
  symptoms('pre-stop-sleep', served(), [
    [{ type: 'early-shutdown', container: 'main' }, [0, 1]],
    [{ type: 'early-shutdown', container: 'side' }, []],
    [{ type: 'sidecar-exits-first', sidecar: 'main' }, [0, 1]],
    [{ type: 'sidecar-exits-first', sidecar: 'side' }, []],
    [{ type: 'ready-too-early', container: 'main', sidecar: 'main' }, []],
  ])

  test('the summary names a longer grace period, and a known version needs no caveat', () => {
    const [short, long] = proposed('pre-stop-sleep', within(10), { settings: { hasVersion: true } })
    expect(short.summary).toMatch(/sleep of 5s$/)
    expect(long.summary).toMatch(/grace period of 25s$/)
    expect(short).not.toHaveProperty('caveat')
  })

  const CUT_SHORT = { pod: { terminationGracePeriodSeconds: 3 } }
  proposals('grace-period', [
    ['longer periods are tried', served(), [`1: ${grace(60)}`, `2: ${grace(120)}`]],
    ['each is longer than the sleep', served({ container: preStop({ sleep: { seconds: 60 } }) }), [`1: ${grace(120)}`]],
  ])
  symptoms('grace-period', served({ ...CUT_SHORT, container: EXEC, otherContainers: [SIDE] }), [
    [{ type: 'early-shutdown' }, [0]],
    [{ type: 'single-replica' }, []],
  ])
  symptoms('grace-period', served(CUT_SHORT), [[{ type: 'early-shutdown' }, []]])
})

describe('a withheld remedy', () => {
  const STRICT = disruptionBudget({ maxUnavailable: 0 })
  const OF_STORE = ['replicas: looks like Redis', 'strategy: looks like Redis']
  test.each([
    ['nothing for a server', served({}, STRICT), []],
    ['everything for a single store', [store(1)], ['all: stays a single instance']],
    ['replicas for a worker, whose hook does not matter', [workload({ container: EXEC })], ['replicas: no Service']],
    ['a budget for a small store', [store(2), STRICT], [...OF_STORE, 'budget: too few replicas']],
    ['not one that is relaxed', [store(2), disruptionBudget({ maxUnavailable: 1 })], OF_STORE],
    ['nothing for a DaemonSet', [store(1, { kind: 'DaemonSet' }), STRICT], []],
    ['two budgets', served({}, STRICT, disruptionBudget({}, { name: 'b' })), ['budget: several']],
    ['a sleep beside another hook', served({ container: EXEC }), ['pre-stop-sleep: "main" has a hook']],
    ['not beside a sleep', served({ container: preStop({ sleep: { seconds: 1 } }) }), []],
    [
      'a probe for a container that has neither a probe nor a port',
      served({ container: { readinessProbe: { exec: {} } }, otherContainers: [SIDE] }),
      ['readiness-probe: "side" declares no TCP port'],
    ],
  ])('%s', (_title, objects, expected) => {
    const declined = declinedFor(targetOf(objects)).map(({ remedy = 'all', message }) => [remedy, message])
    const pairs = expected.map((text) => text.split(': '))
    expect(declined).toEqual(pairs.map(([remedy, words]) => [remedy, expect.stringContaining(words)]))
  })

  test('a skipped remedy is named once', () => {
    expect(declinedFor(targetOf(served(), { settings: { skipped: ['replicas'] } }))).toEqual([
      { remedy: 'replicas', message: expect.stringContaining('--skip-remedy') },
    ])
  })
})

test('a new budget has the labels of its workload, except those with a version', () => {
  const labels = { team: 'shop', chart: 'web-1', 'helm.sh/chart': 'web-1', 'app.kubernetes.io/version': '1' }
  const [{ changes }] = proposed('budget', served({ metadata: { labels } }))
  expect(changes[0].object.metadata.labels).toEqual({ team: 'shop' })
})

test.each([
  ['ScheduleAnyway', ['require different zones for its replicas']],
  ['DoNotSchedule', []],
])('a spread over zones with %s is not proposed again', (whenUnsatisfiable, expected) => {
  const topologySpreadConstraints = [{ maxSkew: 1, topologyKey: 'topology.kubernetes.io/zone', whenUnsatisfiable }]
  const remedies = proposed('spreading', served({ spec: { replicas: 2 }, pod: { topologySpreadConstraints } }))
  expect(remedies.map(({ summary }) => summary).filter((summary) => summary.includes('zones'))).toEqual(expected)
})
