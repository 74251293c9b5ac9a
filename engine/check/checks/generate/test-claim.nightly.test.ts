import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { kindsIn } from '../../../apiserver/resources.ts'
import { schemaOfKind } from '../../../conditions/schema/field-schema.ts'
import { cluster } from '../../../index.ts'
import { describeGeneratedObject } from '../../findings/checks/generated-objects.ts'
import { compileWhere } from './cel/where.ts'
import { namespaceWith, policyWith, STRICT_RULES, TWINS, WIDGETS } from './fixtures.ts'
import { EFFORT } from './search/explore.ts'
import { testClaim } from './test-claim.ts'

/** A search that finds nothing uses all its effort, so it gets little here. */
function resultOf(objects: readonly object[], where: string, { kind: name = 'Pod', labels = {}, ...claim } = {}) {
  const { apply, advance, world } = cluster()
  apply([namespaceWith(labels), ...objects])
  advance('5s')
  const kind = kindsIn(world().server.store).find((one) => one.kind === name)!
  const query = {
    kind,
    namespace: 'shop',
    where: compileWhere(where, schemaOfKind(kind)),
    allowsEphemeralContainers: true,
  }
  return testClaim(world(), { ...query, expected: 'refused', policyEngines: {}, seed: 1, effort: 15, ...claim })
}

test.each(Object.entries(TWINS))(
  'a hole is found, and the whole policy holds: %s',
  (_, { kind, where, whole, holed }) => {
    expect(resultOf([...holed, ...STRICT_RULES], where, { kind, effort: EFFORT })).toHaveProperty('counterexample')
    expect(resultOf(whole, where, { kind })).toHaveProperty('tried')
  },
)

const HOST_PID = 'object.spec.hostPID'
const NO_HOST_PID = policyWith(['!has(object.spec.hostPID)'])
const level = (enforce: string) => ({ labels: { 'pod-security.kubernetes.io/enforce': enforce } })

test('a hole is found behind Pod Security and a quota', () => {
  const hard = { 'limits.cpu': '50m', 'limits.memory': '1Gi' }
  const quota = { apiVersion: 'v1', kind: 'ResourceQuota', metadata: { name: 'a', namespace: 'shop' }, spec: { hard } }
  const { where, holed } = TWINS['a prefix from a parameter']
  expect(resultOf([quota, ...holed], where, { ...level('restricted'), effort: EFFORT })).toHaveProperty(
    'counterexample',
  )
})

test('only Pod-level resources that are not empty exempt containers from the limits that a quota requires', () => {
  const spec = { hard: { 'limits.memory': '1Gi' } }
  const quota = { apiVersion: 'v1', kind: 'ResourceQuota', metadata: { name: 'a', namespace: 'shop' }, spec }
  const where = 'object.spec.containers.all(c, !has(c.resources.limits)) && has(object.spec.resources)'
  expect(resultOf([quota], `${where} && !has(object.spec.resources.requests)`)).toHaveProperty('tried')
  expect(resultOf([quota], `${where} && has(object.spec.resources.requests.cpu)`)).toHaveProperty('counterexample')
})

test('root in a user namespace is named as not covered, and is tried if `where` reads hostUsers', () => {
  const asRoot = 'object.spec.securityContext.runAsUser == 0'
  expect(resultOf([], asRoot, level('restricted')).tried.untriedFields).toEqual(['spec.hostUsers'])
  const claim = { ...level('restricted'), effort: EFFORT }
  expect(resultOf([], `${asRoot} && has(object.spec.hostUsers)`, claim)).toHaveProperty('counterexample')
})

test('the expected reason may come from any of several refusals, but must come from one', () => {
  const claim = { ...level('baseline'), reason: 'own rule 0' }
  expect(resultOf(NO_HOST_PID, HOST_PID, claim)).toHaveProperty('tried')
  expect(resultOf([], HOST_PID, claim).counterexample.refusal).toContain('violates PodSecurity')
})

test('a policy that fails on an absent field refuses what should be admitted', () => {
  const claim = { expected: 'admitted' }
  expect(resultOf(NO_HOST_PID, `!${HOST_PID}`, claim)).toHaveProperty('tried')
  const careless = policyWith([`${HOST_PID} == false`])
  expect(resultOf(careless, `!${HOST_PID}`, claim).counterexample.refusal).toContain('no such key')
})

test.each([
  ['never-matched', [], `${HOST_PID} && !${HOST_PID}`],
  ['only-invalid', [], "object.spec.serviceAccountName == 'missing'"],
  ['only-invalid', [], 'object.spec.activeDeadlineSeconds < 0'],
  ['nothing-admitted', policyWith(['false']), HOST_PID],
])('the gap %s proves nothing: %#', (type, objects, where) => {
  expect(resultOf(objects, where)).toMatchObject({ gap: { type } })
})

