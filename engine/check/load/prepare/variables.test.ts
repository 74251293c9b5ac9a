// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the placeholders are test input
import { expect, test } from 'vitest'
import { object, podSpec } from '../fixtures.ts'
import { typeAt, withVariables } from './variables.ts'

const VARIABLES = { COUNT: '3', ON: 'true', OFF: 'false', EMPTY: '', NAME: 'shop' }

function substitute(kind, fields) {
  const unresolved = []
  return { result: withVariables(object(kind, fields), VARIABLES, (name) => unresolved.push(name)), unresolved }
}

test.each([
  ['Deployment', 'spec: {replicas: $COUNT, paused: $ON}', 'spec: {replicas: 3, paused: true}'],
  ['Deployment', 'spec: {replicas: $NAME, paused: $NAME}', 'spec: {replicas: shop, paused: shop}'],
  ['Database', 'metadata: {labels: {a: $COUNT, b: $ON}}', 'metadata: {labels: {a: "3", b: "true"}}'],
  [
    'Database',
    'spec: {a: $COUNT, b: $OFF, c: "3", env: [{value: $COUNT}]}',
    'spec: {a: 3, b: false, c: "3", env: [{value: "3"}]}',
  ],
  [
    'Database',
    'spec: ["${EMPTY:-a}", "${EMPTY-a}", "${NAME:-a}", "${UNSET:=a}", $EMPTY, "${constructor:-a}"]',
    'spec: [a, "", shop, a, "", a]',
  ],
  ['ConfigMap', 'data: {a: "${NAME} $NAME ${UNSET:-a} ${EMPTY:-b}"}', 'data: {a: "shop $NAME ${UNSET:-a} b"}'],
  ['Pod', 'spec: {containers: [{workingDir: my $NAME}]}', 'spec: {containers: [{workingDir: my shop}]}'],
])('a %s with %s gets the values', (kind, fields, expected) =>
  expect(substitute(kind, fields)).toEqual({ result: object(kind, expected), unresolved: [] }),
)

test.each([
  ['Pod', podSpec('args: [$UNSET]')],
  ['Pod', podSpec('env: [{value: $UNSET}]')],
  ['Pod', podSpec('workingDir: "$UNSET\\n"')],
  ['Pod', 'metadata: {annotations: {a: $UNSET}}'],
  ['StorageClass', 'parameters: {a: $UNSET}'],
  ['Database', 'spec: {query: select $UNSET, message: $UNSET, escaped: $$NAME}'],
  ['Database', 'spec: $NAME'],
  ['CustomResourceDefinition', 'spec: {group: $NAME}'],
  ['Pod', 'metadata: {name: $NAME, labels: {kustomize.toolkit.fluxcd.io/substitute: disabled}}'],
  ['Pod', 'metadata: {name: $NAME, annotations: {kustomize.toolkit.fluxcd.io/substitute: disabled}}'],
])('a %s with %s stays as it is', (kind, fields) =>
  expect(substitute(kind, fields)).toEqual({ result: object(kind, fields), unresolved: [] }),
)

test.each([
  ['Secret', 'data: {a: $UNSET}', `data: {a: ${btoa('placeholder')}}`],
  ['Database', 'spec: {value: $NAME-$UNSET}', 'spec: {value: shop-unset}'],
  ['Pod', podSpec('env: [{name: $UNSET}]'), podSpec('env: [{name: unset}]')],
])('a %s with %s gets a dummy value', (kind, fields, expected) =>
  expect(substitute(kind, fields)).toEqual({ result: object(kind, expected), unresolved: ['UNSET'] }),
)

test.each(['spec', 'spec.unknown', 'spec.unknown.inner', 'spec.hostname.inner'])(
  '%s is no scalar field of a Pod',
  (path) => expect(typeAt(object('Pod'), path.split('.'))).toBeUndefined(),
)
