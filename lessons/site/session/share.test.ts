import { afterEach, expect, test, vi } from 'vitest'
import { copyLink, fileList, LONG_LINK_LENGTH, MAX_LINK_LENGTH } from './share.ts'

afterEach(() => void vi.unstubAllGlobals())

const STRINGS = {
  copied: 'Copied.',
  linkHere: 'In the address bar.',
  linkCommands: 'Commands.',
  linkFiles: 'Files: {files}.',
  linkLong: 'Long: {size}.',
  linkTooLarge: 'Too large: {size}.',
}

async function share(facts, { page = 'https://example.com/', clipboard = { writeText: vi.fn(async () => {}) } } = {}) {
  let address: string | undefined
  vi.stubGlobal('location', { href: page })
  vi.stubGlobal('history', { replaceState: (_state, _title, url) => (address = url) })
  vi.stubGlobal('navigator', { clipboard })
  const message = await copyLink({ actions: facts.map((fact) => ({ fact })) }, STRINGS)
  return { message, address, clipboard }
}

const saved = (name) => ({ type: 'file/saved', path: `/home/learner/${name}`, text: '' })

test('a link goes to the clipboard and the address bar', async () => {
  const { message, address, clipboard } = await share([{ type: 'line/entered', line: 'ls' }])
  expect(address).toMatch(/^https:\/\/example\.com\/#s=[\w-]+$/)
  expect([message, clipboard.writeText.mock.calls]).toEqual(['Copied. Commands.', [[address]]])
})

test('without access to the clipboard, the message points to the address bar', async () => {
  for (const clipboard of [null, { writeText: () => Promise.reject(new Error('Denied.')) }])
    expect((await share([], { clipboard })).message).toBe('In the address bar. Commands.')
})

test('the message names each saved, imported or fetched file once', async () => {
  const { message } = await share([
    saved('$&.yaml'),
    saved('$&.yaml'),
    { type: 'files/imported', files: [{ path: 'shop/b.yaml' }] },
    { type: 'url/fetched', url: 'https://example.com/c', response: { code: 200, body: '' } },
    { type: 'url/fetched', url: 'https://example.com/denied', response: { error: 'no-such-host' } },
  ])
  expect(message).toBe('Copied. Files: $&.yaml, shop/b.yaml, https://example.com/c.')
})

test('a long link gets a warning, and one that a browser would refuse is not made', async () => {
  const { address } = await share([], { page: '' })
  const withLength = (length) => share([], { page: 'x'.repeat(length - address.length) })
  expect((await withLength(LONG_LINK_LENGTH)).message).toBe('Copied. Commands.')
  expect((await withLength(LONG_LINK_LENGTH + 1)).message).toBe('Copied. Commands. Long: 31.')
  expect((await withLength(MAX_LINK_LENGTH)).address.length).toBe(MAX_LINK_LENGTH)
  expect(await withLength(MAX_LINK_LENGTH + 1)).toMatchObject({ message: 'Too large: 1001.', address: undefined })
})

test('a list has at most six names, and begins with the files that may hold passwords', () => {
  expect(fileList([...'abcdef'])).toBe('a, b, c, d, e, f')
  expect(fileList([...'abcdef', '.env', 'Secret.yaml'])).toBe('.env, Secret.yaml, a, b, c, d, … (+2)')
})
