import { expect, test } from 'vitest'
import { core, endpointSlice, service, worldWith } from '../../check/deploy/fixtures.ts'
import type { Fact } from '../../cluster/fact.ts'
import { act, step } from '../../cluster/run.ts'
import { readyEndpoints, serviceNamed } from '../../cluster/traffic/routes/host-names.ts'
import { isExternalHost } from './connections.ts'
import '../../parts/index.ts'
import { presetWorld } from '../../cluster/presets/presets.ts'
import { machineOf, type World } from '../../cluster/world.ts'
import { withoutOptimizations } from '../../std/cache.ts'
import { createConnectionTester } from './connection-tester.ts'

const command = (line: string): Fact => ({ type: 'line/entered', terminal: 'main', line })

const FACTS: readonly Fact[] = [
  command('kubectl create deploy web --image=nginx:1.27 --replicas=2 && kubectl expose deploy web --port=80'),
  command('kubectl create deploy client --image=nginx:1.27'),
  command('kubectl rollout restart deploy web client'),
  { type: 'machine/crashed', machine: 'node-1' },
  { type: 'machine/booted', machine: 'node-1' },
]

const CLIENTS = [
  ['nodes', undefined],
  ['Pods', ({ metadata }: { metadata: { name: string } }) => metadata.name.startsWith('client')],
] as const

test.each(CLIENTS)('the cached result of a probe from %s equals a fresh one after every fact', (_clients, isClient) => {
  const probe = createConnectionTester('web:80', isClient)
  const results = new Set<string>()
  let world = presetWorld('two-nodes', 1)!
  for (const fact of FACTS) {
    const end = world.now + 20_000
    for (world = act(world, fact); world.now < end; world = step(world)) {
      expect(probe(world)).toEqual(createConnectionTester('web:80', isClient)(world))
      results.add(JSON.stringify(probe(world)))
    }
  }
  expect(results.size).toBeGreaterThan(3)
})

const CHANGES_TO_SERVICES: readonly Fact[] = [
  command('kubectl create deploy other --image=nginx:1.27 && kubectl expose deploy other --port=80'),
  command('kubectl -n kube-system delete pods -l k8s-app=kube-dns'),
  command('kubectl delete service web && kubectl expose deploy web --port=80 --target-port=81'),
]

test.each(CLIENTS)(
  'a probe from %s equals a fresh one without optimisations, also when DNS fails',
  (_clients, isClient) => {
    const probe = createConnectionTester('web:80', isClient)
    let world = presetWorld('two-nodes', 1)!
    for (const fact of [...FACTS, ...CHANGES_TO_SERVICES]) {
      const end = world.now + 20_000
      for (world = act(world, fact); world.now < end; world = step(world))
        expect(probe(world)).toEqual(withoutOptimizations(() => createConnectionTester('web:80', isClient)(world)))
    }
    expect(probe(world).successes).toBe(0)
  },
)

test.each(['web:80', 'headless:80'])(
  'a probe of %s from nodes is exact in runs that fork from one state',
  (destination) => {
    const probe = createConnectionTester(destination)
    const results = new Set<string>()
    const runFrom = (start: World, fact: Fact): World => {
      let world = act(start, fact)
      for (; world.now < start.now + 10_000; world = step(world)) {
        expect(probe(world)).toEqual(withoutOptimizations(() => createConnectionTester(destination)(world)))
        results.add(JSON.stringify(probe(world)))
      }
      return world
    }
    const deployed = runFrom(presetWorld('two-nodes', 1)!, FACTS[0]!)
    const checkpoint = runFrom(
      deployed,
      command('kubectl expose deploy web --name=headless --port=80 --cluster-ip=None'),
    )
    const faults: readonly Fact[] = [
      command('kubectl delete pods -l app=web'),
      { type: 'link/cut', between: ['node-1', 'node-2'] },
      { type: 'machine/crashed', machine: 'node-2' },
    ]
    for (const fault of [...faults, ...faults]) runFrom(checkpoint, fault)
    expect(results.size).toBeGreaterThan(4)
  },
)

test('a probe from nodes is exact, although it ignores the Pods and endpoints of other Services', () => {
  const probes = ['web:80', 'other:80'].map(
    (destination) => [destination, createConnectionTester(destination)] as const,
  )
  const results = new Set<string>()
  let world = presetWorld('two-nodes', 1)!
  const facts = [
    FACTS[0]!,
    CHANGES_TO_SERVICES[0]!,
    command('kubectl rollout restart deploy other'),
    command('kubectl delete pods -l app=web --force'),
    command('kubectl set selector service web app=other'),
    command('kubectl scale deploy other --replicas=0'),
  ]
  for (const fact of facts) {
    const end = world.now + 10_000
    for (world = act(world, fact); world.now < end; world = step(world))
      for (const [destination, probe] of probes) {
        expect(probe(world)).toEqual(createConnectionTester(destination)(world))
        results.add(JSON.stringify(probe(world)))
      }
  }
  expect(results.size).toBeGreaterThan(6)
})

const forwardToNodePort = (address: string) => `kubectl create -f - <<END
apiVersion: v1
kind: Service
metadata: {name: front}
spec: {ports: [{port: 80}]}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: front, labels: {kubernetes.io/service-name: front}}
addressType: IPv4
ports: [{name: "", port: 30080}]
endpoints: [{addresses: [${address}]}]
END`

test.each(CLIENTS)(
  'a probe from %s follows an endpoint that is the node port of another Service',
  (_name, isClient) => {
    const probe = createConnectionTester('front:80', isClient)
    let world = presetWorld('two-nodes', 1)!
    const successesAfter = (line: string) => {
      const end = world.now + 10_000
      for (world = act(world, command(line)); world.now < end;) world = step(world)
      return probe(world).successes
    }
    successesAfter('kubectl create deploy web --image=nginx:1.27 && kubectl create deploy client --image=nginx:1.27')
    successesAfter(forwardToNodePort(machineOf(world, 'node-1').identity.address))
    expect(successesAfter('kubectl create service nodeport web --tcp=80 --node-port=30080')).toBeGreaterThan(0)
    expect(successesAfter('kubectl delete service web')).toBe(0)
  },
)

const namedServices = () =>
  worldWith([
    service('web'),
    service('db', { clusterIP: 'None' }),
    service('saas', { type: 'ExternalName' }),
    service('alias', { type: 'ExternalName', externalName: 'web.default.svc.cluster.local' }),
    core('Namespace', 'dev'),
    endpointSlice('db', [
      { hostname: 'db-0', addresses: ['10.244.0.1'] },
      { addresses: ['10.244.0.2'] },
      { addresses: ['10.244.0.3'], conditions: { ready: false } },
    ]),
  ])

test.each([
  ['example.com', true],
  ['saas', true],
  ['alias', false],
  ['web.com', true],
  ['web.stripe.com', true],
  ['web.default', false],
  ['saas.default.svc', true],
  ['api.dev', false],
  ['api', false],
])('%s is outside the cluster: %s', (host, expected) => {
  expect(isExternalHost(namedServices(), host)).toBe(expected)
})

test.each([
  ['db.default.svc', ['10.244.0.1', '10.244.0.2']],
  ['db-0.db.default', ['10.244.0.1']],
  ['web-0.web', undefined],
  ['db.default.other', undefined],
])('the ready endpoints of %s are %j', (host, expected) => {
  const cluster = namedServices()
  const named = serviceNamed(cluster, 'default', host)
  expect(named && readyEndpoints(cluster, named)).toEqual(expected)
})
