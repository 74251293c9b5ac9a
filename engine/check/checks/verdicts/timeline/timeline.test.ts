import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { shortTitle } from '../../../../conditions/functions/objects.ts'
import { sortedFrom } from '../../../../std/sorted.ts'
import { object, ownedBy, pod, withObjects, worldWith } from '../../fixtures.ts'
import { causalEntries, recorder, timelineLines } from './timeline.ts'

const CRASH = { fault: 'NodeCrash', target: 'node-1', duration: 30_000 }
const DELETION = { fault: 'PodDeletion', target: 'web', duration: 0 }

function recorded(event: string, ...args) {
  const entries = []
  recorder(entries, 1000)[event](...args)
  return entries.map(({ at, actor, message }) => `${at} ${actor}: ${message}`)
}

test.each([
  ['step: date', 'onStep', { run: 'date\n' }],
  ['step: date …', 'onStep', { run: 'date\nls' }],
  ['image: web:* takes 5s to start', 'onStep', { image: 'web:*', startup: 5000 }],
  ['fault: NodeCrash on node-1 for 30s', 'onStep', CRASH],
  ['fault: PodDeletion on web', 'onStep', DELETION],
  ['fault: NodeCrash on node-1 ends', 'onRecovery', CRASH],
  ['overload: node-1 crashes', 'onOverload', { at: 3000, is: 'crash', fault: CRASH }],
  ['overload: node-1 boots', 'onOverload', { at: 3000, is: 'boot', fault: CRASH }],
])('the timeline records "%s"', (text, event, subject) => {
  expect(recorded(event, subject, 3000)).toEqual([`2000 ${text}`])
})

test('an instant fault has no end', () => {
  expect(recorded('onRecovery', DELETION, 3000)).toEqual([])
})

test.each([
  [{ terminal: 'main' }, 'kubectl'],
  [{ type: 'process/timerFired', pod: 'operator' }, 'operator'],
  [{ machine: 'node-1' }, 'kubelet'],
  [{ client: 'system:node:a' }, 'kubelet'],
  [{ from: 'node-1' }, 'kubelet'],
  [{ type: 'machine/reclaimed', machine: 'node-1' }, 'node-termination-handler'],
  [{ type: 'machine/reclaimDue', machine: 'node-1' }, 'node-termination-handler'],
  [{ client: 'job' }, 'job'],
  [{ type: 'faults/healed' }, 'kube-apiserver'],
])('a write after %j is attributed to %s', (fact, actor) => {
  const before = { ...worldWith(pod('db'), pod('operator')), now: 3000, machines: sortedFrom([['node-1', {}]]) }
  const after = withObjects(before, object('Secret', 'a'), object('Lease', 'a'))
  expect(recorded('onFact', before, after, { type: 'http/arrived', ...fact })).toEqual([
    `2000 ${actor}: Secret a is created`,
  ])
})

const WEB = ['Deployment app', 'ReplicaSet set', 'Pod web', 'Node node-1']
const SELECTS_WEB = { spec: { selector: { app: 'web' } } }

test.each([
  ['a Deployment', object('Deployment', 'app'), WEB],
  ['a Service', object('Service', 'front', SELECTS_WEB), WEB],
  ['a Service elsewhere', object('Service', 'shop/front', SELECTS_WEB), []],
  ['a Service without a selector', object('Service', 'front', { spec: {} }), []],
  ['another kind with a selector', object('Widget', 'front', SELECTS_WEB), []],
])('the timeline for %s has the steps and the related objects', (_, involved, titles) => {
  const objects = [
    object('Deployment', 'app'),
    object('ReplicaSet', 'set', {}, ownedBy('Deployment', 'app')),
    pod('web', { nodeName: 'node-1' }, {}, ownedBy('ReplicaSet', 'set')),
    pod('db', { nodeName: 'node-2' }),
    object('Node', 'node-1'),
    object('Node', 'node-2'),
    object('Secret', 'node-1', {}, { uid: 'secret', labels: { app: 'web' } }),
  ]
  const entries = [{ message: 'step' }, ...objects.map((one) => ({ message: shortTitle(one), object: one }))]
  expect(causalEntries(entries, [involved], worldWith()).map(({ message }) => message)).toEqual(['step', ...titles])
})

test('the last eight distinct changes are shown, even of an object that owns itself', () => {
  const web = pod('web', {}, {}, ownedBy('Pod', 'web'))
  const entries = [...'abcdefghii'].map((message, at) => ({ at, message, object: web }))
  expect(causalEntries(entries, [web], worldWith()).map(({ at }) => at)).toEqual([1, 2, 3, 4, 5, 6, 7, 8])
})

test('only the violation is marked', () => {
  const entry = { at: 0, actor: 'step', message: 'date' }
  expect(timelineLines([entry, { ...entry, isViolation: true }]).map((line) => line[0])).toEqual([' ', '>'])
})
