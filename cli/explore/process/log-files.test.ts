/** Which logs are left when a search ends. */
import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { removeUnneededLogs } from './log-files.ts'

test.each([
  ['no folder without a failure', undefined, [], undefined],
  ['the log of a failure', undefined, ['2.log'], ['2.log']],
  ['every log with --logs', tmpdir(), [], ['1.log', '2.log']],
])('a search leaves %s', (_title, parent, failed, expected) => {
  const path = mkdtempSync(join(tmpdir(), 'kubefold-logs-'))
  onTestFinished(() => rmSync(path, { recursive: true, force: true }))
  for (const name of ['1.log', '2.log']) writeFileSync(join(path, name), 'started')
  const failures = failed.map((name) => ({ logFile: join(path, name) }))
  removeUnneededLogs({ parent, path, files: 2 }, failures)
  expect(existsSync(path) ? readdirSync(path) : undefined).toEqual(expected)
})
