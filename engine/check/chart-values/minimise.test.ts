import { expect, test } from 'vitest'
import { ifBlock, setting, webRenderer } from '../load/charts/fixtures.ts'
import { deployment } from '../load/discovery/fixtures.ts'
import { failedTemplateOf } from './evaluate/failed-template.ts'
import { minimalCause } from './minimise.ts'

const failure = { key: 'failure', template: 'a.yaml', finding: { place: { file: 'web/templates/a.yaml' } } }
const lettersOf = (changes) => changes.map(({ path }) => path).join('')

/** Each letter sets one value. The patterns say which letters fail in the template alone, and in the whole chart. */
function minimise(inTemplate, inChart) {
  const wholeTrials = new Set()
  const trialOf = (changes, { onlyTemplates, skipsSimulation }) => {
    expect(skipsSimulation).toBe(true)
    if (!onlyTemplates) wholeTrials.add(lettersOf(changes))
    return { failures: (onlyTemplates ? inTemplate : inChart).test(lettersOf(changes)) ? [failure] : [] }
  }
  const changes = [...'pqrstuvw'].flatMap((key) => setting({ [key]: true }).overrides)
  const cause = minimalCause({ trialOf }, { changes, failure, likelyCauses: [], required: [] })
  return { cause: lettersOf(cause), wholeTrials: [...wholeTrials] }
}

test('the whole chart only confirms the cause that one template shows', () => {
  expect(minimise(/s/, /s/)).toEqual({ cause: 's', wholeTrials: ['pqrstuvw', 's', ''] })
})

test.each([/never/, /.*/, /q/, /q.*s.*v/])('a template that fails alone with %s does not mislead', (inTemplate) => {
  expect(minimise(inTemplate, /q.*v/).cause).toBe('qv')
})

test.each(['{{ fail "no" }}', '{{ .Values.no.such }}', 'a: b: c'])(
  'a template with %s is named, and can be left out',
  (text) => {
    const { render } = webRenderer('', deployment('a'), {
      'templates/db/b.yaml': ifBlock('.Values.b', text),
      'templates/c.yaml': deployment('c'),
    })
    expect(failedTemplateOf(render(setting({ b: true })))).toBe('db/b.yaml')
    expect(render({ ...setting({ b: true }), onlyTemplates: 'c.yaml' }).manifests).toHaveLength(1)
  },
)
