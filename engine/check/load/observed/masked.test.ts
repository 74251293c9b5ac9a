import { expect, test } from 'vitest'
import { base64OfText } from '../../../std/base64.ts'
import type { JsonObject } from '../../../std/json-value.ts'
import { MASK } from '../../model/objects/secrets.ts'
import { object, podSpec } from '../fixtures.ts'
import { resourceOfKind } from './accept.ts'
import { withoutSecrets } from './masked.ts'

const PASSWORD = 'q7Zp2xLm9TfK'

const SECRET = object('Secret db', `data: {password: "${base64OfText(PASSWORD)}"}`)

function masked(objects: readonly JsonObject[], logs?: Readonly<Record<string, string>>) {
  const observed = objects.map((one) => ({
    resource: resourceOfKind(String(one.apiVersion), String(one.kind)),
    object: one,
  }))
  return withoutSecrets({ objects: observed, answered: [], logs })
}

test('a Secret keeps its keys, and the newline that `echo` adds to a value', () => {
  const secret = object(
    'Secret',
    `data: {a: "${base64OfText('one')}", b: "${base64OfText('two\n')}"}, stringData: {c: three}`,
  )
  const { data, stringData } = masked([secret]).objects[0]!.object
  expect(data).toEqual({ a: MASK, b: `${MASK}\n`, c: MASK })
  expect(stringData).toBeUndefined()
})

test.each([
  ['a variable', [SECRET, object('Pod', podSpec(`env: [{name: A, value: ${PASSWORD}}]`))]],
  ['a ConfigMap', [SECRET, object('ConfigMap', `data: {a: "use ${PASSWORD}"}`)]],
  ['an Event', [SECRET, object('Event', `message: "refused ${PASSWORD}"`)]],
  ['a flag, without a Secret', [object('Pod', podSpec(`args: [run, --password=${PASSWORD}]`))]],
  ['the word after a flag, without a Secret', [object('Pod', podSpec(`command: [run, --password, ${PASSWORD}]`))]],
  ['a URL, without a Secret', [object('ConfigMap', `data: {a: "postgres://web:${PASSWORD}@db"}`)]],
  ['the output of a probe, without a Secret', [object('Event', `reason: Unhealthy, message: "password=${PASSWORD}"`)]],
  [
    'a termination message, without a Secret',
    [object('Pod', `status: {containerStatuses: [{state: {terminated: {message: "password=${PASSWORD}"}}}]}`)],
  ],
])('a password is masked in %s', (_name, objects) => expect(JSON.stringify(masked(objects))).not.toContain(PASSWORD))

test('a log loses the values of Secrets, and other credentials', () =>
  expect(masked([SECRET], { web: `got ${PASSWORD}\npassword=Xw81kPq0Lz` }).logs).toEqual({
    web: `got ${MASK}\npassword=${MASK}`,
  }))

test('a field that the cluster matches with others is not masked, and such an object is not copied', () => {
  const pod = object('Pod', `metadata: {labels: {a: ${PASSWORD}}}, ${podSpec('args: [serve]')}`)
  expect(masked([SECRET, pod]).objects[1]!.object).toBe(pod)
})
