import { afterAll, expect, onTestFinished, test, vi } from 'vitest'
import { memoryStorage } from '../../../tests/helpers/memory-storage.ts'
import { closeStage, openStage } from './connection.ts'
import { saveOpenFile, startAutosave, trackOpenFile } from './open-file.ts'

const page = new EventTarget()
let confirmSave: () => void

class FakeWorker extends EventTarget {
  terminate = vi.fn()
  postMessage({ type }: { type: string }): void {
    if (type === 'keepState') return
    const frame = () => ({ shared: { preset: 'empty', seed: 1, actions: [] }, second: {} })
    confirmSave = () => this.dispatchEvent(new MessageEvent('message', { data: { type: 'frame', frame: frame() } }))
    confirmSave()
  }
}

afterAll(() => void vi.unstubAllGlobals())

function editFile(canSave: boolean) {
  for (const area of ['localStorage', 'sessionStorage']) vi.stubGlobal(area, memoryStorage())
  for (const name of ['addEventListener', 'removeEventListener']) vi.stubGlobal(name, page[name].bind(page))
  vi.stubGlobal('Worker', FakeWorker)
  openStage({ name: 'test', origin: { preset: 'empty', seed: 1 } }, undefined)
  onTestFinished(closeStage)
  const save = vi.fn(() => true)
  const hasChanges = () => save.mock.calls.length === 0
  return { save, close: trackOpenFile({ path: 'a.yaml', hasChanges, save: canSave ? save : undefined }) }
}

const mayLeave = () => page.dispatchEvent(new Event('beforeunload', { cancelable: true }))

test('a click saves the edits, and the page may be left once they are stored', () => {
  const { save } = editFile(true)
  onTestFinished(startAutosave())
  page.dispatchEvent(new Event('pointerdown'))
  expect(save).toHaveBeenCalledOnce()
  expect(mayLeave()).toBe(false)
  confirmSave()
  expect(mayLeave()).toBe(true)
})

test('closing a file saves it', () => {
  const { save, close } = editFile(true)
  close()
  expect(save).toHaveBeenCalledOnce()
})

test('edits that only the user may save are reported', () => {
  editFile(false)
  expect(saveOpenFile()).toBe('a.yaml')
  expect(mayLeave()).toBe(false)
})
