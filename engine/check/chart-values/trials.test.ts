import { describe, expect, test } from 'vitest'
import { ifBlock, setting, webRenderer } from '../load/charts/fixtures.ts'
import { deployment } from '../load/discovery/fixtures.ts'
import { candidateOf, changesOf, includesAllChanges, trialsOf } from './trials.ts'

test('a candidate survives being split into changes', () => {
  const candidate = { ...setting({ a: 1 }), releaseName: 'shop', apiVersions: ['a.io/v1'] }
  expect(candidateOf(changesOf(candidate))).toEqual(candidate)
  expect(candidateOf(changesOf(setting({})))).toStrictEqual({ overrides: [] })
})

test("a trial has only the failures, branches and workloads that the user's own values lack", () => {
  const renderer = webRenderer('', ifBlock('true', deployment('a')), {
    'templates/b.yaml': ifBlock('.Values.b', deployment('b')),
  })
  const failuresOf = (candidate) => ({
    rendered: renderer.render(candidate),
    isSimulated: true,
    failures: [{ key: 'own' }, ...candidate.overrides.map(() => ({ key: 'new' }))],
  })
  const trials = trialsOf(renderer, { failuresOf })
  expect(trials.trialOf(setting({ b: true }).overrides)).toEqual({
    failures: [{ key: 'new' }],
    branches: [2],
    workloads: [expect.any(Number), expect.any(Number)],
    hasObjects: true,
    renderError: '',
  })
  expect(trials.simulations()).toBe(1)
})

test.each([
  [{ a: 1 }, true],
  [{ a: 2 }, false],
  [{ a: 1, c: 1 }, false],
])('whether a=1 and b=1 include %j: %s', (values, expected) => {
  expect(includesAllChanges(changesOf(setting({ a: 1, b: 1 })), changesOf(setting(values)))).toBe(expected)
})

describe('the error of a render', () => {
  const renderer = webRenderer(
    '',
    ifBlock('.Values.refuses', '{{ fail "no" }}') + ifBlock('.Values.breaks', '{{ .Values.a.b }}'),
    {
      'templates/b.yaml': ifBlock('not .Values.isEmpty', deployment('b')),
    },
  )
  const trials = trialsOf(renderer, {
    failuresOf: (candidate) => ({ rendered: renderer.render(candidate), failures: [] }),
  })

  test.each([
    ['refuses', /^execution error .*: no$/, 'a.yaml'],
    ['breaks', /nil pointer/, 'a.yaml'],
    ['isEmpty', /^$/, undefined],
  ])('with the value %s is %s, in the template %s', (key, error, failedTemplate) => {
    const trial = trials.trialOf(changesOf(setting({ [key]: true })))
    expect(trial).toMatchObject({ renderError: expect.stringMatching(error), failedTemplate, hasObjects: false })
  })

  test('is not seen if only another template is rendered', () => {
    const changes = changesOf(setting({ breaks: true }))
    expect(trials.renderErrorOf(changes)).not.toBe('')
    expect(trials.renderErrorOf(changes, { onlyTemplates: 'b.yaml' })).toBe('')
  })
})
