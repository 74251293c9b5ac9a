/** The one-line forms of warnings, and the counts on which the short report, the verbose one and the HTML page agree. */
import { expect, test } from 'vitest'
import { quotingLines } from '../../../engine/check/report/wording/advice.ts'
import { checkFiles } from '../../../tests/helpers/check-files.ts'
import { deployment } from '../../../tests/helpers/check-fixtures.ts'
import { skippedSection } from './html/caveats.ts'
import { reportText } from './text.ts'

const checked = (files = {}) =>
  checkFiles(
    { 'web.yaml': deployment({ image: 'acme/web', container: 'envFrom: [{configMapRef: {name: flags}}]' }), ...files },
    '.',
    '--static',
  )

test('the verdict counts alike with and without --verbose', async () => {
  const report = await checked()
  for (const verbose of [false, true])
    expect(reportText(report, { verbose, color: false })).toContain(
      'Passed: 1 piece of advice; 1 finding awaits an answer',
    )
})

test('the question about a missing object is answered by cluster.assume', async () => {
  expect(reportText(await checked(), { color: false })).toMatch(/cluster: \{assume: \["ConfigMap default\/flags"]}/)
})

test('a long message is cut in its line', () => {
  const place = { file: 'a.yaml', line: 1, column: 1 }
  const finding = {
    severity: 'warning',
    rule: 'kustomize-build',
    place,
    message: 'x'.repeat(900),
    cause: { type: 'kustomize-error' },
  }
  expect(quotingLines([finding])[0].text).toBe(`a.yaml:1:1: warning: ${'x'.repeat(300)}…`)
})

test('the HTML page does not count unrelated files as skipped', () => {
  const skipped = [
    { file: 'test/pod.yaml', reason: 'test data' },
    { file: 'tsconfig.json', reason: 'not a manifest', isUnrelated: true },
  ]
  expect(skippedSection({ skipped }).count).toBe(1)
})
