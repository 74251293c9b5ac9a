import { expect, test } from 'vitest'
import { ifBlock, setting } from '../../load/charts/fixtures.ts'
import { configMap } from '../../load/discovery/fixtures.ts'
import { aFinding } from '../../model/fixtures.ts'
import { failsCandidate, preventsSimulation, stageOf, toCandidateFailure } from './failure.ts'
import { firstFailure, podWith } from './fixtures.ts'
import '../../../parts/index.ts'

test.each([
  [{}, true],
  [{ severity: 'note' }, false],
  [{ isInconclusive: true }, false],
  [{ gap: 'input' }, false],
  [{ rule: 'feature-gate' }, false],
  [{ rule: 'deprecated-api' }, false],
  [{ rule: 'api-warning' }, false],
])('a finding with %j fails a candidate: %s', (fields, expected) => {
  expect(failsCandidate({ rule: 'missing-key', severity: 'warning', cause: {}, ...fields })).toBe(expected)
})

test.each([
  ['\n{{ .Values.no.such }}', 'helm-render web/templates/a.yaml:2 '],
  ['a: b: c', 'helm-render web/templates/a.yaml '],
  [configMap('A'), 'invalid-manifest ConfigMap web/templates/a.yaml '],
  [configMap('base', '{a: b}'), 'duplicate-object ConfigMap web/templates/base.yaml '],
  [podWith('env: [{name: A}, {name: A}]'), 'api-warning Pod web/templates/a.yaml '],
])('the failure of %j is identified by %s', (text, origin) => {
  expect(firstFailure('', ifBlock('.Values.a', text), setting({ a: true })).failure.key).toContain(origin)
})

test.each([
  ['helm-render', 'error', ['render', 'error', true]],
  ['duplicate-key', 'error', ['output', 'warning', false]],
  ['invalid-manifest', 'error', ['validation', 'error', true]],
  ['missing-object', 'error', ['cluster', 'warning', true]],
  ['missing-key', 'note', ['cluster', 'note', false]],
])('%s with the severity %s has the stage, severity and effect on the simulation %j', (rule, severity, expected) => {
  const failure = toCandidateFailure(aFinding({ rule, severity }), [])
  expect([stageOf(failure.finding), failure.finding.severity, preventsSimulation(failure)]).toEqual(expected)
})

test.each([
  ['invalid-manifest', true],
  ['ignored-value', false],
])('whether two findings of %s that quote different texts are one bug: %s', (rule, expected) => {
  const keyOf = (message) => toCandidateFailure(aFinding({ rule, message }), []).key
  expect(keyOf('"a" fails') === keyOf('"b" fails')).toBe(expected)
})
