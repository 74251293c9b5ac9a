import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'

/** It restarts its program once, as a run does. The second one has a child, and both hold the parent's output open. */
const PARENT = `
  import { once } from 'node:events'
  import { startSupervisor } from '${new URL('./supervisor.ts', import.meta.url)}'
  const supervisor = await startSupervisor([process.argv[1]])
  await once(supervisor.spawn(['sh', '-c', 'sleep 300 &'], { output: 'inherit' }), 'exit')
  supervisor.spawn(['sh', '-c', 'trap "" INT TERM; sleep 300 & echo started; wait'], { output: 'inherit' })
  if (String(await once(process.stdin, 'data')) === 'error') throw new Error('failed')
  await supervisor.close()
`

test.each(['end', 'error', 'SIGINT', 'SIGTERM', 'SIGKILL'] as const)('nothing is left after %s', async (ending) => {
  const folder = mkdtempSync(join(tmpdir(), 'supervised-'))
  const parent = spawn(process.execPath, ['--input-type=module', '-e', PARENT, folder])
  parent.stderr.resume()
  expect(String(await once(parent.stdout, 'data'))).toBe('started\n')
  // The event comes only when every process that has the output has ended.
  const closed = once(parent, 'close')
  if (ending === 'end' || ending === 'error') parent.stdin.end(ending)
  else parent.kill(ending)
  const [code, signal] = await closed
  expect(signal ?? (code === 0 ? 'end' : 'error')).toBe(ending)
  await vi.waitFor(() => expect(existsSync(folder)).toBe(false), { timeout: 10_000 })
})
