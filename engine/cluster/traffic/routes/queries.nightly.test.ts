import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { connect } from '../../../node/network/trace.ts'
import { lazy, withoutOptimizations } from '../../../std/cache.ts'
import { sum } from '../../../std/lists.ts'
import type { Fact } from '../../fact.ts'
import { act, nextFact, step } from '../../run.ts'
import type { World } from '../../world.ts'
import { mayChangeRoutes } from './changes.ts'
import { connectionsOf } from './connections.ts'
import { afterCommands, applyPolicy, clientNamed, command, patchWeb, runPod, webCluster } from './fixtures.ts'
import { hostAddresses } from './host-names.ts'
import { trackedTopology } from './inputs.ts'
import { derived, input, scopeOf } from './queries.ts'

const base = lazy(webCluster)

const CALLS = [
  ['client', 'web'],
  ['b', 'headless'],
  ['c', 'db.example'],
  ['node-3', 'web'],
  ['outside', 'web'],
] as const

const CHANGES: Readonly<Record<string, readonly Fact[]>> = {
  'Pods come and go': [
    command(runPod('d', 'web', 'node-3')),
    command('kubectl exec c -- nginx -s stop'),
    command('kubectl delete pod a b'),
  ],
  'Services change': [
    command(patchWeb({ externalTrafficPolicy: 'Local' })),
    command('kubectl label node node-2 node.kubernetes.io/exclude-from-external-load-balancers='),
    command('kubectl delete service web headless'),
    command('kubectl create service externalname web --external-name=web.example'),
  ],
  'policies and labels change': [
    command(
      applyPolicy({
        podSelector: {},
        ingress: [
          {
            from: [
              { podSelector: { matchLabels: { may: 'call' } } },
              { namespaceSelector: { matchLabels: { may: 'call' } } },
            ],
          },
        ],
      }),
    ),
    command('kubectl label pod client may=call'),
    command('kubectl label namespace default may=call'),
  ],
  'DNS servers are replaced': [command('kubectl -n kube-system delete pods -l k8s-app=kube-dns')],
  'nodes fail': [
    { type: 'link/cut', between: ['node-1', 'node-3'] },
    { type: 'machine/crashed', machine: 'node-2' },
    { type: 'machine/booted', machine: 'node-2' },
  ],
}

test.each(Object.entries(CHANGES))('cached routes equal fresh ones after every fact while %s', (_title, facts) => {
  const routesIn = (world: World) =>
    CALLS.map(([client, host]) => connectionsOf(world, clientNamed(base(), client), host, 80))
  let world = base()
  let routes = routesIn(world)
  const seen = new Set([JSON.stringify(routes)])
  const advanceTo = (next: World): void => {
    if (mayChangeRoutes(world, next)) routes = routesIn(next)
    expect(routes).toEqual(withoutOptimizations(() => routesIn(next)))
    for (const route of routes) expect(sum(route.map(({ share }) => share))).toBeCloseTo(1, 12)
    seen.add(JSON.stringify(routes))
    world = next
  }
  for (const fact of facts) {
    const end = world.now + 8000
    for (advanceTo(act(world, fact)); world.now < end && nextFact(world);) advanceTo(step(world))
  }
  expect(seen.size).toBeGreaterThan(facts.length)
})

test('routes depend neither on the seed nor on the number of facts', () => {
  const routesIn = (world: World) =>
    withoutOptimizations(() => connectionsOf(world, clientNamed(world, 'client'), 'headless', 80))
  expect(routesIn({ ...base(), seed: 7, factCount: 7 })).toEqual(routesIn(base()))
})

test('a trace runs again only if its own Service has changed', () => {
  let traces = 0
  const [address = ''] = hostAddresses(base(), 'default', 'web')
  const traced = derived((scope) => {
    traces++
    return connect(trackedTopology(scope, undefined, address), { kind: 'machine', node: 'node-2' }, address, 80).verdict
  })
  const tracesAfter = (...lines: readonly string[]): number => {
    traced(scopeOf(afterCommands(base(), ...lines)))
    return traces
  }
  expect(tracesAfter()).toBe(1)
  expect(
    tracesAfter(runPod('other', 'other', 'node-1'), 'kubectl -n kube-system delete pods -l k8s-app=kube-dns'),
  ).toBe(1)
  expect(tracesAfter('kubectl delete pod a')).toBe(2)
  expect(tracesAfter()).toBe(2)
})

test('a value that returns has its former identity, also after more states than are remembered', () => {
  const parity = input((world) => ({ isEven: world.now % 2 === 0 }))
  const time = input((world) => ({ now: world.now }))
  const both = derived((scope) => [parity(scope), time(scope)])
  const at = (now: number) => scopeOf({ ...base(), now })
  const even = parity(at(0))
  for (const now of [...Array(100).keys(), 98, 0, 90, 1])
    expect(both(at(now))).toEqual([{ isEven: now % 2 === 0 }, { now }])
  expect(parity(at(2))).toBe(even)
})

test('the traces to the other endpoints are kept when one is removed', () => {
  // No other test uses this port, so equal routes from other tests cannot stand in for these.
  const exposed = afterCommands(base(), 'kubectl expose service web --name=kept --port=8123 --target-port=80')
  const [address = ''] = hostAddresses(exposed, 'default', 'kept')
  const tracesIn = (world: World) =>
    connectionsOf(world, clientNamed(world, 'node-1'), address, 8123).map(({ sent }) => sent)
  const before = tracesIn(exposed)
  expect(tracesIn(afterCommands(exposed, 'kubectl delete pod a')).map((sent) => before.indexOf(sent))).toEqual([1, 2])
})

test('a new Pod gets the very routes of its neighbours, whose own stay the same', () => {
  const routesOf = (world: World, name: string) => connectionsOf(world, clientNamed(world, name), 'web', 80)
  const before = routesOf(base(), 'client')
  const world = afterCommands(base(), runPod('new', 'new', 'node-1'), runPod('newer', 'new', 'node-1'))
  expect(routesOf(world, 'client')).toBe(before)
  expect(routesOf(world, 'newer')).toBe(routesOf(world, 'new'))
})

test('an unrelated write and the passing of time change no routes', () => {
  expect(
    mayChangeRoutes(base(), afterCommands(base(), 'kubectl create secret generic a', 'kubectl annotate pod a b=c')),
  ).toBe(false)
})
