import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { type FakeWorker, stubWorkers } from '../../../tests/helpers/fake-worker.ts'
import { stubClock } from '../../../tests/helpers/manual-clock.ts'
import { memoryStorage } from '../../../tests/helpers/memory-storage.ts'
import { saveOpenFile, startAutosave, trackOpenFile } from './open-file.ts'
import { closeWorkspaceSession, openWorkspaceSession } from './workspace-session.ts'

const page = new EventTarget()
let workers: readonly FakeWorker[]
const confirmSave = () => workers[0].tell('frame', { shared: { preset: 'empty', seed: 1, actions: [] }, second: {} })

beforeEach(() => onTestFinished(() => void vi.unstubAllGlobals()))

async function editFile(canSave: boolean) {
  for (const area of ['localStorage', 'sessionStorage']) vi.stubGlobal(area, memoryStorage())
  for (const name of ['addEventListener', 'removeEventListener']) vi.stubGlobal(name, page[name].bind(page))
  workers = stubWorkers(() => ({ command: vi.fn() }))
  openWorkspaceSession({ name: 'test', origin: { preset: 'empty', seed: 1 } }, undefined)
  onTestFinished(closeWorkspaceSession)
  await confirmSave()
  const save = vi.fn(() => true)
  const hasChanges = () => save.mock.calls.length === 0
  return { save, close: trackOpenFile({ path: 'a.yaml', hasChanges, save: canSave ? save : undefined }) }
}

const mayLeave = () => page.dispatchEvent(new Event('beforeunload', { cancelable: true }))

test('a click saves the edits, and the page may be left once they are stored', async () => {
  const { save } = await editFile(true)
  onTestFinished(startAutosave())
  page.dispatchEvent(new Event('pointerdown'))
  expect(save).toHaveBeenCalledOnce()
  expect(mayLeave()).toBe(false)
  await confirmSave()
  expect(mayLeave()).toBe(true)
})

test('closing a file saves it', async () => {
  const { save, close } = await editFile(true)
  close()
  expect(save).toHaveBeenCalledOnce()
})

test('edits that only the user may save are reported', async () => {
  await editFile(false)
  expect(saveOpenFile()).toBe('a.yaml')
  expect(mayLeave()).toBe(false)
})

test.each([
  ['no terminal', 500, { second: {} }],
  ['the main terminal', 5000, { busy: true, second: {} }],
  ['the second terminal', 5000, { second: { busy: true } }],
])('if %s is busy, edits are saved %i ms after the last key', async (_, pause, frame) => {
  const { save } = await editFile(true)
  await workers[0].tell('frame', frame)
  const clock = stubClock()
  onTestFinished(startAutosave())
  page.dispatchEvent(new Event('keyup'))
  await clock.advance(100)
  page.dispatchEvent(new Event('keyup'))
  expect(clock.pending()).toEqual([pause])
  await clock.next()
  expect(save).toHaveBeenCalledOnce()
})

test('nothing is saved once autosave has stopped', async () => {
  const { save } = await editFile(true)
  const clock = stubClock()
  const stop = startAutosave()
  page.dispatchEvent(new Event('keyup'))
  stop()
  page.dispatchEvent(new Event('pointerdown'))
  await clock.advance(5000)
  expect(save).not.toHaveBeenCalled()
})
