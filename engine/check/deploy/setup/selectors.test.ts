import { expect, test } from 'vitest'
import { matchesExceptForTypos } from '../../../links/names/near-misses.ts'
import {
  apiObject,
  autoscaler,
  deployment,
  inventoryOf,
  job,
  peersWith,
  removing,
  service,
  setupFor,
  statefulSet,
} from '../fixtures.ts'
import '../../../parts/index.ts'

const API = deployment('api')
const REMOVED = { ...deployment('store'), apiVersion: 'extensions/v1beta1' }
const SEPARATE = 'they were assumed to be deployed separately.'
const NEIGHBOUR = 'another application in the input has them.'
const error = (intended) => ({ isAssumedToExist: false, intended })
const UNCONFIRMED = { isAssumedToExist: true, intended: undefined }

function expectOutcome(setup, reason, cause) {
  expect(setup.assumptions.at(-1)?.message.split('; ')[1]).toBe(reason)
  expect(setup.findings).toMatchObject(cause ? [{ cause }] : [])
  expect(setup.expectedToFail.size).toBe(cause && !reason ? 1 : 0)
  expect(setup.withUnknownReadiness.size).toBe(1)
}

test.each([
  ['no workloads', [], {}, SEPARATE, undefined],
  ['a described cluster', [], { isClosed: true }, undefined, error()],
  ['other workloads', [API], { neighbours: inventoryOf(API) }, SEPARATE, UNCONFIRMED],
  ['an environment with other workloads', [API], { peers: peersWith(API) }, undefined, error()],
  ['a release of that name', [API], { releaseName: 'store' }, undefined, error()],
  ['a base with the target', [API], removing(deployment('store'), { isDeleted: true }), undefined, error()],
  ['a workload with a prefix', [deployment('prod-store')], {}, undefined, error({})],
  ['unread input', [API], { isIncomplete: true }, SEPARATE, undefined],
  [
    'a neighbour',
    [API],
    { neighbours: inventoryOf(deployment('store')), peers: peersWith(deployment('stor')) },
    NEIGHBOUR,
    undefined,
  ],
  ['a target with a removed API', [API, REMOVED], {}, undefined, undefined],
  [
    'another workload with a removed API',
    [API, { ...API, apiVersion: 'apps/v1beta1' }],
    { isClosed: true },
    undefined,
    error(),
  ],
  [
    'a removed API elsewhere',
    [API, { ...REMOVED, metadata: { name: 'store', namespace: 'shop' } }],
    {},
    SEPARATE,
    UNCONFIRMED,
  ],
  ['a target in another namespace', [deployment('store.shop')], {}, undefined, error({ type: 'other-namespace' })],
  ['a similar peer', [], { peers: peersWith(deployment('stor')) }, SEPARATE, { isAssumedToExist: true }],
])('a Service or an autoscaler without its target, given %s', (_title, objects, options, reason, cause) => {
  expectOutcome(setupFor([service('store'), ...objects], options), reason, cause)
  expectOutcome(setupFor([autoscaler('store'), ...objects], options), reason, cause)
})

