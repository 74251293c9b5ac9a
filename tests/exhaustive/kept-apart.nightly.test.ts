/** Checks that only a few cases break, each of which looks like a harmless one to some reduction. */
import { describe, expect, test } from 'vitest'
import { imageOf, workload } from '../../engine/check/checks/exhaustive-fixtures.ts'
import { HOLDS, ready, search } from './search-helpers.ts'

const PROBED = { readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 1 } }
const DELETION = { kinds: ['PodDeletion'] }
const SCALE_UP = { name: 'up', after: '1s', run: 'kubectl scale deployment/web --replicas 1' }

/** A run without faults passes, and one with so many fails. */
const expectBrokenBy = (count, { verdict, faults }) => expect([verdict, faults?.length]).toEqual(['broken', count])

describe('targets', () => {
  const CRASH = { kinds: ['NodeCrash'], durations: ['70s'] }
  const SIX_NODES = { nodes: [{ count: 6 }] }
  const NO_PODS = workload('web', { replicas: 0 })

  test.each([
    ['a computed position', 'ready(nodes[nodes.size() - 2])'],
    ['the index of a comprehension', 'nodes.all(i, n, i != 4 || ready(n))'],
    ['a comparison of lists', 'nodes.map(n, ready(n)) != [true, true, true, true, false, true]'],
  ])('%s tells nodes apart', (_what, always) => {
    expect(search(CRASH, { always }, NO_PODS, SIX_NODES).faults).toMatchObject([{ target: 'node-5' }])
  })

  test('a partial object tells nodes apart', () => {
    const status = { conditions: [{ type: 'Ready', status: 'Unknown' }] }
    const never = { kind: 'Node', metadata: { name: 'node-5' }, status }
    expect(search(CRASH, { never }, NO_PODS, SIX_NODES).faults).toMatchObject([{ target: 'node-5' }])
  })

  test('a name that a script puts together tells nodes apart', () => {
    const steps = [{ after: '20s', run: 'for i in 5; do kubectl label node node-$i role=db; done' }]
    const always = "nodes.labelled('role=db').all(n, ready(n))"
    const faults = { kinds: ['NodeCrash'], durations: ['70s'] }
    const spec = { ...SIX_NODES, steps, duration: '5s' }
    expect(search(faults, { always }, NO_PODS, spec).faults).toMatchObject([{ target: 'node-5' }])
  })

  test('a step that hits the first Pod of a selector tells Pods apart', () => {
    const steps = [{ after: '1s', fault: 'ContainerHang', target: 'app=web', duration: '1m' }]
    const always = 'pods.all(p, p.status.containerStatuses.all(c, c.restartCount < 9))'
    const runsWith = (replicas) =>
      search({ kinds: ['ContainerCrash'] }, { always }, workload('web', { replicas }), { steps, nodes: [{ count: 1 }] })
        .cases[0].runs
    expect(runsWith(3)).toBeGreaterThan(runsWith(2))
  })

  test('open connections tell Pods apart', () => {
    const runsWith = (keepAlive) => {
      const traffic = [{ name: 'shop', url: 'http://web/', rate: '1/s', keepAlive }]
      const spec = { traffic, nodes: [{ count: 1 }], duration: '1s' }
      return search(DELETION, HOLDS, workload('web', { replicas: 3 }), spec).cases[0].runs
    }
    expect(runsWith({ connections: 1 })).toBe(3 * runsWith(false))
  })

  test('a script that elects a leader tells Pods apart', () => {
    const script = `until kubectl create configmap leader --from-literal=a=b; do sleep 1000; done; sleep 1000`
    const runsWith = (container) =>
      search(DELETION, HOLDS, workload('web', { replicas: 3, container }), { nodes: [{ count: 1 }], duration: '1s' })
        .cases[0].runs
    const electing = { image: 'bitnami/kubectl:1.33', command: ['sh', '-c', script] }
    expect(runsWith(electing)).toBe(3 * runsWith({}))
  })
})

