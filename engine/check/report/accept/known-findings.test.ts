import { expect, test } from 'vitest'
import { unreadyStateText } from '../../../diagnosis/readiness/unready-state.ts'
import { notReadyRule } from '../../findings/cluster/not-ready.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { aFinding } from '../../model/fixtures.ts'
import { findingsAlsoInBase } from './known-findings.ts'

test.each([
  [[{}], [{}], ['it fails']],
  [[{}], [{ severity: 'warning' }], []],
  [[{ severity: 'warning' }], [{}], ['it fails']],
  [
    [{}],
    [{ severity: 'warning', doubts: [{ about: 'content', reason: 'guessed', guessedSubject: 'k8s' }] }],
    ['it fails'],
  ],
  [[{ object: 'Pod a' }], [{ object: 'Pod b' }], []],
  [[{}], [{ place: { file: 'other.yaml' } }], []],
  [[{}], [{ place: { file: 'other.yaml', pathInChange: 'app.yaml' } }], ['it fails']],
  [[{ message: 'chart 1.2.4' }], [{ message: 'chart 1.2.3' }], ['chart 1.2.4']],
  [[{ message: 'env[0]' }, { message: 'env[1]' }], [{ message: 'env[1]' }], ['env[1]']],
])('a finding is known if the base has the same problem, at least as severe (case %#)', (now, base, expected) => {
  expect(findingsAlsoInBase(now.map(aFinding), base.map(aFinding)).map(({ message }) => message)).toEqual(expected)
})

const notReady = (state) => aFinding({ rule: 'not-ready', message: unreadyStateText(state), cause: { state } })
const replicas = (desired) => notReady({ type: 'replicas-not-available', actual: 0, desired })
const selectedPods = (count) => notReady({ type: 'selected-pods-not-ready', count })
const timeBudget = (message) => aFinding({ rule: 'check-time-budget', message })

test.each([
  ['a noun', replicas(1), replicas(3), 1],
  ['a verb', timeBudget('1 run was made'), timeBudget('2 runs were made'), 1],
  ['a sentence', selectedPods(1), selectedPods(3), 1],
  ['another problem', replicas(1), selectedPods(3), 0],
])('the singular and the plural of one problem match: %s', (_title, singular, plural, matches) => {
  expect(findingsAlsoInBase([plural], [singular])).toHaveLength(matches)
  expect(findingsAlsoInBase([singular], [plural])).toHaveLength(matches)
})

const unpullable = (image: string, type: 'unknown-name' | 'unknown-tag'): Finding => {
  const [name = '', tag] = image.split(':')
  const unavailability = type === 'unknown-tag' ? { type, name, tag } : { type, name, similarImage: undefined }
  const finding = createFinding(notReadyRule, aFinding({}), {
    type: 'unpullable-image',
    container: 'web',
    image,
    unavailability,
  })
  return { ...finding, cause: { type: finding.cause.type, isMasked: true } }
}

test.each([
  ['shop:v1', 'shop:v2', 'unknown-name', 1],
  ['shop:v1', 'shpo:v1', 'unknown-name', 0],
  ['redis:nope', 'redis:other', 'unknown-tag', 0],
] as const)('the failed pulls of %s and %s with the cause %s match %i times', (old, next, type, matches) => {
  expect(findingsAlsoInBase([unpullable(next, type)], [unpullable(old, type)])).toHaveLength(matches)
})
