import { expect, test } from 'vitest'
import { explainCondition } from '../../check/checks/explain/explain.ts'
import '../../parts/index.ts'
import { checkWith, object, pod, snapshotWith } from '../../check/checks/fixtures.ts'

const conditionOf = (text: string) => checkWith(`expect: [{always: ${text}}]`).expect[0].condition

const WIDGET = 'apiVersion: example.com/v1, kind: Widget'
const schema = {
  properties: {
    spec: {
      properties: {
        parts: { items: { properties: { name: {}, size: {} } } },
        labels: { additionalProperties: { properties: { text: {} } } },
        free: { 'x-kubernetes-preserve-unknown-fields': true },
        template: { 'x-kubernetes-embedded-resource': true },
      },
    },
  },
}
const definition = (group: string, kind: string, openAPIV3Schema: object) =>
  object('CustomResourceDefinition', `${kind.toLowerCase()}s.${group}`, {
    spec: { group, names: { kind }, versions: [{ name: 'v1', schema: { openAPIV3Schema } }] },
  })

const PARTS = [
  { name: 'a', size: 1 },
  { name: 'b', size: 2 },
]
const tolerations = [{ key: 'a' }, { key: 'b' }]
const snapshot = snapshotWith(
  definition('a.example.com', 'Widget', {}),
  definition('example.com', 'Gadget', {}),
  definition('example.com', 'Widget', schema),
  object('Widget', 'a', { spec: { parts: PARTS, free: { conditions: [{ type: 'A' }, { type: 'B' }], list: [1, 2] } } }),
  object('Service', 'web', { spec: { ports: [{ port: 80 }, { port: 443, name: 'https' }] } }),
  object('Secret', 'db', { data: { a: 'YQ==' } }, { annotations: { copy: 'YQ==' }, labels: { app: 'db' } }),
  pod('web', { tolerations, hostname: 'x'.repeat(81), subdomain: 'x'.repeat(78), overhead: { cpu: '1' } }),
  pod('api'),
)

test.each([
  `{${WIDGET}, spec: {parts: [{name: b}]}}`,
  `{${WIDGET}, spec: {free: {conditions: [{type: B}], list: [1, 2]}}}`,
  '{kind: Service, spec: {ports: [{port: 443}]}}',
  '{kind: Service, spec: {ports: [{name: https}], selector: {}, publishNotReadyAddresses: false, clusterIP: ""}}',
  '{kind: Pod, spec: {tolerations: [{key: a}, {}]}}',
])('%s is true', (text) => {
  expect(conditionOf(text).evaluate(snapshot).mustHold).toBe(true)
})

test.each([
  [`{${WIDGET}, spec: {parts: [{name: b, size: 1}]}}`, 'spec.parts[name=b].size is 2, but should be 1'],
  [`{${WIDGET}, spec: {parts: [{size: 1}]}}`, 'spec.parts is a list of 2 items'],
  [`{${WIDGET}, spec: {parts: []}}`, 'spec.parts is a list of 2 items'],
  [`{${WIDGET}, spec: {free: {list: [2, 1]}}}`, 'spec.free.list[0] is 1'],
  [`{${WIDGET}, spec: {free: {other: 0}}}`, 'spec.free.other is absent'],
  [`{${WIDGET}, spec: {free: null}}`, 'spec.free is present, but should be absent'],
  ['{kind: Service, spec: {ports: [{port: 8080}]}}', 'spec.ports[port=8080] is absent'],
  [
    '{kind: Service, metadata: {name: web}, spec: {ports: [{name: http}]}}',
    'spec.ports[0].name is "", but should be http',
  ],
  ['{kind: Service, spec: {sessionAffinityConfig: {}}}', 'spec.sessionAffinityConfig is absent'],
  [
    '{kind: Pod, metadata: {name: web}, spec: {tolerations: [{key: b}]}}',
    'Pod web: spec.tolerations is a list of 2 items',
  ],
  ['{kind: Pod, metadata: {name: web}, spec: {overhead: {cpu: 999m}}}', 'spec.overhead.cpu is "1"'],
  ['{kind: Pod, metadata: {name: web}, spec: {hostname: a}}', 'is a text of 81 characters'],
  ['{kind: Pod, metadata: {name: web}, spec: {subdomain: a}}', `is ${'x'.repeat(78)}`],
  ['{kind: Pod, spec: {nodeName: a}}', 'none of 2 objects matches. Pod api'],
  ['{kind: Secret, data: {b: Yg==}}', 'data.b is absent'],
  ['{kind: Secret, metadata: {annotations: {copy: b}}}', 'does not have the expected value'],
  ['{kind: Secret, type: Opaque}', 'type is "", but should be Opaque'],
])('%s is false: %s', (text, words) => {
  expect(conditionOf(text).evaluate(snapshot).mayHold).toBe(false)
  expect(explainCondition(conditionOf(text), snapshot, true).message).toContain(words)
})

test.each([
  [
    `{${WIDGET}, spec: {parts: [{name: a}], labels: {a: {text: b}}, free: {a: {b: c}}, template: {kind: A}}}`,
    undefined,
  ],
  [`{${WIDGET}, spec: {parts: [{nmae: a}]}}`, { field: 'spec.parts[0].nmae', suggestion: 'name' }],
  [`{${WIDGET}, spec: {labels: {a: {b: c}}}}`, { field: 'spec.labels.a.b' }],
  ['{apiVersion: example.com/v2, kind: Widget}', { type: 'unknown-custom-kind' }],
  ['{kind: Pod, metadata: {name: debug, labels: {app: web}}}', undefined],
  ['{kind: Pod, metadata: {name: wbe, labels: {app: web}}}', { type: 'value-never-seen', suggestion: 'web' }],
  ['{kind: Pod, metadata: {name: wbe, annotations: {a: b}}}', { type: 'unmatched-object', suggestion: 'web' }],
  ['{kind: Pod, metadata: {name: web, labels: {app: db}}, spec: {nodeName: a}}', { suggestion: undefined }],
  ['{kind: Pod, spec: {hostname: Evictd, volumes: [{name: mian, emptyDir: {}}]}}', undefined],
  ['{kind: Pod, spec: {containers: [{name: main, image: mian}]}}', undefined],
  ['{kind: Pod, status: {message: Redy, conditions: [{message: Redy}], reason: Evicted123}}', undefined],
  ['{kind: Pod, status: {reason: Evictedxy}}', { field: 'PodStatus.reason', suggestion: 'Evicted' }],
  ['{kind: Event, reason: Evicted}', { type: 'unmatched-object' }],
])('%s has the likely typo %j', (text, expected) => {
  const mismatches = conditionOf(text).references.flatMap(({ matches, mismatchIn }) =>
    matches(snapshot) ? [] : mismatchIn(snapshot),
  )
  expect(mismatches).toMatchObject(expected ? [expected] : [])
})
