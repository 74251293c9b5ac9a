import { expect, test } from 'vitest'
import { jsonListAt } from '../../../std/json-value.ts'
import { kindOf } from '../../model/objects/identity.ts'
import { manifest, object, podSpec } from '../fixtures.ts'
import { livePoliciesFor, liveWebhooksFor, unservedTypesOf, withCreationExempt } from './admission.ts'
import { snapshotWith } from './fixtures.ts'

const rule = (operation: string, group: string, resource: string): string =>
  `{operations: ["${operation}"], apiGroups: ["${group}"], resources: ["${resource}"]}`

const SERVICE = manifest('Service shop/web')

test.each([
  [rule('CREATE', '', 'services'), SERVICE, true],
  [rule('UPDATE', '*', '*/*'), SERVICE, true],
  [rule('DELETE', '', 'services'), SERVICE, false],
  [rule('CREATE', 'apps', 'services'), SERVICE, false],
  [rule('CREATE', '', 'pods'), SERVICE, false],
  [rule('CREATE', '', 'pods'), manifest('Job', `spec: {template: {${podSpec()}}}`), true],
  [rule('CREATE', 'example.com', 'anything'), manifest('Widget'), true],
])('whether a webhook with the rule %s concerns a manifest (%#)', (text, concerned, expected) => {
  const objects = [object('ValidatingWebhookConfiguration', `webhooks: [{rules: [${text}]}]`)]
  expect(liveWebhooksFor(snapshotWith({ objects }), [concerned])).toHaveLength(Number(expected))
})

const POLICY = 'ValidatingAdmissionPolicy'
const BINDING = 'ValidatingAdmissionPolicyBinding'

const policyFields = (operation: string, more = ''): string =>
  `spec: {matchConstraints: {resourceRules: [${rule(operation, '', 'services')}]}, ${more}}`

const withParameters = (kind: string): string => `paramKind: {apiVersion: v1, kind: ${kind}}`

test.each([
  ['', '', [POLICY, BINDING]],
  ['validations: [{expression: "request.userInfo.username == \'a\'"}]', '', 'policy-reads-user'],
  [withParameters('ConfigMap'), 'paramRef: {name: limits}', ['ConfigMap', POLICY, BINDING]],
  [withParameters('ConfigMap'), 'paramRef: {name: limits, namespace: other}', ['ConfigMap', POLICY, BINDING]],
  [withParameters('ConfigMap'), 'paramRef: {name: unread}', 'policy-lacks-parameters'],
  [withParameters('ConfigMap'), 'paramRef: {name: limits, namespace: unread}', 'policy-lacks-parameters'],
  [withParameters('Secret'), 'paramRef: {name: limits}', 'policy-lacks-parameters'],
])('a live policy with %j and a binding with %j', (ofPolicy, ofBinding, expected) => {
  const objects = [
    ...['ConfigMap shop/limits', 'ConfigMap shop/more', 'ConfigMap other/limits', 'Secret shop/limits'].map((title) =>
      object(title),
    ),
    object(POLICY, policyFields('*', ofPolicy)),
    object(BINDING, `spec: {policyName: web, ${ofBinding}}`),
  ]
  const snapshot = snapshotWith({ objects })
  expect(livePoliciesFor(snapshot, [SERVICE]).map((one) => one.obstacle ?? one.objects.map(kindOf))).toEqual([expected])
  expect(livePoliciesFor(snapshot, [manifest('Secret')])).toEqual([])
})

test.each([
  ['treats both alike', policyFields('*'), '', SERVICE, false],
  ['also matches updates', policyFields('UPDATE'), '', SERVICE, false],
  ['matches only creations', policyFields('CREATE'), '', SERVICE, true],
  ['reads oldObject', policyFields('*', 'validations: [{expression: "oldObject == null"}]'), '', SERVICE, true],
  [
    'is bound only to creations',
    policyFields('*'),
    `matchResources: {resourceRules: [${rule('CREATE', '', '*')}]}`,
    SERVICE,
    true,
  ],
  [
    'judges a hook',
    policyFields('CREATE'),
    '',
    manifest('Service', 'metadata: {annotations: {helm.sh/hook: pre-upgrade}}'),
    false,
  ],
])(
  'whether the creation of a live object is exempt from a policy that %s',
  (_name, fields, ofBinding, live, isExempt) => {
    const objects = [manifest(POLICY, fields), manifest(BINDING, `spec: {policyName: web, ${ofBinding}}`)]
    const conditions = withCreationExempt(objects, [live]).map(
      (one) => jsonListAt(one.object, 'spec', 'matchConditions').length,
    )
    expect(conditions).toEqual([Number(isExempt), 0])
  },
)

const CORE = { apiVersion: 'v1' }

test.each([
  ['the APIs were not read', [], [], false],
  ['its group is not served', [CORE, { apiVersion: 'other.com/v1', kinds: ['Widget'] }], [], true],
  ['its group lacks the kind', [CORE, { apiVersion: 'example.com/v1', kinds: ['Gadget'] }], [], true],
  ['another version has the kind', [CORE, { apiVersion: 'example.com/v2', kinds: ['Widget'] }], [], false],
  ['its group did not answer', [CORE, { apiVersion: 'example.com/v1' }], [], false],
  ['the files define it', [CORE], ['Widget'], false],
  ['the files define another kind', [CORE], ['Gadget'], true],
])('whether a custom resource is unserved if %s', (_name, apis, defined, isUnserved) => {
  const crds = defined.map((kind) =>
    manifest('CustomResourceDefinition', `spec: {group: example.com, names: {kind: ${kind}}}`),
  )
  expect(unservedTypesOf(snapshotWith({ apis }), [manifest('Widget'), manifest('Deployment')], crds)).toHaveLength(
    Number(isUnserved),
  )
})
