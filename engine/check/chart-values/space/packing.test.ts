import { expect, test } from 'vitest'
import { ifBlock, overridesText, setting } from '../../load/charts/fixtures.ts'
import { candidateSpace } from './fixtures.ts'
import { combineGoals, completeCandidate } from './packing.ts'

test.each([
  ['v: ""', 'k: {{ .Values.v }}', ' v="extra-1"'],
  ['', '{{ required "set it" .Values.v }}', ' v="extra-2"'],
  ['host: ""', ifBlock('.Values.host'), ' host="extra-1a.example.com"'],
  ['', 'k: {{ .Values.v }}', ''],
  ['v: 0', 'k: {{ .Values.v }}', ''],
  ['v: false', 'k: {{ .Values.v }}', ''],
  ['v: ClusterIP', 'k: {{ .Values.v }}', ''],
  ['v: ""', 'k: {{ .Values.v | default "a" }}', ''],
  ['v: ""', '{{ fail .Values.v }}', ''],
  ['v: {}', 'k: {{ .Values.v.a }}', ''],
  ['command: []', 'k: {{ toYaml .Values.command }}', ''],
])('enabling a feature with %j and %j also sets [%s]', (values, body, added) => {
  const space = candidateSpace(`${values}\nenabled: false`, ifBlock('.Values.enabled', body))
  expect(overridesText(completeCandidate(space, setting({ enabled: true }).overrides).overrides)).toBe(
    `enabled=true${added}`,
  )
  expect(completeCandidate(space, [])).toEqual({ overrides: [] })
})

test.each([
  ['k: {{ .Values.v }}', ''],
  ['{{ required "set it" .Values.v }}', 'v="extra-1"'],
])('outside any condition, %j sets [%s]', (template, expected) => {
  expect(overridesText(completeCandidate(candidateSpace('v: ""', template), []).overrides)).toBe(expected)
})

test.each([
  [1, ['mode="b" v=true']],
  [3, ['mode="b" v=true', 'mode="c" v=true']],
])('branches that exclude each other go into at most %i candidates', (count, expected) => {
  const space = candidateSpace(
    '{mode: a, v: false}',
    `${ifBlock('eq .Values.mode "b"')}${ifBlock('eq .Values.mode "c"')}{{ .Values.v }}`,
  )
  expect(space.branchGoals).toHaveLength(2)
  expect(combineGoals(space, space.branchGoals, count, space.overrideGoals).map(overridesText)).toEqual(expected)
})
