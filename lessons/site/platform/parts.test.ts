import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { lazyPart, missing, registerPart } from '#engine/std/part.ts'
import { importFresh } from '../../../tests/helpers/import-fresh.ts'
import { isFailedDownload } from './failures.ts'
import { importPart, serve } from './worker-server.ts'

let withParts: typeof import('./parts.ts').withParts

// A test that fails can leave work in the queue.
beforeEach(async () => {
  withParts = (await importFresh('./parts.ts', import.meta.url)).withParts
})

function part() {
  const download = Promise.withResolvers()
  let isLoaded = false
  const load = vi.fn(() => download.promise.then(() => (isLoaded = true)))
  return { download, load, use: (result) => (isLoaded ? result : missing('map')) }
}

test('work that lacks a part is repeated once it has loaded, before any later work', async () => {
  const { download, load, use } = part()
  const order = []
  const results = [withParts(() => order.push(use('first')), load), withParts(() => order.push('second'), load)]
  expect(order).toEqual([])
  download.resolve()
  expect(await Promise.all(results)).toEqual([1, 2])
  expect(order).toEqual(['first', 'second'])
  expect(load.mock.calls).toEqual([['map']])
})

test('a failed download fails only its work, which is told before later work runs', async () => {
  const warn = vi.spyOn(console, 'warn').mockReturnValue()
  onTestFinished(() => warn.mockRestore())
  const { download, load, use } = part()
  const order = []
  const first = withParts(
    () => use('first'),
    load,
    () => order.push('failed'),
  )
  const second = withParts(() => order.push('second'), load)
  download.reject(new TypeError('Failed to fetch'))
  await expect(first).rejects.toSatisfy(isFailedDownload)
  await second
  expect(order).toEqual(['failed', 'second'])
  expect(load).toHaveBeenCalledOnce()
  expect(warn).toHaveBeenCalledWith(expect.any(TypeError))
})

test('any other error is passed on without a download', async () => {
  const { load } = part()
  const onError = vi.fn()
  await expect(withParts(() => JSON.parse(''), load, onError)).rejects.toThrow(SyntaxError)
  expect(onError).toHaveBeenCalledWith(expect.any(SyntaxError))
  expect(load).not.toHaveBeenCalled()
})

/** The engine cannot forget a part, so each use needs a name that nothing else has. */
function servedPart(codeOf) {
  const name = `test-${crypto.randomUUID()}`
  const original = importPart
  vi.stubGlobal('addEventListener', vi.fn())
  serve(Promise.resolve({}), async (part) => codeOf(part))
  onTestFinished(() => {
    serve(Promise.resolve({}), original)
    vi.unstubAllGlobals()
  })
  return lazyPart(name)
}

test('by default, the worker imports a missing part and registers its code', async () => {
  expect(await withParts(servedPart(() => ({ answer: 42 })))).toEqual({ answer: 42 })
})

test('a part that has registered itself keeps its code', async () => {
  expect(await withParts(servedPart((name) => registerPart(name, { answer: 42 })))).toEqual({ answer: 42 })
})
