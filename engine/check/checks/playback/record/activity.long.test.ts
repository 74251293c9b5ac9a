import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { ACTIVITY_LIMITS } from '../../../model/runs/run-activity.ts'
import { maskResult } from '../../../report/mask/mask-results.ts'
import { playPlan } from '../play.ts'
import { fault, PLAN, PROBED, sourceOf, web } from '../story/fixtures.ts'
import { limitedActivity } from './activity.ts'

const ANSWERS = [{ always: "answers('http://web/')" }]
const recorded = (steps, objects) => playPlan(sourceOf({ steps, expect: ANSWERS }, objects), PLAN).untried

test('the wait for a heartbeat begins with the power cut, and ends when the node is back', () => {
  const { activity, markers } = recorded([fault('NodeCrash', 'node-1', '20s')], web({ replicas: 2 }))
  const waits = activity.waits.filter(({ reason }) => reason.type === 'heartbeat')
  expect(waits).toMatchObject([{ actor: 'node-lifecycle-controller', label: 'node-1', at: markers[0].at }])
  const [{ since, until, endedAt }] = waits
  expect(until - since).toBe(50_000)
  expect(endedAt).toBeGreaterThanOrEqual(markers[0].until)
  expect(endedAt).toBeLessThan(until)
})

test("it has the acts on the Pods that are drawn and on their ReplicaSets, but not the user's", () => {
  const other = JSON.parse(JSON.stringify(web()).replaceAll('web', 'other'))
  const steps = [{ run: 'kubectl scale deploy/web deploy/other --replicas=0' }]
  const { activity, frames } = recorded(steps, [...web({ container: PROBED }), ...other])
  const pod = frames.pods[0].label
  expect(activity.acts.slice(0, 2)).toMatchObject([
    { actor: 'deployment-controller', kind: 'ReplicaSet', does: { type: 'scale', from: 1, to: 0 } },
    { actor: 'replicaset-controller', label: pod, does: { type: 'delete' } },
  ])
  expect(JSON.stringify(activity)).not.toMatch(/other|kubectl/)
  expect(JSON.parse(JSON.stringify(activity))).toEqual(activity)
})

test('every name in an act or a wait can be masked', () => {
  const steps = [fault('NodeDrain', 'node-1'), fault('NodeCrash', 'node-2', '2m')]
  const objects = JSON.parse(
    JSON.stringify(web({ replicas: 2 })).replace('"name":"web","image"', '"name":"web-server","image"'),
  )
  const { activity } = recorded(steps, objects)
  const NAMES = /node-\d|web-\w+/g
  expect(JSON.stringify(activity)).toMatch(/"node":"node-2".*"container":"web-server"/)
  const masked = maskResult(activity, { mask: (text) => text.replace(NAMES, '***') })
  expect(JSON.stringify(masked).match(NAMES)).toBeNull()
})

test('beyond the limits, what led to the violation is kept', () => {
  const timed = Array.from({ length: 1000 }, (_, at) => ({ at }))
  const endsOf = (kept) => [kept[0].at, kept.at(-1).at]
  const broken = limitedActivity({ acts: timed, waits: timed.slice(0, 10) }, { times: [0, 600], violationFrame: 1 })
  expect(endsOf(broken.acts)).toEqual([601 - ACTIVITY_LIMITS.acts, 600])
  expect(broken.omitted).toBe(1000 - ACTIVITY_LIMITS.acts)
  const held = limitedActivity({ acts: [], waits: timed }, { times: [0, 600] })
  expect(endsOf(held.waits)).toEqual([0, ACTIVITY_LIMITS.waits - 1])
})