describe('moments', () => {
  test.each(['WatchDelay', 'ControllerCrash'])('%s begins before the event that a controller acts on', (kind) => {
    const images = [{ match: imageOf('web'), startup: '15s' }]
    const objects = workload('web', { replicas: 0, container: PROBED })
    const then = 'deployments.exists(d, d.status.?readyReplicas.orValue(0) == 1)'
    const expectation = { when: `${ready('web')} == 1`, then, within: '1s' }
    expectBrokenBy(1, search({ kinds: [kind], durations: ['2s'] }, expectation, objects, { images, steps: [SCALE_UP] }))
  })

  test.each([
    ['the end', {}],
    ['a step', { after: 'go' }],
  ])('a fault is early enough to show at %s, and late enough to miss the deadline', (_start, start) => {
    const images = [{ match: imageOf('web'), startup: '10s' }]
    const steps = start.after ? [{ name: 'go', after: '25s', run: 'kubectl get pods' }] : []
    for (const eventually of ['ready', `${ready('web')} == 2`]) {
      const expectation = { eventually, within: '5s', ...start }
      expectBrokenBy(1, search(DELETION, expectation, workload('web', { container: PROBED }), { images, steps }))
    }
  })

  const then = `${ready('web')} == 2`

  test.each([{ eventually: then }, { when: `${ready('web')} < 2`, then }])(
    'a fault shows just before an awaited condition would become true: %j',
    (form) => {
      const images = [{ match: imageOf('web'), startup: '20s' }]
      const steps = [{ ...SCALE_UP, run: 'kubectl scale deployment/web --replicas 2' }]
      const container = { ...PROBED, lifecycle: { preStop: { sleep: { seconds: 1 } } } }
      const objects = workload('web', { replicas: 1, container })
      expectBrokenBy(1, search(DELETION, { ...form, after: 'up', within: '32s' }, objects, { images, steps }))
    },
  )

  test('a second fault follows a first one that prolongs a wait', () => {
    const steps = [
      { after: '1s', run: 'kubectl scale deployment/web --replicas 1' },
      { wait: `${ready('web')} == 1` },
      { name: 'up', after: '1s', run: 'kubectl scale deployment/api --replicas 1' },
    ]
    const objects = [...workload('web', { replicas: 0 }), ...workload('api', { replicas: 0 })]
    const faults = { kinds: ['RegistryOutage'], durations: ['20s'], max: 2, minInterval: '0s' }
    const { faultCoverage } = search(faults, HOLDS, objects, { steps, duration: '3s' })
    expect(faultCoverage.kinds[0].moments.at(-1)).toBeGreaterThan(20_000)
  })
})

describe('faults of the network', () => {
  test('a delay reaches the probes of a Pod', () => {
    const container = { readinessProbe: { httpGet: { port: 80 }, periodSeconds: 1 } }
    const objects = [...workload('api'), ...workload('web', { container })]
    const faults = { kinds: ['NetworkDelay'], durations: ['10s'], delay: '3s' }
    expectBrokenBy(1, search(faults, { always: `${ready('web')} == 2` }, objects))
  })

  test('a partition cuts a Pod off from what its image needs', () => {
    const on = (node) => ({ replicas: 1, container: PROBED, pod: { nodeName: node } })
    const objects = [...workload('db', on('node-2')), ...workload('web', on('node-3'))]
    const spec = { images: [{ match: imageOf('web'), needs: ['db:80'] }], nodes: [{ count: 3 }] }
    const faults = { kinds: ['NetworkPartition'], durations: ['20s'] }
    expectBrokenBy(1, search(faults, { always: `${ready('web')} == 1` }, objects, spec))
  })
})

describe('workloads', () => {
  test('two that must be ready at the same time are hit one after the other', () => {
    const images = [{ match: 'registry.example.com/*', startup: '6s' }]
    const of = (name) => workload(name, { replicas: 1, container: PROBED })
    const eventually = `${ready('web')} == 1 && ${ready('api')} == 1`
    const steps = [{ name: 'go', after: '10s', run: 'kubectl label service web a=b' }]
    const faults = { ...DELETION, max: 2, minInterval: '1s' }
    const expectation = { eventually, after: 'go', within: '11s' }
    const runsOf = (one) => search(faults, one, [...of('web'), ...of('api')], { images, steps, duration: '18s' })
    expectBrokenBy(2, runsOf(expectation))
  })

  test('a partial object is a condition on all of them', () => {
    const never = { kind: 'Deployment', metadata: { name: 'web' }, status: { readyReplicas: 1 } }
    expectBrokenBy(1, search(DELETION, { never }, [...workload('api'), ...workload('web')]))
  })

  test('a connection to one Service does not join it to the others', () => {
    const objects = [...workload('web'), ...workload('api')]
    const steps = [{ after: '5s', run: 'kubectl rollout restart deployment/web' }]
    const runsWith = (then) => search(DELETION, { when: `!(${then})`, then, within: '1m' }, objects, { steps }).runs
    expect(runsWith("answers('web:80')")).toBeLessThan(runsWith("answers('web:80') && answers('api:80')"))
  })
})

test('--exhaustive ignores the runs that a Check has for its random search', () => {
  const scheduling = { isExhaustive: true }
  const of = (name) => search({ ...DELETION, search: name }, HOLDS, workload('web'), { runs: 5 }, { scheduling })
  expect([of('random').verdict, of('exhaustive').verdict]).toEqual(['held', 'undecided'])
})
