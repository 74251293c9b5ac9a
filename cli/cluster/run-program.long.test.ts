import { tmpdir } from 'node:os'
import { expect, onTestFinished, test } from 'vitest'
import { LOCAL_COMMAND, run } from './run-program.ts'

test('a program has ended even if a process that it has started keeps its standard error open', async () => {
  const shell = { path: '/bin/sh', env: process.env, cwd: tmpdir() }
  const outcome = await run(shell, ['-c', 'sleep 90 >/dev/null & echo $!; echo opened >&2'], LOCAL_COMMAND)
  onTestFinished(() => void (outcome.isOk && process.kill(Number(outcome.stdout))))
  expect(outcome).toEqual({ isOk: true, stdout: expect.stringMatching(/^\d+\n$/), stderr: 'opened\n' })
})
