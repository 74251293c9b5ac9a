import { Writable } from 'node:stream'
import { expect, test } from 'vitest'
import type { KubeletRequest } from '../../engine/apiserver/subresources/kubelet.ts'
import { run } from '../../engine/cluster/run.ts'
import { cluster, seconds, type World } from '../../engine/index.ts'
import type { LiveWorld } from '../simulation/live-world.ts'
import { streamLog } from './logs.ts'

/** A world that advances by `pace` on every read, as on a slow computer. */
function advancingWorld(start: World, pace: number): Pick<LiveWorld, 'now'> {
  let world = start
  return { now: () => (world = run(world, world.now + pace)) }
}

/** Follows a log to its end and returns everything that was written. */
function followToEnd(request: KubeletRequest, seen: World, pace: number): string {
  let text = ''
  let notify = () => {}
  const reader = new Writable({ write: (piece, _encoding, done) => done(void (text += piece)), highWaterMark: 1e9 })
  const listen = (listener: () => void) => {
    notify = listener
    return () => {}
  }
  streamLog(reader, request, seen, { ...advancingWorld(seen, pace), listen } as LiveWorld)
  while (!reader.writableEnded) notify()
  return text
}

test.each([0.3, 1, 4, 30])('following a log returns all output when polled every %s s', (pace) => {
  const testCluster = cluster({ nodes: 1 })
  testCluster.run(
    "kubectl run talker --image=busybox --restart=Never -- sh -c 'echo one; sleep 2; echo two; sleep 2; echo three'",
  )
  testCluster.run('kubectl wait --for=condition=Ready pod/talker')
  const { nodeName } = testCluster.get<{ spec: { nodeName: string } }>('pods', 'default/talker')!.spec
  const where = { namespace: 'default', pod: 'talker', container: 'talker', node: nodeName }
  const request = { ...where, door: 'log', parameters: { follow: 'true' } }
  expect(followToEnd(request, testCluster.world(), seconds(pace))).toBe('one\ntwo\nthree\n')
})

test('following a log continues after the kubelet rotates it', () => {
  const testCluster = cluster({ nodes: 1 })
  testCluster.run(
    "kubectl run talker --image=busybox --restart=Never -- sh -c 'sleep 5; seq 250000; sleep 20; echo rotated; sleep 9'",
  )
  testCluster.run('kubectl wait --for=condition=Ready pod/talker')
  const { nodeName } = testCluster.get<{ spec: { nodeName: string } }>('pods', 'default/talker')!.spec
  const where = { namespace: 'default', pod: 'talker', container: 'talker', node: nodeName }
  const request = { ...where, door: 'log', parameters: { follow: 'true' } }
  expect(followToEnd(request, testCluster.world(), seconds(10)).slice(-15)).toBe('250000\nrotated\n')
})
