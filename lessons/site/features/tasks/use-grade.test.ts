import { h, render } from 'preact'
import { expect, onTestFinished, test, vi } from 'vitest'
import { stubWorkers } from '../../../../tests/helpers/fake-worker.ts'
import { memoryStorage } from '../../../../tests/helpers/memory-storage.ts'
import { useAttempt } from '../../screens/drills/use-attempt.ts'
import { closeWorkspaceSession, openWorkspaceSession } from '../../session/workspace-session.ts'
import { useGrade } from './use-grade.ts'

/** Runs a hook beside a worker that answers queries in order. The learner has acted once, and the clock runs. */
function mount(useHook: () => unknown, { millis = 10, done = false } = {}) {
  vi.useFakeTimers()
  const queries: string[] = []
  let busyUntil = 0
  const sendFrame = (frame = {}) => void workers[0]!.tell('frame', { ...frame, end: Date.now(), second: {} })
  const actions: object[] = []
  const act = () => {
    actions.push({})
    sendFrame({ scene: { revision: 1 }, shared: { preset: 'empty', seed: 1, actions } })
  }
  const query = async (_part, name, [, options]) => {
    queries.push(name)
    busyUntil = Math.max(busyUntil, Date.now()) + millis
    await new Promise((resolve) => setTimeout(resolve, busyUntil - Date.now()))
    if (options?.settled) throw new Error('It failed.')
    return { tasks: [], done, millis }
  }
  const workers = stubWorkers(() => ({ command: vi.fn(), query }))
  vi.stubGlobal('document', {})
  for (const area of ['localStorage', 'sessionStorage']) vi.stubGlobal(area, memoryStorage())
  for (const name of ['addEventListener', 'removeEventListener', 'reportError']) vi.stubGlobal(name, vi.fn())
  openWorkspaceSession({ name: 'test', origin: { preset: 'empty', seed: 1 } }, undefined)
  const root = {} as HTMLElement
  const Component = () => void useHook()
  render(h(Component, {}), root)
  act()
  setInterval(() => Date.now() < busyUntil || sendFrame(), 100)
  onTestFinished(async () => {
    render(null, root)
    await vi.runOnlyPendingTimersAsync()
    closeWorkspaceSession()
    vi.useRealTimers()
    vi.unstubAllGlobals()
  })
  const runCommand = async (duration: number) => {
    busyUntil = Date.now() + duration
    await vi.advanceTimersByTimeAsync(duration)
    act()
  }
  return { queries, runCommand }
}

test('the time that a grading has waited behind a slow command does not delay the next grading', async () => {
  const useSpy = vi.fn(() => useGrade('a/b'))
  const { runCommand } = mount(useSpy)
  await vi.advanceTimersByTimeAsync(2500)
  await runCommand(3000)
  await vi.advanceTimersByTimeAsync(500)
  expect(useSpy).toHaveLastReturnedWith(expect.objectContaining({ pending: 'grading' }))
  await vi.advanceTimersByTimeAsync(500)
  expect(useSpy).toHaveLastReturnedWith(expect.objectContaining({ pending: undefined }))
})

test('a grading that is slow itself is repeated rarely', async () => {
  const { queries } = mount(() => useGrade('a/b'), { millis: 1000 })
  await vi.advanceTimersByTimeAsync(20_000)
  expect(queries).toHaveLength(2)
})

test('a drill whose final grading fails tries again only after the next action', async () => {
  const useDrill = () => useAttempt({ code: 'a', exercise: 'a/b' } as never, { code: 'a' } as never, 'en')
  const { queries, runCommand } = mount(useDrill, { done: true })
  await vi.advanceTimersByTimeAsync(20_000)
  expect(queries.filter((type) => type === 'grade')).toHaveLength(1)
  await runCommand(10)
  await vi.advanceTimersByTimeAsync(20_000)
  expect(queries.filter((type) => type === 'grade')).toHaveLength(2)
})
