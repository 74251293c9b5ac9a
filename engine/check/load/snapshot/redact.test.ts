import { expect, test } from 'vitest'
import { base64OfText } from '../../../std/base64.ts'
import { jsonAtPath, jsonTextAt } from '../../../std/json-value.ts'
import { MASK } from '../../model/objects/secrets.ts'
import { object, podSpec } from '../fixtures.ts'
import { redacted, safeAnnotations, withValuesFilledIn } from './redact.ts'

const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration'
const MADE_UP = 'not-read-from-the-cluster'

test('copies of an object are dropped from its annotations, and a Secret keeps only the values of those of its tool', () => {
  const fields = 'metadata: {annotations: {note: a, kapp.k14s.io/original: b, meta.helm.sh/release-name: web}}'
  expect(safeAnnotations(object('Service', fields))).toEqual({ note: 'a', 'meta.helm.sh/release-name': 'web' })
  expect(safeAnnotations(object('Secret', fields))).toEqual({ note: MASK, 'meta.helm.sh/release-name': 'web' })
  expect(safeAnnotations(object('Secret.example.com', fields)).note).toBe('a')
})

test('the metadata keeps only what the simulation reads', () => {
  const kept = 'labels: {a: b}, ownerReferences: [{name: db}], finalizers: [keep], annotations: {note: a}'
  expect(redacted(object('Service shop/web', `metadata: {uid: one, ${kept}}, status: {}`), false)).toEqual(
    object('Service shop/web', `metadata: {${kept}}`),
  )
  expect(redacted(object('Namespace shop'), false)).toStrictEqual(object('Namespace shop'))
})

test.each([
  ['ResourceQuota', '{used: {pods: "1"}, hard: {pods: "2"}}', { used: { pods: '1' } }],
  ['Namespace', '{phase: Terminating, conditions: []}', { phase: 'Terminating' }],
  ['Namespace', '{phase: Active}', undefined],
  ['Pod', '{phase: Terminating}', undefined],
  ['ResourceQuota.example.com', '{used: {}}', undefined],
])('what %s keeps of the status %s', (kind, status, expected) =>
  expect(redacted(object(kind, `status: ${status}`), kind.includes('.')).status).toEqual(expected),
)

test('what kubectl applied is reduced to its fields, and to the values by which lists are merged', () => {
  const applied = {
    metadata: { name: 'web', finalizers: ['keep'] },
    spec: { ports: [{ port: 80, targetPort: 8080 }], type: null },
  }
  const live = {
    ...object('Service'),
    metadata: { name: 'web', annotations: { [LAST_APPLIED]: JSON.stringify(applied) } },
  }
  expect(JSON.parse(jsonTextAt(redacted(live, false), 'metadata', 'annotations', LAST_APPLIED))).toEqual({
    metadata: { name: true, finalizers: ['keep'] },
    spec: { ports: [{ port: 80, targetPort: true }], type: null },
  })
})

test.each([
  ['{manager: a, operation: Update}', undefined],
  ['{manager: a, operation: Apply, subresource: status}', undefined],
  [
    '{manager: a, operation: Apply, time: now}, {manager: b, operation: Update, subresource: scale}',
    [
      { manager: 'a', operation: 'Apply', fieldsV1: null },
      { manager: 'b', operation: 'Update', subresource: 'scale', fieldsV1: null },
    ],
  ],
])('the managers %s are kept only after a server-side apply', (entries, expected) => {
  const live = object('Service', `metadata: {managedFields: [${entries}]}`)
  expect(jsonAtPath(redacted(live, false), 'metadata', 'managedFields')).toEqual(expected)
})

test.each([
  ['ConfigMap', true],
  ['ValidatingAdmissionPolicy', false],
  ['ValidatingAdmissionPolicy.example.com', true],
])('whether a credential is masked in a %s', (kind, isMasked) => {
  const safe = redacted(object(kind, 'data: {notes: ["password=q7Zp2xLm9TfK"]}'), kind.includes('.'))
  expect(JSON.stringify(safe).includes('q7Zp2xLm9TfK')).toBe(!isMasked)
})

test.each([
  [MASK, 'one', 'one'],
  [MASK, undefined, MADE_UP],
  [MASK, ['one'], MADE_UP],
  ['old', 'new', 'old'],
  [`password=${MASK}`, undefined, `password=${MASK}`],
  [`a=1\npassword=${MASK}`, 'password=q7Zp2xLm9TfK\na=2', 'a=1\npassword=q7Zp2xLm9TfK'],
  [`use ${MASK} or ${MASK} now`, 'other\nuse one or two now', 'use one or two now'],
  [`use ${MASK} or ${MASK} now`, 'use one and two now', `use ${MASK} or ${MASK} now`],
  [`use ${MASK} now`, 'try one now', `use ${MASK} now`],
  [`use ${MASK} now`, 'use one later', `use ${MASK} now`],
  [`use ${MASK} now`, 'use now', `use ${MASK} now`],
])('the live value %j, with %j in the manifest, becomes %j', (live, next, expected) => {
  const configMap = (value: unknown) => ({ ...object('ConfigMap'), data: { value } })
  expect(withValuesFilledIn(configMap(live), configMap(next)).data).toEqual({ value: expected })
})

test('the items of a list are matched by their names, or else by their positions', () => {
  const live = object('Pod', podSpec(`env: [{name: B, value: "${MASK}"}], args: [a, "${MASK}"]`))
  const next = object('Pod', podSpec('env: [{name: A, value: one}, {name: B, value: two}], args: [b, three]'))
  expect(jsonAtPath(withValuesFilledIn(live, next), 'spec', 'containers', 0)).toMatchObject({
    env: [{ name: 'B', value: 'two' }],
    args: ['a', 'three'],
  })
})

test('a Secret gets the values of its manifest, and valid ones for its other keys', () => {
  const live = { ...object('Secret'), data: { a: MASK, b: MASK, c: MASK, '.dockerconfigjson': MASK } }
  expect(withValuesFilledIn(live, object('Secret', 'stringData: {a: one}, data: {b: dHdv}')).data).toEqual({
    a: base64OfText('one'),
    b: 'dHdv',
    c: base64OfText(MADE_UP),
    '.dockerconfigjson': base64OfText('{}'),
  })
})

test('masked binary data becomes valid base64', () => {
  const live = { ...object('ConfigMap'), binaryData: { a: MASK, b: `ab${MASK}`, c: 'dHdv' } }
  const madeUp = base64OfText(MADE_UP)
  expect(withValuesFilledIn(live, undefined).binaryData).toEqual({ a: madeUp, b: madeUp, c: 'dHdv' })
})

test('an object gets the dropped annotations back from its manifest, and loses its finalizers if it has none', () => {
  const live = object('Service', 'metadata: {finalizers: [keep]}')
  const next = object('Service', 'metadata: {annotations: {note: a, kapp.k14s.io/original: b}}')
  expect(withValuesFilledIn(live, next).metadata).toEqual({
    name: 'web',
    finalizers: ['keep'],
    annotations: { 'kapp.k14s.io/original': 'b' },
  })
  expect(withValuesFilledIn(live, object('Service'))).toEqual(live)
  expect(withValuesFilledIn(live, undefined).metadata).toEqual({ name: 'web' })
})
