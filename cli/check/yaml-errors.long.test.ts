import { expect, test } from 'vitest'
import { readConfig } from '../../engine/check/config/read.ts'
import { keysOnly } from '../../engine/check/load/secrets/keys-only.ts'
import { memoryFiles } from '../../engine/check/model/files/file-tree.ts'
import { allFindings } from '../../engine/check/report/results/findings.ts'
import { checkSources } from '../../engine/check/run.ts'
import { diagnose } from '../../engine/diagnosis/diagnose.ts'
import { answerOf } from '../../engine/diagnosis/text/answer.ts'
import { readExercise } from '../../engine/grading/exercise.ts'
import { cluster } from '../../engine/index.ts'
import { YAML_FIXES } from '../../engine/std/yaml/explain.ts'
import '../../engine/parts/index.ts'
import { parseFlags } from '../arguments/command.ts'
import { check } from '../subcommands/check.ts'
import { optionsOf } from './run-options.ts'

const CHART = { 'app/Chart.yaml': 'apiVersion: v2\nname: app\nversion: 1.0.0', 'app/templates/a.yaml': '' }

async function findingsIn(files: Record<string, string>, ...argv: string[]) {
  const options = await optionsOf(parseFlags(check, argv), {
    files: memoryFiles(files, '/r'),
    findConfig: () => undefined,
  })
  return allFindings(checkSources(options.files, options))
}

test.each([
  ['code-fence', '# Copied\n```yaml\na: b\n```\n'],
  ['tab', 'a:\n\tb: c\n'],
  ['unclosed-quote', 'a: b\nc: "d\n'],
  ['no-space-after-colon', 'a:\n  b:c\n  d: e\n'],
  ['invalid-escape', 'a: b\nc: "\\d"\n'],
] as const)('every kind of file explains the mistake %s alike', async (mistake, text) => {
  const findings = [{ place: { line: 2 }, fix: YAML_FIXES[mistake] }]
  expect(await findingsIn({ 'a.yaml': text }, 'a.yaml')).toMatchObject(findings)
  expect(await findingsIn({ 'app/kustomization.yaml': text }, 'app')).toMatchObject(findings)
  expect(await findingsIn({ ...CHART, 'app/values.yaml': text }, 'app')).toMatchObject(findings)
  expect(await findingsIn({ ...CHART, 'v.yaml': text }, 'app', '--values', 'v.yaml')).toMatchObject(findings)
  expect(readConfig(text)).toMatchObject({ findings })
  const [chain] = diagnose(cluster().world(), { type: 'manifest', text })
  expect(answerOf(chain!, 'en').fix).toBe(YAML_FIXES[mistake])
  expect(readExercise(text)).toContain(YAML_FIXES[mistake])
})

test('a report quotes a code fence, but no value behind backticks', () => {
  expect(keysOnly('```yaml\n```hunter2\n```', false)).toBe('```yaml\n***\n```')
})
