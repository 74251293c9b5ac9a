import { expect, test } from 'vitest'
import { linkFor, sessionInUrl } from './share-link.ts'

const nested = (depth) => JSON.parse('['.repeat(depth) + ']'.repeat(depth))
const throughLink = async (value) => sessionInUrl(await linkFor(value, 'https://example.test/#old'))

test.each([
  ['nesting at the limit', nested(500)],
  ['many lists and objects side by side', Array.from({ length: 600 }, () => [{}])],
  ['brackets and escaped quotes in a string', [`"${'[{'.repeat(600)}`]],
  ['more than one piece', Array.from({ length: 5000 }, (_, index) => (index * 7919) % 100_003)],
])('a link keeps %s', async (_title, value) => {
  expect(await throughLink(value)).toBe(JSON.stringify(value))
})

test('a link that is nested too deeply is refused', async () => {
  expect(await throughLink({ text: '\\', list: nested(500) })).toEqual({ limit: 'depth', max: 500 })
})

test('a URL without a link has no session, and a truncated one has an empty text', async () => {
  expect(await sessionInUrl('https://example.test/#top')).toBeUndefined()
  expect(await sessionInUrl((await linkFor(nested(9), 'page')).slice(0, -4))).toBe('')
})
