import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, expect, test, vi } from 'vitest'
import { sampleDump } from '../../tests/helpers/sample-dump.ts'
import { parseFlags } from '../arguments/command.ts'
import { shell } from '../subcommands/shell.ts'

const folder = mkdtempSync(join(tmpdir(), 'kubefold-dump-'))

afterAll(() => rmSync(folder, { recursive: true }))

afterEach(() => void vi.restoreAllMocks())

function fileWith(name: string, text: string): string {
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}

const DUMP = fileWith('cluster.json', sampleDump())

const runShell = async (...words: readonly string[]) => shell.run(parseFlags(shell, words))

test('a script runs on a dump, whose time stands still', async () => {
  const written: string[] = []
  vi.spyOn(process.stdout, 'write').mockImplementation((text) => written.push(String(text)) > 0)
  const script = fileWith('script.sh', '+3h\nkubectl get pods\nwhy\nkubectl delete pod till-0\n')
  expect(await runShell('--dump', DUMP, script)).toBe(1)
  expect(written.join('')).toMatch(/till-0 +0\/1 +ImagePullBackOff +0 +5m\n.*Found 1 problem.*it is read-only/s)
})

test.each([
  [['--dump', DUMP, '--preset', 'one-node'], '--dump cannot be combined with --preset'],
  [['--dump', '-'], '--dump - needs a SCRIPT file'],
  [['--logs'], 'Add --dump PATH'],
  [['--dump', fileWith('cut.json', sampleDump().slice(0, 99)), fileWith('empty.sh', '')], 'is not valid JSON'],
])('%j is refused', async (words, message) => {
  await expect(runShell(...words)).rejects.toThrow(message)
})
