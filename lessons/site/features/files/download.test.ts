import { unzipSync } from 'fflate'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { downloadFolder, downloadWithPackage } from './download.ts'

beforeEach(() => {
  vi.spyOn(URL, 'createObjectURL')
  vi.stubGlobal('document', { createElement: () => ({ click: () => {} }) })
})

afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
})

async function downloadedFiles() {
  const [blob] = vi.mocked(URL.createObjectURL).mock.lastCall
  return unzipSync(new Uint8Array(await blob.arrayBuffer()))
}

const WORKFLOW = { 'app/.github/workflows/check.yml': '- run: npm install --global ./kubefold-*.tgz' }

test('no file of the archive leaves its folder', async () => {
  downloadFolder('check', { '../../a': '', 'b..c/d': '' })
  expect(Object.keys(await downloadedFiles())).toEqual(['check/_/_/a', 'check/b..c/d'])
})

test('a folder whose workflow installs the package gets it from the site', async () => {
  const tarball = Uint8Array.of(0x1f, 0x8b, 0xff)
  vi.stubGlobal('fetch', async (url) => new Response(url === '/k8s/kubefold-cli.tgz' ? tarball : ''))
  expect(await downloadWithPackage('home', WORKFLOW, '/k8s')).toBe(true)
  expect((await downloadedFiles())['home/app/kubefold-cli.tgz']).toEqual(tarball)
})

test('other folders do not fetch the package', async () => {
  vi.stubGlobal('fetch', vi.fn())
  const files = { '.github/workflows/test.yml': '- run: npm test', 'notes.yml': './kubefold-*.tgz' }
  expect(await downloadWithPackage('home', files, '/')).toBe(true)
  expect(fetch).not.toHaveBeenCalled()
})

test.each([
  ['is offline', () => Promise.reject(new TypeError('Failed to fetch'))],
  ['lacks the package', async () => new Response('', { status: 404 })],
  ['answers with a page', async () => new Response('<html>', { headers: { 'content-type': 'text/html' } })],
])('the learner still gets their own files if the site %s', async (_, answer) => {
  vi.stubGlobal('fetch', answer)
  expect(await downloadWithPackage('home', WORKFLOW, '/k8s')).toBe(false)
  expect(Object.keys(await downloadedFiles())).toEqual(['home/app/.github/workflows/check.yml'])
})
