// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the placeholders are test input
import { expect, test } from 'vitest'
import { application, manifest } from '../fixtures.ts'
import { dummyValueGuesses } from './dummy-value-guesses.ts'
import { prepare } from './prepare.ts'

const ELSEWHERE = { file: 'other.yaml', line: 1, column: 1 }
const guessAbout = (...manifests) => dummyValueGuesses(prepare(application('web', manifests), { variables: {} }))[0]
const SERVICE = manifest('Service', 'spec: {externalName: $HOST, ports: null}')

test('a dummy value may cause the findings at its field', () => {
  const { mayCause, assumption } = guessAbout(SERVICE)
  expect(mayCause({ place: assumption.place, object: 'Service default/web', message: '' })).toBe(true)
  expect(mayCause({ place: ELSEWHERE, object: 'Service default/web', message: '' })).toBe(false)
})

test.each([
  ['Service default/web', 'invalid value "host"', true],
  ['Service default/web', 'needs Secret shop/host', true],
  ['Service default/web', 'invalid hostname', false],
  ['Pod default/web', 'invalid hostname', true],
])(
  'where one template line prints many fields, a finding must quote the dummy value: %s, %s',
  (title, message, expected) => {
    expect(
      guessAbout({ ...SERVICE, placeOf: () => ELSEWHERE }).mayCause({ place: ELSEWHERE, object: title, message }),
    ).toBe(expected)
  },
)

test.each([
  ['name', 'ConfigMap default/flags-prod-v1', true],
  ['name', 'ConfigMap default/db-prod-v1', false],
  ['name', 'ConfigMap default/flags-prod-v2', false],
  ['name', 'Secret default/flags-prod-v1', false],
  ['namespace', 'ConfigMap default/flags-prod-v1', false],
])('whether a ConfigMap with a variable in its %s may be the missing %s: %s', (field, target, expected) => {
  const { mayCause } = guessAbout(
    manifest('ConfigMap', `metadata: {${field}: "flags-\${ENV}-v1"}`),
    manifest('Secret', '', 'secret.yaml'),
  )
  expect(mayCause({ rule: 'missing-object', place: ELSEWHERE, cause: { type: 'not-in-input', target } })).toBe(expected)
})

test('an assumption without a dummy value is no guess', () => {
  const assumptions = [{ topic: 'objects', subject: 'Secret default/db', message: 'exists' }]
  expect(dummyValueGuesses({ ...application('web', [SERVICE]), assumptions })).toEqual([])
})

test('encryption may cause only the findings in its file that quote its dummy value', () => {
  const { mayCause, assumption } = guessAbout(manifest('Secret', 'sops: {}'))
  const findings = [
    { place: assumption.place, message: 'has no key "encrypted"' },
    { place: assumption.place, message: 'is encrypted, and has no key "user"' },
    { place: ELSEWHERE, message: 'has no key "encrypted"' },
  ]
  expect(findings.map(mayCause)).toEqual([true, false, false])
})