test.each([
  ['a Service in kube-system', [service('store.kube-system'), API], SEPARATE, undefined],
  ['a Service of a Job', [service('store'), job('store')], undefined, undefined],
  [
    'a Service of a CronJob',
    [
      service('store'),
      apiObject('batch/v1', 'CronJob', 'store', {
        spec: { jobTemplate: { spec: { template: deployment('store').spec.template } } },
      }),
    ],
    undefined,
    undefined,
  ],
  [
    'a Service of one Pod with a removed API',
    [service('store', { selector: { app: 'store', 'job-name': 'a' } }), API, REMOVED],
    undefined,
    undefined,
  ],
  [
    'a Service beside an unknown kind without labels',
    [service('store'), API, apiObject('v1', 'Pood', 'a')],
    SEPARATE,
    UNCONFIRMED,
  ],
  ['a Service of zero replicas', [service('store'), deployment('store', { replicas: 0 })], undefined, undefined],
  ['a misspelt label', [service('store'), deployment('stor')], undefined, error({ type: 'similar-labels' })],
  [
    'a misspelt scale target',
    [autoscaler('store'), deployment('stor')],
    undefined,
    error({ type: 'similar-name', name: 'stor' }),
  ],
  ['a similar scale target elsewhere', [autoscaler('store'), deployment('stor.shop')], SEPARATE, UNCONFIRMED],
  [
    'a scale target with a suffix that has its own autoscaler',
    [autoscaler('store'), autoscaler('store-api'), deployment('store-api')],
    SEPARATE,
    UNCONFIRMED,
  ],
  [
    'a label too many',
    [service('front', { selector: { app: 'api', tier: 'web' } }), API],
    undefined,
    error({ type: 'similar-labels' }),
  ],
  [
    'a label too many, beside one that is no name',
    [
      service('front', { selector: { component: 'api', tier: 'web' } }),
      deployment('api', { template: { ...API.spec.template, metadata: { labels: { component: 'api' } } } }),
    ],
    undefined,
    error({ type: 'similar-labels' }),
  ],
  [
    'a Service and a workload that are named after their kinds',
    [service('api-service', { selector: { tier: 'back' } }), deployment('api-deployment')],
    undefined,
    error({ type: 'similar-labels' }),
  ],
  ['a Service of another part', [service('shop-api'), deployment('shop-worker')], SEPARATE, UNCONFIRMED],
  [
    'a scale target with another word for its kind',
    [autoscaler('api-deployment'), deployment('api-app')],
    undefined,
    error({ type: 'similar-name', name: 'api-app' }),
  ],
  [
    'the name under another key',
    [service('front', { selector: { 'app.kubernetes.io/name': 'api' } }), API],
    undefined,
    error({ type: 'similar-labels' }),
  ],
  [
    'a Service named after a workload',
    [service('api-svc', { selector: { tier: 'back' } }), API],
    undefined,
    error({ type: 'similar-labels' }),
  ],
  [
    'the only Service and the only workload, with its port',
    [service('store'), deployment('api', { container: { ports: [{ containerPort: 80 }] } })],
    undefined,
    error({ type: 'similar-labels' }),
  ],
  [
    'the second colour of a workload that has its Service',
    [service('green', { selector: { app: 'api', slot: 'green' } }), service('api'), API],
    SEPARATE,
    UNCONFIRMED,
  ],
  [
    'a label that only says what the Pods are part of',
    [service('store', { selector: { app: 'store', team: 'a' } }), deployment('api', { labels: { team: 'a' } })],
    SEPARATE,
    UNCONFIRMED,
  ],
  [
    'a scale target of another kind',
    [autoscaler('store'), statefulSet('store')],
    undefined,
    error({ type: 'other-kind', kind: 'StatefulSet' }),
  ],
  [
    'a custom scale target',
    [autoscaler('store', { scaleTargetRef: { apiVersion: 'argoproj.io/v1', kind: 'Rollout', name: 'store' } })],
    'they are custom resources.',
    undefined,
  ],
])('the outcome for %s', (_title, objects, reason, cause) => {
  expectOutcome(setupFor(objects), reason, cause)
})

test('an operator of another application lowers the error to a warning', () => {
  const peers = { ...peersWith(), possibleCreatorIn: () => 'an operator' }
  expectOutcome(setupFor([service('store'), API], { peers }), 'an operator may create them.', {
    isAssumedToExist: true,
  })
})

test.each([
  service('api', { selector: { app: 'api', 'apps.kubernetes.io/pod-index': '0' } }),
  service('api', { selector: undefined }),
  autoscaler('api'),
  autoscaler('api', { scaleTargetRef: { name: 'api' } }),
  autoscaler('api', { scaleTargetRef: { kind: 'Deployment' } }),
])('a $kind with $spec has no missing target', (object) => {
  expect(setupFor([object, API]).withUnknownReadiness.size).toBe(0)
})

test.each([
  [{ app: 'store' }, true],
  [{ app: 'stor' }, true],
  [{ ap: 'store' }, true],
  [{ ap: 'stor' }, false],
  [{ tier: 'store' }, false],
  [{ app: 'store', tier: 'db' }, false],
])('%j selects app=store apart from typos: %s', (selector, expected) => {
  expect(matchesExceptForTypos(selector, { app: 'store', version: '1' })).toBe(expected)
})
