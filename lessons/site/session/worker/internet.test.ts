import { afterEach, expect, test, vi } from 'vitest'
import { importCopies } from '../../../../tests/helpers/module-copies.ts'

afterEach(() => void vi.unstubAllGlobals())

/** The user gives these answers in turn. */
async function internetWith(...answers) {
  const { fetchIfAllowed, answerFetchRequest, forgetDenials } = await importCopies(import.meta.url, ['./internet.ts'])
  vi.stubGlobal(
    'fetch',
    vi.fn(async () => new Response('missing', { status: 404 })),
  )
  const asked = []
  const ask = (url) => answerFetchRequest(answers[asked.push(url) - 1])
  return { asked, forgetDenials, get: (url) => fetchIfAllowed(url, ask) }
}

const A = 'https://example.com/a'
const B = 'https://example.com/b'

test('consent for one request does not cover the next, and no request has credentials or a referrer', async () => {
  const { get, asked } = await internetWith('once', 'once')
  expect(await get(A)).toEqual({ code: 404, body: 'missing' })
  await get(A)
  expect(asked).toEqual([A, A])
  expect(fetch.mock.calls[0]).toMatchObject([A, { credentials: 'omit', referrerPolicy: 'no-referrer' }])
})

test('consent for a host covers its origin only, even after a denial', async () => {
  const { get, asked } = await internetWith('host', 'deny')
  for (const url of [A, 'http://example.com/a', B]) await get(url)
  expect(asked).toEqual([A, 'http://example.com/a'])
  expect(fetch.mock.calls.map(([url]) => url)).toEqual([A, B])
})

test('after a denial, the user is not asked again until the next command', async () => {
  const { get, asked, forgetDenials } = await internetWith('deny', 'once')
  const denied = { error: 'no-such-host', why: 'you did not allow the request' }
  expect([await get(A), await get(B), asked, fetch.mock.calls]).toEqual([denied, denied, [A], []])
  forgetDenials()
  expect(await get(B)).toMatchObject({ code: 404 })
})

test.each([
  ['https://k8s.io/examples/pod.yaml', 'kubernetes/website/main/content/en/examples/pod.yaml'],
  ['https://github.com/a/b/blob/main/pod.yaml', 'a/b/main/pod.yaml'],
])('for %s, the user is asked about the mirror that is really requested', async (url, path) => {
  const { get, asked } = await internetWith('once')
  await get(url)
  const mirror = `https://raw.githubusercontent.com/${path}`
  expect([asked, fetch.mock.calls[0][0]]).toEqual([[mirror], mirror])
})

test('an invalid URL fails without a question, as a blocked request does after it', async () => {
  const { get, asked } = await internetWith('once')
  fetch.mockRejectedValue(new TypeError('Failed to fetch'))
  const failed = { error: 'no-such-host', why: expect.stringContaining('the browser blocked the request') }
  expect([await get('https://['), await get(A), asked]).toEqual([failed, failed, [A]])
})
