import { signal } from '@preact/signals-core'
import { expect, test, vi } from 'vitest'
import { mountHook, rendered } from '../../../tests/helpers/mount-hook.ts'
import { stubWindowEvents } from '../../../tests/helpers/window-events.ts'
import { useLazyModule } from './use-lazy-module.ts'
import { useMediaQuery } from './use-media-query.ts'
import { useSignal } from './use-signal.ts'

test('a component follows the signal that it was given last, even if its value is a function', async () => {
  const first = signal<unknown>(1)
  const second = signal<unknown>(2)
  const hook = mountHook(useSignal, first)
  expect(hook.result).toBe(1)
  await rendered(() => (first.value = Math.max))
  expect(hook.result).toBe(Math.max)
  hook.renderWith(second)
  await rendered(() => (first.value = 3))
  expect(hook.result).toBe(2)
})

test('a component follows the media query that it was given last', async () => {
  const media = {
    wide: Object.assign(new EventTarget(), { matches: true }),
    dark: Object.assign(new EventTarget(), { matches: false }),
  }
  const change = (query, matches) =>
    rendered(() => Object.assign(media[query], { matches }).dispatchEvent(new Event('change')))
  vi.stubGlobal('matchMedia', (query) => media[query])
  const hook = mountHook(useMediaQuery, 'wide')
  expect(hook.result).toBe(true)
  await change('wide', false)
  expect(hook.result).toBe(false)
  hook.renderWith('dark')
  await change('wide', true)
  expect(hook.result).toBe(false)
})

test('a module that failed to load is loaded again when the network returns, and then no more', async () => {
  const send = stubWindowEvents()
  const load = vi.fn().mockRejectedValueOnce(new TypeError('Failed to fetch')).mockResolvedValue({ name: 'map' })
  const hook = mountHook(useLazyModule, load)
  expect(hook.result).toBeUndefined()
  await rendered()
  expect(hook.result).toBe('failed')
  await rendered(() => send('online'))
  expect(hook.result).toEqual({ name: 'map' })
  await rendered(() => send('online'))
  expect(load).toHaveBeenCalledTimes(2)
})

test('a component that is gone does not load its module again', async () => {
  const send = stubWindowEvents()
  const load = vi.fn().mockRejectedValue(new TypeError('Failed to fetch'))
  const { unmount } = mountHook(useLazyModule, load)
  await rendered()
  unmount()
  send('online')
  expect(load).toHaveBeenCalledOnce()
})
