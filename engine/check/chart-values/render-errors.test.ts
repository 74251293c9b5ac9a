import { expect, test } from 'vitest'
import { overridesText, setting } from '../load/charts/fixtures.ts'
import { indexOfBreakingChange, requiredChanges } from './render-errors.ts'

test.each([
  ['auth.password is required', 'auth.password'],
  ["at '/auth': missing property 'password'", 'auth.password'],
  ['set a Password', 'db.password'],
  ['auth is incomplete', 'other'],
  ['auth.enabled is not supported', 'auth.enabled'],
  ['a password is needed if enabled', 'db.password'],
])('the refusal %j is first answered by setting %s', (rejection, path) => {
  const trials = { renderErrorOf: (changes) => (changes.length > 0 ? '' : rejection), trialOf: () => ({ rejection }) }
  const offered = setting({ 'auth.enabled': false, other: 'a', 'db.password': 'a', 'auth.password': 'a' }).overrides
  expect(requiredChanges(trials, [[{ releaseName: 'a' }, ...offered]]).map((change) => change.path.join('.'))).toEqual([
    path,
  ])
})

test.each([
  ['refused', 'a=1 b=1'],
  [undefined, undefined],
])('values of different candidates are combined only for a refusal: %s', (rejection, expected) => {
  const renderErrorOf = (changes) => ['a', 'b'].find((key) => !changes.some(({ path }) => path[0] === key)) ?? ''
  const required = requiredChanges({ renderErrorOf, trialOf: () => ({ rejection }) }, [
    setting({ b: 1 }).overrides,
    setting({ a: 1 }).overrides,
  ])
  expect(required && overridesText(required)).toBe(expected)
})

test.each([true, false])('the breaking change is found whether or not its template fails alone: %s', (failsAlone) => {
  const renderErrorOf = (changes, { onlyTemplates }) =>
    changes.includes('required') && changes.includes('b') && (failsAlone || !onlyTemplates) ? 'error' : 'other error'
  const trial = { renderError: 'error', failedTemplate: 'a.yaml' }
  expect(indexOfBreakingChange({ renderErrorOf }, ['required'], ['a', 'b', 'c', 'd'], trial)).toBe(1)
})
