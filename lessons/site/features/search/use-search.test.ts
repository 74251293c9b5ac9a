import { expect, test } from 'vitest'
import { stubWorkers } from '../../../../tests/helpers/fake-worker.ts'
import { mountHook, rendered } from '../../../../tests/helpers/mount-hook.ts'
import { sourceWith } from './fixtures.ts'
import { IDLE } from './state.ts'
import { useSearch, useSearchState } from './use-search.ts'

function useStatus(options) {
  const search = useSearch(options)
  return { search, status: search.state.status }
}

test('a component renders each new status of its search, which stops when the component is removed', async () => {
  const workers = stubWorkers(() => ({ handle: () => {} }))
  const hook = mountHook(useStatus, undefined)
  await rendered(() => hook.result.search.start(sourceWith('check')))
  expect(hook.result.status).toBe('running')
  hook.unmount()
  expect([hook.result.search.state.status, workers[0].isTerminated]).toEqual(['stopped', true])
})

test('a component gets a new search only with another key', () => {
  const hook = mountHook(useSearch, { storageKey: 'a' })
  const first = hook.result
  hook.renderWith({ storageKey: 'a' })
  expect(hook.result).toBe(first)
  hook.renderWith({ storageKey: 'b' })
  expect(hook.result).not.toBe(first)
})

test('a change between the render and the subscription is not missed', () => {
  const search = { state: IDLE, subscribe: () => () => {} }
  const done = { status: 'done', checks: [] }
  function useAndFinish() {
    const state = useSearchState(search)
    search.state = done
    return state
  }
  expect(mountHook(useAndFinish, undefined).result).toBe(done)
})
