/** What is assumed about admission webhooks and extension API servers, and when their Pods decide the outcome. */
import { expect, test } from 'vitest'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { withWebhookFailures, withWebhooksForUpgrade } from '../cluster/webhook-failures.ts'
import {
  apiObject,
  deployment,
  deployObjects,
  emptyCluster,
  inventoryOf,
  job,
  manifestOf,
  service,
  setupFor,
} from '../fixtures.ts'
import { extensionServerAssumptions } from './extension-servers.ts'
import { planCluster } from './plan.ts'
import { workloadsBehind } from './webhooks.ts'
import '../../../parts/index.ts'

const TO_GATE = { service: { name: 'gate', namespace: 'default', port: 80 } }
const GATE = [service('gate'), deployment('gate')]
const MODELLED = deployment('gate', { container: { image: 'registry.k8s.io/e2e-test-images/agnhost:2.53' } })
const EXTERNAL = service('gate', { type: 'ExternalName', externalName: 'gate.example.com' })

function webhook({ resources = ['secrets'], ...fields } = {}) {
  const rules = [{ apiGroups: ['*'], apiVersions: ['*'], operations: ['UPDATE'], resources }]
  const only = {
    name: 'gate.example.com',
    admissionReviewVersions: ['v1'],
    sideEffects: 'None',
    clientConfig: TO_GATE,
    rules,
    ...fields,
  }
  return apiObject('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', 'gate', { webhooks: [only] })
}

test.each([
  ['a Deployment', GATE, ['gate']],
  ['a Deployment and a Job', [...GATE, job('setup', { labels: { app: 'gate' } })], ['gate']],
  ['no Service', [deployment('gate')], []],
  ['a Service without a selector', [service('gate', { selector: undefined }), deployment('gate')], []],
  ['a Service with an empty selector', [service('gate', { selector: {} }), deployment('gate')], []],
  ['an ExternalName Service', [EXTERNAL, deployment('gate')], []],
])('the workloads behind a webhook with %s', (_title, objects, names) => {
  expect(workloadsBehind(inventoryOf(...objects), TO_GATE).map(({ name }) => name)).toEqual(names)
})

const ANSWER = /their failurePolicy applies/
const AVAILABILITY = /assumed to be available/

test.each([
  ['its Pods', false, [webhook(), ...GATE], ANSWER],
  ['no Pods', false, [webhook()], AVAILABILITY],
  ['a stand-in', true, [webhook(), ...GATE], ANSWER],
  ['a URL', true, [webhook({ clientConfig: { url: 'https://gate.example.com' } })], AVAILABILITY],
  ['an ExternalName Service', true, [webhook(), EXTERNAL], AVAILABILITY],
  ['no Pods', true, [webhook()], undefined],
  ['a modelled server', true, [webhook(), service('gate'), MODELLED], undefined],
])('what is assumed about a webhook with %s, in a preset: %s', (_title, isPreset, objects, assumed) => {
  const options = { environment: { config: DEFAULT_CONFIG, existing: [] } }
  const setup = planCluster(objects.map(manifestOf), options, emptyCluster().world, isPreset)
  expect(setup.assumptions.map(({ message }) => message)).toEqual(assumed ? [expect.stringMatching(assumed)] : [])
  expect(setup.assumedWebhooks).toHaveLength(assumed ? 1 : 0)
})

const UNREADY = deployment('gate', { container: { image: 'INVALID' } })
const deployed = (...objects) => deployObjects(objects, { timeout: 15_000 })

/** The assumption about each webhook, or else the type of the fact. */
const outcomesOf = (actions) =>
  actions.flatMap(({ fact }) => (fact.backends ? Object.values(fact.backends) : fact.type))

function outcomesAfterInstallation(cluster, laterManifests) {
  const { actions } = withWebhookFailures(cluster, laterManifests).replayRecording
  return outcomesOf(actions.slice(cluster.replayRecording.actions.length))
}

test.each([
  ['ready Pods', [webhook(), ...GATE], ['admits-if-reachable']],
  [
    'ready Pods and a rule for Leases',
    [webhook({ resources: ['leases'] }), ...GATE],
    ['admits-if-reachable', 'leases/due'],
  ],
  [
    'a rule for Leases whose failure is ignored',
    [webhook({ resources: ['leases'], failurePolicy: 'Ignore' }), ...GATE],
    ['admits-if-reachable'],
  ],
  [
    'a rule for Leases and Pods that are not ready',
    [webhook({ resources: ['leases'] }), service('gate'), UNREADY],
    ['admits'],
  ],
])('after the installation, a webhook with %s', (_title, objects, outcomes) => {
  expect(outcomesAfterInstallation(deployed(...objects))).toEqual(outcomes)
})

test('a webhook can fail if a later step applies its Pods', () => {
  const laterManifests = [manifestOf(deployment('gate'))]
  const cluster = deployObjects([webhook(), service('gate')], { laterManifests })
  expect(outcomesAfterInstallation(cluster, laterManifests)).toEqual(['admits-if-reachable'])
})

test.each([
  ['are ready and stay', GATE, GATE, 'admits-if-reachable'],
  ['are not ready', [service('gate'), UNREADY], GATE, 'admits'],
  ['leave the input', GATE, [], 'admits'],
])('in an upgrade, a webhook whose Pods %s', (_title, before, after, outcome) => {
  const { history, setup } = deployed(webhook(), ...before)
  const upgrade = withWebhooksForUpgrade(history, setup, setupFor([webhook(), ...after]))
  expect(outcomesOf(upgrade.actions.slice(-1))).toEqual([outcome])
})

const apiService = (spec) => apiObject('apiregistration.k8s.io/v1', 'APIService', 'metrics', { spec })
const definition = (strategy) =>
  apiObject('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'widgets', { spec: { conversion: { strategy } } })

test.each([
  ['an APIService with a Service', apiService(TO_GATE), ['spec.service']],
  ['a local APIService', apiService({}), []],
  ['a conversion webhook', definition('Webhook'), ['spec.conversion']],
  ['a CRD without conversion', definition('None'), []],
])('the assumptions about the server of %s', (_title, object, fields) => {
  const assumptions = extensionServerAssumptions({ input: inventoryOf(object), substitutes: new Map() })
  expect(assumptions.map(({ place }) => place.file)).toEqual(fields)
})

test('a conversion webhook that the simulation leaves out is not assumed a second time', () => {
  expect(extensionServerAssumptions(setupFor([definition('Webhook')]))).toEqual([])
})
