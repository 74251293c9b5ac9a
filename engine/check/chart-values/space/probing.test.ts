import { expect, test } from 'vitest'
import { ifBlock, overridesText, setting, webRenderer } from '../../load/charts/fixtures.ts'
import { configMap } from '../../load/discovery/fixtures.ts'
import { candidateSpace } from './fixtures.ts'
import { runTrialRenders } from './probing.ts'

function trialRenders(template) {
  const values = '{a: false, b: false, c: false}'
  const renderer = webRenderer(values, template, { 'templates/base.yaml': configMap('base') })
  const { overrides } = setting({ a: true, b: true, c: true })
  return runTrialRenders(renderer, candidateSpace(values, template), () => [overrides, overrides])
}

test.each([
  ['', '', []],
  ['{{ fail "always" }}', '', []],
  [ifBlock('.Values.b', '{{ fail "no" }}'), 'b=true', []],
  [ifBlock('.Values.b', '{{ .Values.no.such }}'), 'b=true', ['a=true b=true']],
  [ifBlock('.Values.c', '{{ fail "c" }}') + ifBlock('.Values.a', '{{ fail "a" }}'), 'c=true a=true', []],
])('%j keeps [%s] out of large candidates', (template, excluded, failing) => {
  const { space, failingOverrideSets } = trialRenders(template)
  expect(overridesText([...space.excludedOverrides])).toBe(excluded)
  expect(failingOverrideSets.map(overridesText)).toEqual(failing)
})

test('the APIs that templates ask for are offered, except those of OpenShift', () => {
  const ifServed = (api, body) => ifBlock(`.Capabilities.APIVersions.Has "${api}"`, body)
  const apis = ['a.io/v1', 'b.io/v1', 'c.io/v1', 'd.io/v1']
  const nested = apis.reduceRight((body, api) => ifServed(api, body), '')
  expect(trialRenders(nested + ifServed('route.openshift.io/v1', '')).space.apiVersions).toEqual(apis)
})
