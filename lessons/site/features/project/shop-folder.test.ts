import { afterAll, beforeEach, expect, test, vi } from 'vitest'
import { PROJECT_PRESET } from '#exercises/scene-names.ts'
import { memoryStorage } from '../../../../tests/helpers/memory-storage.ts'
import { closeStage, openStage, startOver } from '../../session/connection.ts'
import { folderKeeper } from './shop-folder.ts'
import { storedStage } from './stored-files.ts'

const SESSION = { preset: PROJECT_PRESET, seed: 1, actions: [{ at: 0, fact: { type: 'file/saved' } }] }

/** Answers a command with a session of one action. Like the real worker, it does not answer `keepState`. */
class FakeWorker extends EventTarget {
  terminate = vi.fn()
  postMessage({ type }: { type: string }): void {
    if (type === 'keepState') return
    this.dispatchEvent(new MessageEvent('message', { data: { type: 'frame', frame: { shared: SESSION, second: {} } } }))
  }
}

beforeEach(() => {
  for (const area of ['localStorage', 'sessionStorage']) vi.stubGlobal(area, memoryStorage())
  for (const name of ['addEventListener', 'removeEventListener']) vi.stubGlobal(name, vi.fn())
  vi.stubGlobal('location', { hash: '' })
  vi.stubGlobal('Worker', FakeWorker)
  return closeStage
})
afterAll(() => void vi.unstubAllGlobals())

const web = (text: string) => ({ 'web.yaml': text })

function openProject(linked?: string) {
  openStage({ name: 'project/compose', origin: { preset: PROJECT_PRESET, seed: 1 } }, linked)
  const keep = folderKeeper('compose', web('reference'))
  keep(web('reference'))
  return keep
}

test('edits are still stored after the learner has shared their session', () => {
  const keep = openProject()
  location.hash = '#s=mine'
  keep(web('edited'))
  expect(storedStage('compose')).toEqual({ files: web('edited'), backups: [] })
})

test('edits in the session of a share link outlast Start over, as a backup', () => {
  const keep = openProject(JSON.stringify(SESSION))
  keep(web('edited'))
  startOver()
  keep(undefined)
  expect(storedStage('compose')).toEqual({ backups: [web('edited')] })
})
