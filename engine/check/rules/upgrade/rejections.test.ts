import { expect, test } from 'vitest'
import { errorAbout, upgradeOf, WEB } from './fixtures.ts'
import { blockingFailures, rejectionsOf, renderRejections } from './rejections.ts'
import '../../../parts/index.ts'

const INVALID = [errorAbout()]
const ALWAYS_INVALID = { oldFindings: INVALID, newFindings: INVALID }
const RELEASE = { delivery: { release: {} } }
const renderError = (type, fields) => errorAbout(WEB, { rule: 'helm-render', cause: { type }, ...fields })

test.each([
  ['an unexplained timeout', { failures: ['timeout'] }, [['the tool gave up', '+1m  the upgrade fails']]],
  ['a timeout on a broken object', { failures: ['timeout'], newFindings: INVALID }, []],
  ['a timeout on an object that was broken', { failures: ['timeout'], oldFindings: INVALID }, []],
  ['a timeout on a stuck rollout', { failures: ['timeout'], isUnfinished: true }, []],
  [
    'an invalid object that fails twice',
    { failures: ['invalid', 'invalid'], newFindings: INVALID },
    [['it is invalid', '+1m  the upgrade fails']],
  ],
  ['a failed hook', { failures: ['hook'], newFindings: INVALID }, [['it is invalid', '+1m  the upgrade fails']]],
  [
    'an immutable field of a broken object',
    { failures: ['immutable'], newFindings: INVALID },
    [['the tool gave up', '+1m  the upgrade fails']],
  ],
  [
    'an immutable field with kubectl',
    { tool: 'kubectl', failures: ['immutable'] },
    [['the tool gave up', '+1m  the upgrade fails, and has applied the other objects']],
  ],
  ['an invalid object with kubectl', { tool: 'kubectl', failures: ['invalid'], newFindings: INVALID }, []],
  ['an error that the base has too', { failures: ['invalid'], ...ALWAYS_INVALID }, []],
])('the rejections for %s', (_title, input, expected) => {
  expect(rejectionsOf(upgradeOf(input)).findings.map(({ message, because }) => [message, because.at(-1)])).toEqual(
    expected,
  )
})

test.each([
  ['Helm fails on an object that was always invalid', { failures: ['invalid'], ...ALWAYS_INVALID }, true],
  ['kubectl does', { tool: 'kubectl', failures: ['invalid'], ...ALWAYS_INVALID }, false],
  ['kubectl fails on it for another reason', { tool: 'kubectl', failures: ['immutable'], ...ALWAYS_INVALID }, true],
  ['kubectl fails on a newly invalid object', { tool: 'kubectl', failures: ['invalid'] }, true],
])('whether other objects may be blocked when %s', (_title, input, expected) => {
  expect(blockingFailures(upgradeOf(input)).length > 0).toEqual(expected)
})

test.each([
  ['a chart that no longer renders', { base: RELEASE, finding: renderError('helm-error') }, 'upgrade-rejected'],
  ['a newly required value', { base: RELEASE, finding: renderError('needs-values') }, 'upgrade-rejected'],
  ['a new chart', { finding: renderError('helm-error') }, 'helm-render'],
  ['a gap of the check', { base: RELEASE, finding: renderError('helm-error', { gap: {} }) }, 'helm-render'],
  ['a missing dependency', { base: RELEASE, finding: renderError('missing-dependency') }, 'helm-render'],
])('the rule for %s', (_title, input, expected) => {
  expect(renderRejections(input.base, [input.finding])[0].rule).toEqual(expected)
})

test('a render error is attributed to the change, since an installation may fail too', () => {
  const [{ because }] = renderRejections(RELEASE, [renderError('helm-error')])
  expect(because.at(-1)).toBe('The chart of the base can be rendered, so the change introduces this error.')
})
