import { expect, test } from 'vitest'
import { hashWorld } from '#engine/cluster/hash.ts'
import { presetWorld } from '#engine/cluster/presets/presets.ts'
import '#engine/parts/index.ts'
import { advance, beginSession, enter, press, redo, type Session } from './session.ts'
import { undoLastChange } from './undo-change.ts'

const CREATE = 'kubectl run web --image=nginx'
const DELETE = 'kubectl delete pods -l env!=prod --wait=false'

const after = (...lines: readonly string[]): Session =>
  lines.reduce(
    (session, line) => advance(enter(session, [line]), session.history.world.now + 5000, () => false),
    beginSession('one-node', 1, presetWorld('one-node', 1)!),
  )

const hashOf = ({ history }: Session): unknown => hashWorld(history.world)

test('Undo passes over the commands that only looked, and one Redo brings all of them back', () => {
  const session = press(after(CREATE, DELETE, 'why', 'kubectl get pods | grep web', 'kubectl get pods -w'), 'interrupt')
  const undone = undoLastChange(session)
  expect(hashOf(undone)).toBe(hashOf(after(CREATE)))
  expect(redo(undone).history).toBe(session.history)
})

test.each([DELETE, 'kubectl get pods > pods.txt', 'answer task yes', 'echo $(touch a)', 'env A=1 touch a'])(
  'Undo takes back only `%s`',
  (line) => expect(hashOf(undoLastChange(after(CREATE, line)))).toBe(hashOf(after(CREATE))),
)

test('without a change, Undo takes back the last command', () => {
  expect(hashOf(undoLastChange(after('ls', 'pwd')))).toBe(hashOf(after('ls')))
})
