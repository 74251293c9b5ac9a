import { unzipSync } from 'fflate'
import { expect, test, vi } from 'vitest'
import { downloadFolder } from './download.ts'

test('no file of the archive leaves its folder', async () => {
  const createUrl = vi.spyOn(URL, 'createObjectURL')
  vi.stubGlobal('document', { createElement: () => ({ click: () => {} }) })
  downloadFolder('check', { '../../a': '', 'b..c/d': '' })
  const [blob] = createUrl.mock.calls[0]
  createUrl.mockRestore()
  vi.unstubAllGlobals()
  const archive = unzipSync(new Uint8Array(await blob.arrayBuffer()))
  expect(Object.keys(archive)).toEqual(['check/_/_/a', 'check/b..c/d'])
})
