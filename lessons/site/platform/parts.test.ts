import { expect, test, vi } from 'vitest'
import { missing } from '#engine/std/part.ts'
import { isFailedDownload } from './failures.ts'
import { withParts } from './parts.ts'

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
  warn.mockRestore()
})

test('any other error is passed on without a download', async () => {
  const { load } = part()
  const onError = vi.fn()
  await expect(withParts(() => JSON.parse(''), load, onError)).rejects.toThrow(SyntaxError)
  expect(onError).toHaveBeenCalledWith(expect.any(SyntaxError))
  expect(load).not.toHaveBeenCalled()
})
