import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'

test.each([
  ['--nodes=1', true],
  ['--nodes=1 --unknown-images=stand-in', false],
  ['--api-only', false],
])('with %s, the server says how to use your own images: %s', async (flags, isMentioned) => {
  const folder = mkdtempSync(join(tmpdir(), 'kubefold-serve-'))
  const args = [join(import.meta.dirname, '../bin/kubefold.js'), 'serve', '--port=0', '--write-kubeconfig=kubeconfig']
  const server = spawn(process.execPath, [...args, ...flags.split(' ')], {
    cwd: folder,
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  onTestFinished(() => {
    server.kill('SIGKILL')
    rmSync(folder, { recursive: true })
  })
  const instructions = String(await once(server.stdout, 'data'))
  expect(instructions).toContain('Press Ctrl-C to stop.')
  expect(instructions.includes('--unknown-images stand-in')).toBe(isMentioned)
})
