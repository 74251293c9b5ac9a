import { expect, onTestFinished, test, vi } from 'vitest'
import { withFreshStorage } from '../../../tests/helpers/fresh-storage.ts'
import { memoryStorage } from '../../../tests/helpers/memory-storage.ts'
import {
  load,
  loadText,
  migrateTabStorage,
  namesIn,
  readArea,
  retryUnsaved,
  store,
  storedNames,
  watchOtherTabs,
  watchStorageProblem,
} from './storage.ts'

withFreshStorage()

const inBothAreas = (name: string): unknown[] => [readArea('localStorage', name), readArea('sessionStorage', name)]

function reportedProblems(): unknown[] {
  const problems: unknown[] = []
  onTestFinished(watchStorageProblem((problem) => problems.push(problem)))
  return problems
}

test('a value is JSON under a prefixed key in one area, until it is removed', () => {
  expect([store('localStorage', 'a', { b: 1 }), store('sessionStorage', 'tab', false)]).toEqual([true, true])
  expect([localStorage.getItem('kubefold.a'), sessionStorage.getItem('kubefold.tab')]).toEqual(['{"b":1}', 'false'])
  expect([localStorage.length, sessionStorage.length]).toEqual([1, 1])
  expect([load('localStorage', 'a'), load('sessionStorage', 'tab')]).toEqual([{ b: 1 }, false])
  store('localStorage', 'a', undefined)
  expect([localStorage.length, load('localStorage', 'a')]).toEqual([0, undefined])
})

test('text that is no JSON has no value, and stays', () => {
  localStorage.setItem('kubefold.a', '{')
  expect([load('localStorage', 'a'), loadText('localStorage', 'a')]).toEqual([undefined, '{'])
})

test('the names are those of both areas, without the keys of other programs', () => {
  vi.stubGlobal('localStorage', memoryStorage({ theme: '1', 'kubefold.a': '1', 'kubefold.b': '1' }))
  vi.stubGlobal('sessionStorage', memoryStorage({ 'kubefold.b': '1', 'kubefold.c': '1' }))
  expect([namesIn('localStorage'), storedNames()]).toEqual([
    ['a', 'b'],
    ['a', 'b', 'c'],
  ])
})

test('the copy of the tab takes precedence, until the shared value is written', () => {
  store('localStorage', 'a', 1)
  store('sessionStorage', 'a', 2)
  expect(load('localStorage', 'a')).toBe(2)
  store('localStorage', 'a', 3)
  expect(inBothAreas('a')).toEqual(['3', undefined])
})

test('a value that does not fit stays in the tab, and is reported until a retry stores it', () => {
  vi.stubGlobal('localStorage', memoryStorage({ 'kubefold.large': '123456' }, 8))
  const problems = reportedProblems()
  expect(store('localStorage', 'a', 1234)).toBe(false)
  expect(inBothAreas('a')).toEqual([undefined, '1234'])
  store('localStorage', 'large', undefined)
  retryUnsaved()
  expect(inBothAreas('a')).toEqual(['1234', undefined])
  expect(problems).toEqual([undefined, 'full', 'full', undefined])
})

test('blocked storage keeps values in memory, and a removal is not a problem', () => {
  for (const area of ['localStorage', 'sessionStorage']) vi.stubGlobal(area, undefined)
  const problems = reportedProblems()
  store('sessionStorage', 'tab', 1)
  store('localStorage', 'a', 2)
  expect([load('sessionStorage', 'tab'), load('localStorage', 'a'), storedNames()]).toEqual([1, 2, ['a', 'tab']])
  store('localStorage', 'a', undefined)
  expect([storedNames(), problems]).toEqual([['tab'], [undefined, undefined, 'blocked', undefined]])
})

test('an unsubscribed listener is not notified of a problem', () => {
  const listener = vi.fn()
  watchStorageProblem(listener)()
  store('localStorage', 'a', 1)
  expect(listener).toHaveBeenCalledTimes(1)
})

test('sessions and exams of version 0.1.0 leave the tab, but replace nothing', () => {
  store('localStorage', 'session.taken', 1)
  const names = ['session.a', 'exam.cka', 'session.taken', 'steps.session.a']
  for (const name of names) store('sessionStorage', name, 2)
  migrateTabStorage()
  expect(names.map(inBothAreas)).toEqual([
    ['2', undefined],
    ['2', undefined],
    ['1', '2'],
    [undefined, '2'],
  ])
})

test('another tab is heard only for the watched name, and only while it is watched', () => {
  const events = new EventTarget()
  vi.stubGlobal('addEventListener', events.addEventListener.bind(events))
  vi.stubGlobal('removeEventListener', events.removeEventListener.bind(events))
  const change = (key: string): boolean => events.dispatchEvent(Object.assign(new Event('storage'), { key }))
  const listener = vi.fn()
  const stop = watchOtherTabs('a', listener)
  for (const key of ['kubefold.a', 'kubefold.ab', 'a']) change(key)
  stop()
  change('kubefold.a')
  expect(listener).toHaveBeenCalledTimes(1)
})
