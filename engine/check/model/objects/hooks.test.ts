import { expect, test } from 'vitest'
import { isDeletedAfterInstall, withHookName } from './hooks.ts'

test.each([
  [{ 'helm.sh/hook': 'test' }, false],
  [{ 'helm.sh/hook-delete-policy': 'hook-succeeded' }, false],
  [{ 'argocd.argoproj.io/hook': 'Sync', 'argocd.argoproj.io/hook-delete-policy': 'HookSucceeded' }, true],
])('only a hook is deleted by its delete policy (case %#)', (annotations, expected) => {
  expect(isDeletedAfterInstall({ metadata: { annotations } })).toEqual(expected)
})

test.each([
  [{}, undefined],
  [{ generateName: 'a-' }, 'a-hook2'],
  [{ generateName: 'a-', name: 'b' }, 'b'],
])('a hook with only generateName gets a name (case %#)', (metadata, expected) => {
  expect(withHookName({ metadata }, 2).metadata.name).toEqual(expected)
})
