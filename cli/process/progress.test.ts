/** The progress line of an operation that waits. The clock is fake. */
import { expect, onTestFinished, test, vi } from 'vitest'
import { startProgress, startTimedProgress } from './progress.ts'

test('progress is shown while nothing happens, until the end', () => {
  vi.useFakeTimers()
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  onTestFinished(() => {
    write.mockRestore()
    vi.useRealTimers()
  })
  const progress = startTimedProgress()
  progress.update(() => 'waiting')
  vi.advanceTimersByTime(2000)
  expect(write.mock.calls).toEqual([[expect.stringContaining('waiting (2s)')]])
  progress.end()
  expect(vi.getTimerCount()).toBe(0)
})

test('a log gets no line before its own delay', () => {
  vi.useFakeTimers()
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  onTestFinished(() => {
    write.mockRestore()
    vi.useRealTimers()
  })
  const progress = startProgress(30_000)
  vi.advanceTimersByTime(29_000)
  progress.update(() => 'early')
  vi.advanceTimersByTime(1000)
  progress.update(() => 'late')
  expect(write.mock.calls).toEqual([['late\n']])
})

test.each([true, false])('an urgent text is shown at once only in a terminal: %s', (isTTY) => {
  const write = vi.fn()
  const stderr = vi.spyOn(process, 'stderr', 'get').mockReturnValue({ isTTY, write })
  onTestFinished(() => stderr.mockRestore())
  startProgress(30_000).update(() => 'broken', true)
  expect(write).toHaveBeenCalledTimes(isTTY ? 1 : 0)
})
