import { expect, test, vi } from 'vitest'
import { mountHook } from '../../../../tests/helpers/mount-hook.ts'
import { stubWindowEvents } from '../../../../tests/helpers/window-events.ts'
import { usePlayerInView } from './use-player-in-view.ts'

/** `scrollsOnResize` changes the size of the view, and returns how the player was scrolled to. */
function mountView(isSearching: boolean, reducesMotion = false) {
  const send = stubWindowEvents()
  const observers = new Set<() => void>()
  vi.stubGlobal('matchMedia', () => ({ matches: reducesMotion }))
  vi.stubGlobal('ResizeObserver', function observerOf(callback: () => void) {
    return { observe: () => observers.add(callback), disconnect: () => observers.delete(callback) }
  })
  const scrolls: string[] = []
  const player = { scrollIntoView: ({ behavior }) => scrolls.push(behavior) }
  const view = { querySelector: (selector) => (selector === '.player' ? player : null) }
  const hook = mountHook(usePlayerInView, isSearching)
  hook.result(view)
  const scrollsOnResize = () => {
    for (const notify of observers) notify()
    return scrolls.splice(0)
  }
  return { hook, view, send, scrollsOnResize }
}

test('the page follows the player of a search, also after the search has ended', () => {
  const { hook, scrollsOnResize } = mountView(true)
  expect(scrollsOnResize()).toEqual(['smooth'])
  hook.renderWith(false)
  expect(scrollsOnResize()).toEqual(['smooth'])
})

test('with reduced motion, the page jumps to the player', () => {
  expect(mountView(true, true).scrollsOnResize()).toEqual(['instant'])
})

test('a restored search does not move the page', () => {
  expect(mountView(false).scrollsOnResize()).toEqual([])
})

test.each(['wheel', 'pointerdown', 'keydown'])('after a %s event, the page stays until the next search', (type) => {
  const { hook, send, scrollsOnResize } = mountView(true)
  send(type)
  hook.renderWith(false)
  expect(scrollsOnResize()).toEqual([])
  hook.renderWith(true)
  expect(scrollsOnResize()).toEqual(['smooth'])
})

test('while there is no view, neither its size nor the reader is watched', () => {
  const { hook, view, send, scrollsOnResize } = mountView(true)
  hook.result(null)
  expect(scrollsOnResize()).toEqual([])
  send('keydown')
  hook.result(view)
  expect(scrollsOnResize()).toEqual(['smooth'])
})