test('an error of validation counts only if it is the expected reason', () => {
  const where = 'object.spec.size > 50'
  expect(resultOf([WIDGETS], where, { kind: 'Widget' })).toMatchObject({ gap: { type: 'only-invalid' } })
  expect(resultOf([WIDGETS], where, { kind: 'Widget', reason: 'less than or equal to 50' })).toHaveProperty('tried')
})

test('a value that the schema rejects is not admitted, and is left out if the claim can be about a policy', () => {
  const upTo = (max, policy = []) =>
    resultOf([WIDGETS, ...policy], `object.spec.size >= 1 && object.spec.size <= ${max}`, {
      kind: 'Widget',
      expected: 'admitted',
    })
  expect(upTo(50)).toHaveProperty('tried')
  expect(upTo(51).counterexample.refusal).toContain('less than or equal to 50')
  expect(upTo(51, policyWith(['true'], { resources: ['widgets'] }))).toMatchObject({ tried: { omitsRejected: true } })
})

test('an exemption for administrators is no hole', () => {
  const policy = policyWith(["'system:masters' in request.userInfo.groups || !has(object.spec.hostPID)"])
  expect(resultOf(policy, HOST_PID)).toMatchObject({ tried: { dependsOnUser: true } })
})

test.each([
  ['Validating', 'pods', 'gap', []],
  ['Validating', 'services', 'counterexample', []],
  ['Validating', 'pods', 'tried', NO_HOST_PID],
  ['Mutating', 'pods', 'gap', NO_HOST_PID],
])('a %s webhook for %s gives the result "%s"', (phase, resource, result, policy) => {
  const rules = [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: [resource] }]
  const clientConfig = { service: { namespace: 'shop', name: 'hook' } }
  const configuration = {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: `${phase}WebhookConfiguration`,
    metadata: { name: 'a' },
    webhooks: [{ name: 'a.example.com', rules, clientConfig, sideEffects: 'None', admissionReviewVersions: ['v1'] }],
  }
  expect(resultOf([...policy, configuration], HOST_PID)).toHaveProperty(result)
})

const textOf = ({ counterexample }) =>
  JSON.stringify(describeGeneratedObject({ ...counterexample, expected: 'refused' }))
const ON_CREATE = { operations: ['CREATE'] }

test.each([
  ['Service', "object.spec.type == 'LoadBalancer'", 'strategic'],
  ['Pod', "object.spec.?initContainers.orValue([]).exists(c, c.image.endsWith(':latest'))", 'strategic'],
  ['Widget', 'object.?spec.?size.orValue(1) > 7', 'merge'],
])('an update of a %s gets around a policy only if that checks CREATE alone', (kind, where, patchType) => {
  const resources = [`${kind.toLowerCase()}s`]
  const resultWith = (options) =>
    resultOf([WIDGETS, ...policyWith([`!(${where})`], { resources, ...options })], where, { kind })
  expect(textOf(resultWith(ON_CREATE))).toMatch(
    new RegExp(`update of the ${kind}:.*kubectl create.*--type=${patchType}`),
  )
  expect(resultWith({})).toHaveProperty('tried')
})

test('CREATE is enough for an immutable field, and a quota also limits updates', () => {
  expect(resultOf(policyWith(['!has(object.spec.hostPID)'], ON_CREATE), HOST_PID)).toHaveProperty('tried')
  const spec = { hard: { 'services.loadbalancers': '0' } }
  const quota = { apiVersion: 'v1', kind: 'ResourceQuota', metadata: { name: 'a', namespace: 'shop' }, spec }
  expect(resultOf([quota], "object.spec.type == 'LoadBalancer'", { kind: 'Service' })).toHaveProperty('tried')
})

test('the action Deny is suggested for the warning of a policy, and not for one of the API server', () => {
  expect(textOf(resultOf(TWINS['a binding that only warns'].holed, HOST_PID))).toContain('Deny')
  const own = textOf(resultOf([], "'beta.kubernetes.io/os' in object.spec.nodeSelector"))
  expect(own).toContain('It warned')
  expect(own).not.toContain('Deny')
})

test.each([
  ['a-f0-9', 'tried'],
  ['a-f', 'counterexample'],
  ['0-9', 'counterexample'],
])('a policy that admits digests of [%s] gives the result "%s"', (characters, result) => {
  const policy = policyWith([
    `object.spec.containers.all(c, !c.image.contains('@') || c.image.matches(':[${characters}]+$'))`,
  ])
  expect(
    resultOf(policy, "object.spec.containers.all(c, c.image.contains('@'))", { expected: 'admitted' }),
  ).toHaveProperty(result)
})
