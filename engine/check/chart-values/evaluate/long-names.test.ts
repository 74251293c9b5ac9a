import { expect, test } from 'vitest'
import { LONG_NAME_FIX } from '../../findings/values/search-text.ts'
import { configMap } from '../../load/discovery/fixtures.ts'
import { firstFailure, serviceWith } from './fixtures.ts'

const NAME = '{{ .Release.Name }}-metrics-server'
const labelled = (name, value) => configMap(`${name}, labels: {a: "${value}"}`)

test.each([
  [
    'the object that has the name',
    [labelled('a', NAME), serviceWith('ports: [{port: 80}]').replace('name: s', `name: ${NAME}`)],
    ['Service'],
  ],
  ['the first of two references', [labelled('a', NAME), labelled('b', NAME)], ['ConfigMap']],
])('an overlong name is reported at %s', (_, objects, kinds) => {
  const candidate = { overrides: [], releaseName: 'r'.repeat(53) }
  const failures = firstFailure('', objects.join('---\n'), candidate).failuresOf(candidate)
  expect(failures.map(({ finding }) => finding.object.split(' ')[0])).toEqual(kinds)
  expect(failures[0].finding.fix).toBe(LONG_NAME_FIX)
})
