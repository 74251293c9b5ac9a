/** Saved terminal sessions with several tabs, share links, and full or blocked storage. */
import { afterAll, beforeEach, expect, test, vi } from 'vitest'
import type { ReplayRecording } from '#engine/cluster/history.ts'
import { memoryStorage } from '../../../tests/helpers/memory-storage.ts'
import { type StorageProblem, watchStorageProblem } from '../platform/storage.ts'
import { deleteOtherSessions, openSlot } from './saved-session.ts'

const session = (...lines: string[]): ReplayRecording => ({
  version: 18,
  preset: 'one-node',
  seed: 1,
  until: 100,
  actions: lines.map((line, at) => ({ at, factCount: at, fact: { type: 'line/entered', terminal: 'main', line } })),
})

const saved = (page = 'page'): unknown => JSON.parse(localStorage.getItem(`kubefold.session.${page}`) ?? 'null')

let problem: StorageProblem | undefined
watchStorageProblem((reported) => {
  problem = reported
})

beforeEach(() => {
  vi.stubGlobal('localStorage', memoryStorage())
  vi.stubGlobal('sessionStorage', memoryStorage())
  openSlot('page').overwrite(undefined)
})

afterAll(() => void vi.unstubAllGlobals())

test('a tab that is out of date keeps its own work, and does not replace that of another tab', () => {
  const first = openSlot('page')
  const second = openSlot('page')
  first.save(session('a'))
  second.save(session('b'))
  expect([first.hasConflict(), second.hasConflict(), saved()]).toEqual([false, true, session('a')])
  const reloaded = openSlot('page')
  expect([JSON.parse(reloaded.text!), reloaded.hasConflict()]).toEqual([session('b'), true])
  reloaded.overwrite(session('b'))
  expect([first.hasConflict(), reloaded.hasConflict(), saved()]).toEqual([true, false, session('b')])
})

test('time that passes in another tab is not a conflict', () => {
  const first = openSlot('page')
  first.save(session('a'))
  openSlot('page').save({ ...session('a'), until: 9000 })
  expect(first.hasConflict()).toBe(false)
})

test('an idle tab neither overwrites newer work nor restores a deleted session', () => {
  const active = openSlot('page')
  active.save(session('a'))
  const idle = openSlot('page')
  active.save(session('a', 'b'))
  idle.save(session('a'))
  expect(JSON.parse(openSlot('page').text!)).toEqual(session('a', 'b'))
  active.save(undefined)
  idle.save(session('a'))
  expect(saved()).toBe(null)
})

test('a share link does not replace saved work', () => {
  openSlot('page').save(session('mine'))
  const linked = openSlot('page', JSON.stringify(session('theirs')))
  linked.save(session('theirs'))
  expect([linked.hasConflict(), saved()]).toEqual([true, session('mine')])
})

test('full storage is reported, loses nothing, and can be freed without deleting exams', () => {
  const others = { 'kubefold.session.other': 'x'.repeat(900), 'kubefold.session.exams/cka/one': '1' }
  vi.stubGlobal('localStorage', memoryStorage(others, 1000))
  openSlot('page').save(session('a'))
  expect([problem, saved(), JSON.parse(openSlot('page').text!)]).toEqual(['full', null, session('a')])
  deleteOtherSessions('page')
  expect([problem, saved(), saved('other'), saved('exams/cka/one')]).toEqual([undefined, session('a'), null, 1])
})

test('blocked storage is reported, and the session stays in memory', () => {
  vi.stubGlobal('localStorage', undefined)
  vi.stubGlobal('sessionStorage', undefined)
  openSlot('page').save(session('a'))
  expect([problem, JSON.parse(openSlot('page').text!)]).toEqual(['blocked', session('a')])
})
