import { expect, test } from 'vitest'
import { ifBlock, setting } from '../../load/charts/fixtures.ts'
import { configMap } from '../../load/discovery/fixtures.ts'
import { leavesObjectToUser, needsBlankValue, needsOtherFeatureFlag } from './companions.ts'
import { firstFailure, podWith, serviceWith } from './fixtures.ts'
import '../../../parts/index.ts'

const BROKEN_POD = podWith('envFrom: [{configMapRef: {name: gone}}]')
/** Setting a.enabled renders the broken text, unless the condition holds. */
const failsUnless = (condition, values, set = {}, text = BROKEN_POD) =>
  firstFailure(
    values,
    ifBlock(`and .Values.a.enabled (not (${condition}))`, text),
    setting({ 'a.enabled': true, ...set }),
  )

test.each([
  ['.Values.a.v', 'a: {v: ""}', {}, true],
  ['.Values.b.v', '{a: {}, b: {v: ""}}', {}, true],
  ['.Values.b.c.v', '{a: {}, b: {c: {v: ""}}}', {}, false],
  ['first .Values.a.v', 'a: {v: []}', {}, true],
  ['keys .Values.a.v', 'a: {v: {}}', {}, true],
  ['and .Values.a.crt .Values.a.key', 'a: {crt: "", key: ""}', {}, true],
  ['.Values.a.v', 'a: {v: 0}', {}, false],
  ['.Values.a.v', 'a: {v: ""}', { 'a.v': '' }, false],
  ['.Values.a.nameOverride', 'a: {nameOverride: ""}', {}, false],
  ['.Values.a.existing', 'a: {existing: ""}', {}, false],
  ['.Values.a.existing', 'a: {existing: ""}', { db: false }, true],
])('a user is expected to fill in %s of %j when also setting %j: %s', (condition, values, set, expected) => {
  expect(needsBlankValue(failsUnless(condition, values, set))).toBe(expected)
})

test.each([
  ['{{ .Values.no.such }}', true],
  ['a: b: c', false],
  [configMap('Not_Valid'), false],
  [serviceWith('ports: []'), true],
])('an empty value may explain the rejection of %j: %s', (text, expected) => {
  expect(needsBlankValue(failsUnless('.Values.a.existing', 'a: {existing: ""}', {}, text))).toBe(expected)
})

test.each([
  ['create', 'false', true],
  ['debug', 'false', false],
  ['create', '""', false],
])('metrics.%s: %s is a feature that the user would enable too: %s', (key, value, expected) => {
  expect(needsOtherFeatureFlag(failsUnless(`.Values.metrics.${key}`, `{a: {}, metrics: {${key}: ${value}}}`))).toBe(
    expected,
  )
})

test.each([
  [{ 'rbac.create': false }, 'missing-role', true, true],
  [{ 'rbac.create': true }, 'missing-role', false, false],
  [{ db: false }, 'missing-role', false, false],
  [{ db: false }, 'not-ready', true, false],
  [{ alreadyOff: false }, 'not-ready', false, false],
])('%j leaves the cause of %s to the user: %s', (set, rule, expected, isRbac) => {
  const failure = { candidate: setting(set), failure: { finding: { rule } }, values: { alreadyOff: false } }
  expect(leavesObjectToUser(failure)).toBe(expected)
  expect(leavesObjectToUser({ ...failure, failure: { finding: { rule: 'unreadable-custom-resources' } } })).toBe(isRbac)
})

test.each([
  ['license', true],
  ['other', false],
])('an undeclared key that adds the volume %s explains a mount of license: %s', (volume, expected) => {
  const pod = `apiVersion: v1
kind: Pod
metadata: {name: p}
spec:
  containers: [{name: c, image: a, volumeMounts: [{name: license, mountPath: /a}]}]
  ${ifBlock('.Values.a.file', `volumes: [{name: ${volume}, emptyDir: {} }]`)}`
  expect(needsBlankValue(failsUnless('false', 'a: {enabled: false}', {}, pod))).toBe(expected)
})
