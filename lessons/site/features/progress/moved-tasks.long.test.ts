import { readFileSync } from 'node:fs'
import { afterAll, beforeEach, expect, test, vi } from 'vitest'
import { parse } from 'yaml'
import { memoryStorage } from '../../../../tests/helpers/memory-storage.ts'
import { MOVED_TASKS } from './moved-tasks.ts'
import { loadProgress, progressIn, saveProgress } from './progress.ts'

beforeEach(() => void vi.stubGlobal('localStorage', memoryStorage({})))

afterAll(() => void vi.unstubAllGlobals())

test('progress follows the tasks that moved, and outlasts later work in their former exercise', () => {
  saveProgress('security/hardening', {
    done: true,
    met: ['who-deleted', 'encrypt-new', 'discreet', 'benchmark', 'apparmor'],
    hints: ['audit-policy/0', 'encrypt-new/0'],
    answers: { who: 'ci-deployer' },
  })
  saveProgress('security/supply-chain', { met: ['sbom', 'quarantine', 'sandbox', 'mtls'] })
  saveProgress('security/hardening', { met: ['encrypt-new'], hints: [] })
  expect(progressIn('security/hardening').done).toBe(true)
  expect(progressIn('security/audit-logging')).toMatchObject({
    done: false,
    met: ['who-deleted', 'audit-policy'],
    hints: ['audit-policy/0'],
    answers: { 'who-deleted': 'ci-deployer' },
  })
  expect(progressIn('security/node-hardening').met).toEqual(['benchmark'])
  expect(progressIn('security/encryption-in-transit').met).toEqual(['mtls'])
  expect(progressIn('security/runtime-security').met).toEqual(['detach', 'quarantine'])
  expect(progressIn('security/sandboxes').met).toEqual(['apparmor', 'sandbox'])
})

test('a task that stayed starts no other exercise', () => {
  saveProgress('security/supply-chain', { met: ['sbom'] })
  expect(Object.keys(loadProgress().exercises)).toEqual(['security/supply-chain'])
})

test.each(MOVED_TASKS)('$to has the tasks that it got from $from', ({ to, tasks }) => {
  const exercise = parse(readFileSync(`exercises/08-${to}/exercise.yaml`, 'utf8'))
  expect(Object.keys(exercise.tasks)).toEqual(expect.arrayContaining(Object.values(tasks)))
})
