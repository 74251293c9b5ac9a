import { expect, test } from 'vitest'
import { cluster } from '../../../index.ts'
import { lazy, withoutOptimizations } from '../../../std/cache.ts'
import { act, nextFact, step } from '../../run.ts'
import type { World } from '../../world.ts'
import { command } from '../routes/fixtures.ts'
import { callGraphOf } from './call-graph.ts'
import { mayChangeGraph, nextGraphChange } from './changes.ts'
import { app, NGINX_CLASS, NGINX_CONTAINER } from './fixtures.ts'

const base = lazy(() => {
  const images = [
    { match: 'acme/web', startup: '2s', onSigterm: 'drain' as const, paths: { '/': { calls: ['db:80'] } } },
    { match: 'acme/mesh', meshProxy: true, startup: '3s' },
  ]
  const running = cluster({ nodes: 2, images, unknownImages: 'stand-in' })
  const readinessProbe = { tcpSocket: { port: 80 }, initialDelaySeconds: 3, periodSeconds: 1 }
  const [, controller] = app('edge', { container: { ...NGINX_CONTAINER, readinessProbe } })
  const db = app('db', { sidecars: [{ name: 'mesh', image: 'acme/mesh:1' }] })
  running.apply([NGINX_CLASS, controller!, ...app('web', { replicas: 3 }), ...db])
  running.run('kubectl create ingress shop --class=public --rule="shop.example/*=web:80"; sleep 40')
  return running.world()
})

const graphOf = (world: World) => callGraphOf(world, [{ name: 'users', url: 'http://shop.example/', rate: 1 }], [])

test.each([
  ['kubectl rollout restart deployment web db'],
  ['kubectl scale deployment edge --replicas=2'],
  ['kubectl scale deployment edge --replicas=0; sleep 5; kubectl delete deployment edge'],
  ['kubectl delete ingressclass public; sleep 2; kubectl delete service db; sleep 2; kubectl delete ingress shop'],
])('no change of the graph is missed after %s', (line) => {
  let world = base()
  let graph = graphOf(world)
  let expiresAt: number | undefined
  const advanceTo = (next: World): void => {
    if (mayChangeGraph(world, next) || (expiresAt !== undefined && expiresAt <= next.now)) {
      graph = graphOf(next)
      expiresAt = nextGraphChange(next)
    }
    expect(graph).toEqual(withoutOptimizations(() => graphOf(next)))
    world = next
  }
  advanceTo(act(world, command(line)))
  while (world.now < base().now + 10_000 && nextFact(world)) advanceTo(step(world))
  expect(graph).not.toEqual(graphOf(base()))
})
