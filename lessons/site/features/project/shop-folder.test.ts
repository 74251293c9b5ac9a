import { afterAll, beforeEach, expect, test, vi } from 'vitest'
import { PROJECT_PRESET } from '#exercises/scene-names.ts'
import { messagesDelivered, stubWorkers } from '../../../../tests/helpers/fake-worker.ts'
import { memoryStorage } from '../../../../tests/helpers/memory-storage.ts'
import { closeWorkspaceSession, openWorkspaceSession, startOver } from '../../session/workspace-session.ts'
import { folderKeeper } from './shop-folder.ts'
import { storedStage } from './stored-files.ts'

const SESSION = { preset: PROJECT_PRESET, seed: 1, actions: [{ at: 0, fact: { type: 'file/saved' } }] }

/** Answers a command with a session of one action. Like the real worker, it does not answer `keepState`. */
const answering = (worker) => ({
  command: ({ type }) => type === 'keepState' || worker.tell('frame', { shared: SESSION, second: {} }),
})

beforeEach(() => {
  for (const area of ['localStorage', 'sessionStorage']) vi.stubGlobal(area, memoryStorage())
  for (const name of ['addEventListener', 'removeEventListener']) vi.stubGlobal(name, vi.fn())
  vi.stubGlobal('location', { hash: '' })
  stubWorkers(answering)
  return closeWorkspaceSession
})
afterAll(() => void vi.unstubAllGlobals())

const web = (text: string) => ({ 'web.yaml': text })

async function openProject(linked?: string) {
  openWorkspaceSession({ name: 'project/compose', origin: { preset: PROJECT_PRESET, seed: 1 } }, linked)
  await messagesDelivered()
  const keep = folderKeeper('compose', web('reference'))
  keep(web('reference'))
  return keep
}

test('edits are still stored after the learner has shared their session', async () => {
  const keep = await openProject()
  location.hash = '#s=mine'
  keep(web('edited'))
  expect(storedStage('compose')).toEqual({ files: web('edited'), backups: [] })
})

test('edits in the session of a share link outlast Start over, as a backup', async () => {
  const keep = await openProject(JSON.stringify(SESSION))
  keep(web('edited'))
  startOver()
  await messagesDelivered()
  keep(undefined)
  expect(storedStage('compose')).toEqual({ backups: [web('edited')] })
})
