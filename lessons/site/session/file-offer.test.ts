import { afterEach, expect, test, vi } from 'vitest'
import { importCopies } from '../../../tests/helpers/module-copies.ts'

afterEach(() => void vi.unstubAllGlobals())

/** Each command has its position on a screen of 1,000 pixels, and its unsaved files. */
async function lessonWith(...commands) {
  vi.stubGlobal('innerHeight', 1000)
  const page = await importCopies(import.meta.url, ['./file-offer.ts', './state.ts'])
  for (const [command, top, ...files] of commands)
    page.registerLessonCommand({ command, line: { getBoundingClientRect: () => ({ top }) }, unsavedFiles: () => files })
  return (text) => {
    page.offerFilesFor(text)
    return page.getState().fileOffer
  }
}

const a = { name: 'a' }
const b = { name: 'b' }

test('pasted commands are offered each of their files once, and the next command ends the offer', async () => {
  const offerFor = await lessonWith(['cat a', 0, a], ['cat a b', 0, a, b], ['ls', 0])
  expect(offerFor('$ cat a\n$ cat a b')).toEqual({ command: '$ cat a\n$ cat a b', files: [a, b] })
  expect([offerFor('ls'), offerFor('pwd')]).toEqual([undefined, undefined])
})

test('of a repeated command, the one nearest to the middle of the screen supplies the file', async () => {
  const offerFor = await lessonWith(...[100, 600, 1900].map((top) => ['cat a', top, { name: 'a', text: `at ${top}` }]))
  expect(offerFor('cat a').files).toEqual([{ name: 'a', text: 'at 600' }])
})
