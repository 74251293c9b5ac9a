/** Shards of every released format can be merged. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { merge } from '../../cli/merge.ts'
import manifest from '../../package.json' with { type: 'json' }
import { runCommand } from '../run-command.ts'

const fixture = (name: string) => readFileSync(new URL(`./testdata/${name}`, import.meta.url), 'utf8')

test('shards of format 1', async () => {
  const [start, folder] = [process.cwd(), mkdtempSync(join(tmpdir(), 'kubefold-shards-'))]
  onTestFinished(() => {
    process.chdir(start)
    rmSync(folder, { recursive: true })
  })
  process.chdir(folder)
  writeFileSync('app.yaml', fixture('baseline-1-input.yaml'))
  writeFileSync(
    'shards.log',
    fixture('shards-1.jsonl').replaceAll('"kubefold":"0.2.0"', `"kubefold":"${manifest.version}"`),
  )
  const { code, text } = await runCommand(merge, 'shards.log', '--json', '--report', 'report.html')
  const { findings, applications } = JSON.parse(text)
  expect(code).toBe(1)
  expect(findings.map(({ ruleName }) => ruleName)).toEqual(expect.arrayContaining(['invalid-manifest', 'latest-tag']))
  expect(applications).toMatchObject([{ name: 'app.yaml' }])
  expect(readFileSync('report.html', 'utf8')).toContain('latest-tag')
})
