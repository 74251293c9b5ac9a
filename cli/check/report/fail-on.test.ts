import { expect, test } from 'vitest'
import { aFinding, aReport } from '../../../engine/check/model/fixtures.ts'
import { check as checkWithLibrary } from '../../../engine/library/check.ts'
import { parseFlags } from '../../arguments/command.ts'
import { check } from '../../subcommands/check.ts'
import { failOnOf } from '../flags.ts'
import { exitCodeOf, reportText, withVerdict } from './index.ts'
import { junit } from './junit.ts'

const ADVICE = aFinding({ severity: 'warning', rule: 'latest-tag' })
const WARNING = aFinding({ severity: 'warning', rule: 'deprecated-api' })

test.each([
  [{ failOn: 'error' }, 'Passed: 1 warning, 1 piece of advice.', [WARNING, ADVICE], 0],
  [{ failOn: 'warning' }, 'Passed: 1 piece of advice.', [ADVICE], 0],
  [{ failOn: 'warning' }, 'Failed with --fail-on warning: 1 warning, 1 piece of advice.', [WARNING, ADVICE], 1],
  [{ failOn: 'advice' }, 'Failed with --fail-on advice: 2 warnings.', [WARNING, ADVICE], 2],
  [{ strict: true }, 'Failed with --strict: 1 warning.', [ADVICE], 1],
])('%j gives "%s"', (threshold, verdict, findings, failures) => {
  const report = withVerdict(aReport({ findings }), threshold)
  const exit = exitCodeOf(report, threshold)
  expect(exit).toBe(Math.min(failures, 1))
  expect(reportText(report, { exit, color: false, readSource: () => undefined })).toContain(verdict)
  expect(junit(report, exit).match(/<failure/g) ?? []).toHaveLength(failures)
})

test.each([
  [['--fail-on', 'note'], 'must be error, warning or advice'],
  [['--fail-on', 'warning', '--strict'], 'Remove one of the two'],
])('%j is a usage error', (argv, message) => {
  expect(() => failOnOf(parseFlags(check, argv))).toThrow(message)
})

test('the library has the same levels, and a lint that the user turns on is no advice', () => {
  const pod = 'apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {containers: [{name: a, image: nginx}]}'
  const exitWith = (options) => checkWithLibrary({ files: { 'a.yaml': pod } }, { static: true, ...options }).exit
  expect(exitWith({ failOn: 'warning' })).toBe(0)
  expect(exitWith({ failOn: 'advice' })).toBe(1)
  expect(exitWith({ failOn: 'warning', lints: { 'latest-tag': true } })).toBe(1)
  expect(() => exitWith({ failOn: 'error', strict: true })).toThrow('Remove one of the two')
})
