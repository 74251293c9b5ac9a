import { execFileSync, spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'

const at = (path: string): string => fileURLToPath(new URL(path, import.meta.url))
const MAIN = at('./main.ts')

test('a reader that closes the pipe early causes no error', () => {
  const line = `yes 'echo a' | head -n 3000 | "${process.execPath}" "${MAIN}" shell --preset one-node 2>&1 | head -n 1`
  expect(execFileSync('sh', ['-c', line], { encoding: 'utf8' })).toBe('$ echo a\n')
})

test('what is built of the sources says what they say', () => {
  const said = (program: string) =>
    execFileSync(process.execPath, [program, 'shell', '--preset', 'one-node'], {
      encoding: 'utf8',
      input: 'kubectl explain pod.spec.nodeName; kubectl get nodes; date',
    })
  const built = said(at('./bin/kubefold.js'))
  expect(built).toContain('FIELD: nodeName <string>')
  expect(built).toBe(said(MAIN))
})

test('a usage error has no escape sequence but colours, and no command for a CI runner', () => {
  const argv = [at('./bin/kubefold.js'), 'check', 'a\x1b[2J\n::error::\x1b[31mb']
  const { status, stderr } = spawnSync(process.execPath, argv, { encoding: 'utf8' })
  expect(status).toBe(2)
  expect(stderr).toContain('a\\x1b[2J\n\\::error::\x1b[31mb')
})
