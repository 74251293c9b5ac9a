import { expect, test } from 'vitest'
import { aFinding, anApplication, anObjectResult, aReport } from '../../model/fixtures.ts'
import { filesOfTriedFixes, hasFailedScenario, hasFixableFailure, isCheapToFix } from './fixable.ts'

const failing = (fields = {}) => anApplication({ findings: [aFinding({ rule: 'scenario-drain' })], ...fields })
const check = (verdict, fields = {}) => ({ findings: [], expectations: [{ verdict: 'held' }, { verdict }], ...fields })
const objects = (length) => Array.from({ length }, () => anObjectResult())
const scenarioWith = (...replicas) => ({ availability: replicas.map((desired) => ({ points: [{ desired }] })) })

test.each([
  ['scenario-drain', 'error', { isSearched: true, isOffered: true }],
  ['scenario-drain', 'warning', { isSearched: true, isOffered: false }],
  ['not-ready', 'error', { isSearched: false, isOffered: false }],
])('%s with the severity %s: %j', (rule, severity, expected) => {
  const application = anApplication({ findings: [aFinding({ rule, severity })] })
  const isOffered = hasFixableFailure(aReport({ applications: [application] }))
  expect({ isSearched: hasFailedScenario(application), isOffered }).toEqual(expected)
})

test.each([
  [check('broken'), true],
  [check('broken', { isWaived: true }), false],
  [check('undecided'), false],
])('a Check is fixable if it is broken and not accepted (case %#)', (one, expected) => {
  expect(hasFixableFailure(aReport({ checks: [one] }))).toBe(expected)
})

const brokenWith = (fixFiles, fields = {}) =>
  check('broken', { findings: [aFinding({ rule: 'check-broken', fixFiles })], ...fields })
const TRIED = brokenWith(['web.yaml'])

test.each([
  ['another tried fix', [brokenWith(['db.yaml'])], [], ['web.yaml', 'db.yaml']],
  ['an accepted Check without a fix', [brokenWith(undefined, { isWaived: true })], [], ['web.yaml']],
  ['a broken Check without a fix', [brokenWith(undefined)], [], []],
  ['a failed scenario', [], [failing()], []],
])('the files to fix for a tried fix beside %s', (_, others, applications, expected) => {
  expect(filesOfTriedFixes(aReport({ applications, checks: [TRIED, ...others] }))).toEqual(expected)
})

test.each([
  [
    'at every limit',
    [failing({ objects: objects(20), scenarios: [scenarioWith(2, 1), scenarioWith(2), {}] })],
    [],
    true,
  ],
  ['with too many objects', [failing({ objects: objects(21) })], [], false],
  ['with too many nodes', [failing({ nodes: 4 })], [], false],
  ['with too many replicas', [failing({ scenarios: [scenarioWith(2, 1), scenarioWith(3)] })], [], false],
  ['with a second application', [failing(), anApplication()], [], false],
  ['with a Check', [failing()], [check('held')], false],
  ['with a second application and a Check', [failing(), anApplication()], [check('held')], false],
  ['without a failure', [anApplication()], [], false],
  ['without an application', [], [], false],
])('whether the search runs unasked %s', (_, applications, checks, expected) => {
  expect(isCheapToFix(aReport({ applications, checks }))).toBe(expected)
})
