import { expect, test } from 'vitest'
import { worldReadNow } from '../../../tests/diagnosis/dumps.ts'
import { ago, object } from '../../../tests/diagnosis/observed-objects.ts'
import { isObservedSidecar } from './observed-sidecars.ts'

const PORTS = { ports: [{ containerPort: 5432 }] }
const CALLS_LOCALHOST = { env: [{ name: 'DB_HOST', value: 'localhost' }] }
const STOCK_IMAGE = { image: 'other:1', command: undefined }

test.each([
  ['no sign', {}, {}, 20, 5000, false],
  ['a port that both have', PORTS, PORTS, 20, 5000, false],
  ['a port, before five minutes', PORTS, {}, 20, 299, false],
  ['a port, after five minutes', PORTS, {}, 20, 300, true],
  ['a port, before ten times the task', PORTS, {}, 100, 999, false],
  ['a port, after ten times the task', PORTS, {}, 100, 1000, true],
  ['the default command of another image', STOCK_IMAGE, {}, 20, 300, true],
  ['the default command of the same image', { command: undefined }, {}, 20, 300, false],
  ['two signs, before the time of the task', PORTS, CALLS_LOCALHOST, 100, 99, false],
  ['two signs, after the time of the task', PORTS, CALLS_LOCALHOST, 100, 100, true],
])('a container with %s', (_, ofRunning, ofTask, secondsOfTask, secondsAlone, expected) => {
  const running = { name: 'other', image: 'tools:1', command: ['work'], ...ofRunning }
  const task = { name: 'task', image: 'tools:1', command: ['work'], ...ofTask }
  const pod = object('v1', 'Pod', 'job', 9000, { spec: { containers: [task, running] } })
  const terminated = { startedAt: ago(secondsAlone + secondsOfTask), finishedAt: ago(secondsAlone) }
  const finished = { container: task, status: { state: { terminated } } }
  expect(isObservedSidecar({ world: worldReadNow([pod]), pod, container: running }, finished)).toBe(expected)
})
