import { expect, test } from 'vitest'
import { conditionText, ifBlock } from '../../load/charts/fixtures.ts'
import { candidateSpace, podSpec } from './fixtures.ts'

const guardsOf = (goals) => goals.map(({ guards }) => guards.map(conditionText).join(' & '))
const whenEnabled = (text) => ifBlock('.Values.enabled', text)
const PRINTS_V = podSpec('hostname: {{ .Values.v }}')

test('each branch that the defaults do not reach is a goal once, even an unwritten else', () => {
  const template = ['.Values.a', '.Values.b', '.Values.b', '.Values.c'].map((value) => ifBlock(value, 'x')).join('')
  expect(guardsOf(candidateSpace('{a: true, b: false, c: false}', template).branchGoals)).toEqual(['!a', 'b', 'c'])
})

test.each([
  ['v: ""', '{{ required "set v" .Values.v }}', ['']],
  ['v: ""', whenEnabled(PRINTS_V), ['enabled']],
  ['v: ""', PRINTS_V, []],
  ['v: a', whenEnabled(PRINTS_V), []],
  ['v: false', whenEnabled(PRINTS_V), []],
  ['v: 0', whenEnabled(PRINTS_V), []],
  ['', whenEnabled(PRINTS_V), []],
  ['v: ""', whenEnabled(podSpec('hostname: {{ .Values.v | default "a" }}')), []],
  ['host: ""', whenEnabled('{{ .Values.host }}'), ['enabled']],
])('with %j, the template %j has a value filled in under %j', (values, template, expected) => {
  expect(guardsOf(candidateSpace(`enabled: false\n${values}`, template).requiredValueGoals)).toEqual(expected)
})

test.each([
  ['', ['']],
  ['abcde', ['a', 'b', 'c', 'd']],
  ['aab', ['a', 'b']],
])('a switch that is read under the conditions %j is tried under %j', (conditions, expected) => {
  const template = [...conditions].map((key) => ifBlock(`.Values.${key}`, '{{ .Values.enabled }}')).join('')
  const goals = candidateSpace('enabled: false', template).overrideGoals
  expect(guardsOf(goals.filter(({ node }) => node.path[0] === 'enabled'))).toEqual(expected)
})
