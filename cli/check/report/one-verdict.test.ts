/** A format for people sets some findings aside. That must not change the outcome that it states. */
import { expect, test } from 'vitest'
import { withDoubts } from '../../../engine/check/model/findings/grade.ts'
import { aFinding, aReport } from '../../../engine/check/model/fixtures.ts'
import { exitCodeOf, withVerdict } from '../../../engine/check/report/results/exit-code.ts'
import { reportJson } from '../../../engine/check/report/results/json.ts'
import { html } from './html/page.ts'
import { markdown } from './markdown.ts'
import { reportText } from './text.ts'

/** If it is the only finding of an empty report, it alone shows that something was validated. */
const rejection = (...doubts) =>
  withDoubts(aFinding({ rule: 'invalid-manifest', object: 'HelmRelease default/shop' }), doubts)

test.each([
  ['a warning that is shortened', [rejection({ about: 'surroundings', reason: 'it may be patched' })], 'Passed', 0],
  ['a finding that awaits an answer', [rejection({ about: 'content', reason: 'it may be patched' })], 'Passed', 0],
  ['an error', [rejection()], 'Failed', 1],
  ['nothing that was checked', [], 'Inconclusive', 4],
])('with %s, all formats and the exit code agree', (_, findings, word, code) => {
  const report = withVerdict(aReport({ applications: [], findings }))
  const exit = exitCodeOf(report)
  expect([exit, reportJson(report, exit).outcome]).toEqual([code, word.toLowerCase()])
  const options = { exit, color: false, readSource: () => undefined }
  const text = reportText(report, options)
  expect(text).toMatch(new RegExp(`^${word}\\b`, 'm'))
  expect(text.includes('This run cannot pass')).toBe(word === 'Inconclusive')
  expect(markdown(report, exit)).toContain(`kubefold check: ${word}`)
  expect(html(report, exit, options)).toContain(`kubefold check: ${word}`)
})
