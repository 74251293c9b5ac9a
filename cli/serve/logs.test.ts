import { expect, test } from 'vitest'
import type { KubeletQuestion } from '../../engine/apiserver/subresources/kubelet.ts'
import { run } from '../../engine/cluster/run.ts'
import { cluster, seconds, type World } from '../../engine/index.ts'
import type { LiveWorld } from '../live-world.ts'
import { tellLog } from './logs.ts'

/** A world that advances by `pace` on every read, as on a slow computer. */
function hasty(start: World, pace: number): Pick<LiveWorld, 'now'> {
  let world = start
  return { now: () => (world = run(world, world.now + pace)) }
}

/** Follows a log to its end and returns everything that was written. */
function toldOf(question: KubeletQuestion, seen: World, pace: number): string {
  let text = ''
  let isOver = false
  let tell = () => {}
  const reader = {
    write: (piece: string) => void (text += piece),
    end: () => void (isOver = true),
    whenGone: () => {},
  }
  const listen = (listener: () => void) => {
    tell = listener
    return () => {}
  }
  tellLog(reader, question, seen, { ...hasty(seen, pace), listen } as LiveWorld)
  while (!isOver) tell()
  return text
}

test.each([0.3, 1, 4, 30])('following a log returns all output when polled every %s s', (pace) => {
  const talking = cluster({ nodes: 1 })
  talking.run(
    "kubectl run talker --image=busybox --restart=Never -- sh -c 'echo one; sleep 2; echo two; sleep 2; echo three'",
  )
  talking.run('kubectl wait --for=condition=Ready pod/talker')
  const { nodeName } = talking.get<{ spec: { nodeName: string } }>('pods', 'default/talker')!.spec
  const where = { namespace: 'default', pod: 'talker', container: 'talker', node: nodeName }
  const question = { ...where, door: 'log', parameters: { follow: 'true' } }
  expect(toldOf(question, talking.world(), seconds(pace))).toBe('one\ntwo\nthree\n')
})
