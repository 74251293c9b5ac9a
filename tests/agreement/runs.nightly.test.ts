/** The text report, the JSON, the player and `--fix` name the same cause of a broken run, and the same cure. */
import { expect, test } from 'vitest'
import { reportText } from '../../cli/check/report/text.ts'
import { deploySource } from '../../engine/check/checks/playback/deployed-source.ts'
import { playPlan } from '../../engine/check/checks/playback/play.ts'
import { recordPlan } from '../../engine/check/checks/playback/record/record-plan.ts'
import { PLAN, STORIES } from '../../engine/check/checks/playback/story/fixtures.ts'
import { rootCauseOfRun } from '../../engine/check/findings/checks/check-broken.ts'
import { reportJson } from '../../engine/check/report/results/json.ts'
import '../../engine/parts/index.ts'
import { checkFiles } from '../helpers/check-files.ts'
import { searchIn } from '../helpers/fix-search.ts'

type Difference = 'no line' | 'no tried fix' | 'no verified fix' | 'other fix' | 'not written'

const DIFFERENCES: Record<string, Partial<Record<Difference, string>>> = {
  hang: { 'other fix': 'The advised probe helps only a program that starts quickly, and a second replica helps all.' },
  'lost-data': { 'not written': 'The owner chooses the size of a claim, and must move the data.' },
  'open-connection': { 'not written': 'A new policy may lock out clients that the Check does not name.' },
  'not-refused': { 'not written': 'The subject may need other permissions of the binding.' },
}

test('each listed difference is of a fixture', () => {
  expect(STORIES.map(({ name }) => name)).toEqual(expect.arrayContaining(Object.keys(DIFFERENCES)))
})

async function differenceOfFix({ files, path }, advice: string): Promise<Difference | undefined> {
  const { fix, paths } = await searchIn(path, files, '--runs=1')
  if (fix.remedies.length === 0) return 'no verified fix'
  // The search may add what a slow start needs.
  if (!fix.remedies.some(({ summary }) => advice.toLowerCase().includes(summary.toLowerCase()))) return 'other fix'
  return paths.length > 0 ? undefined : 'not written'
}

test.each(STORIES)('$name', async ({ name, source }) => {
  const report = await checkFiles(source.files, source.path, '--runs=1')
  const finding = reportJson(report, 1).findings.find(({ ruleName }) => ruleName === 'check-broken')
  const plan = report.checks[0].counterexample?.plan ?? PLAN
  const { cause } = recordPlan(deploySource(source, plan, {}), plan)
  expect(finding?.rootCause).toEqual(cause && rootCauseOfRun(cause))
  if (!cause) return expect(DIFFERENCES[name]).toBeUndefined()

  const text = reportText(report, { color: false, readSource: (file) => source.files[file] })
  const lines = text.split('\n').filter((line) => line.includes(cause.sentence.en))
  const { run } = playPlan(source, plan)
  expect(lines).toHaveLength(1)
  expect(run.cause.en).toContain(cause.sentence.en)
  expect(run.cure?.isTried === true).toBe(finding.fixTried === true)
  expect(text.includes(`Fix: ${finding.fix}`)).toBe(finding.fixTried === true)

  const differences = [
    cause.object && !/ause at \S+:\d+:\d+: /.test(lines[0]) && 'no line',
    finding.fixTried ? await differenceOfFix(source, finding.fix) : cause.edits?.length && 'no tried fix',
  ]
  expect(differences.filter(Boolean), `${lines[0]}\n${finding.fix}`).toEqual(Object.keys(DIFFERENCES[name] ?? {}))
})
