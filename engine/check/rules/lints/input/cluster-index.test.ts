import { expect, test } from 'vitest'
import { mayCreateNamed } from '../../../load/references/operators.ts'
import {
  customResource,
  database,
  deployment,
  helmRelease,
  manifestsOf,
  named,
  object,
  service,
} from '../../fixtures.ts'
import { inEnvironment, lintInputOf, withUnreadInput } from '../fixtures.ts'
import { isServiceCertainlyMissing, mayServiceExistElsewhere, missingPort } from './cluster-index.ts'
import { indexLintInput } from './indexed-input.ts'
import '../../../../parts/index.ts'

const indexed = (input) => indexLintInput(lintInputOf(input))
const beside = (deployer, workload = deployment()) => ({ objects: [workload], unrendered: [deployer] })
const CACHE = named('web-cache', service())

test.each([
  ['a resource with part of the name', customResource('queue'), true],
  ['a resource with a longer name', customResource('queue-primary-eu'), true],
  ['a kind that starts the name', object('example.com/v1', 'Queue', 'orders'), true],
  ['a resource that mentions it', customResource('orders', { service: 'queue-primary' }), true],
  ['an unrelated resource', customResource('orders'), false],
  ['a backup', object('example.com/v1', 'Backup', 'queue'), false],
  ['a HelmRelease', helmRelease('queue'), false],
  ['an Argo CD Application', object('argoproj.io/v1alpha1', 'Application', 'queue'), false],
  ['a built-in object', deployment({ name: 'queue' }), false],
])('whether an operator may create the Service "queue-primary" for %s', (_title, input, expected) => {
  expect(mayCreateNamed(manifestsOf([input])[0], 'services', 'queue-primary')).toEqual(expected)
})

test.each([
  ['a namespace with workloads', [deployment()], true],
  ['a namespace without workloads', [], false],
  ['manifests that have it', [deployment(), CACHE], false],
  ['manifests whose neighbour has it', { objects: [deployment()], neighbours: [CACHE] }, false],
  ['manifests with an operator', [deployment(), customResource('queue')], false],
  ['an environment with an unrelated operator', inEnvironment(deployment(), customResource('queue')), true],
  ['an environment with a related operator', inEnvironment(deployment(), customResource('cache')), false],
  ['an environment without workloads', inEnvironment(), false],
])('whether the Service "web-cache" is certainly missing from %s', (_title, input, expected) => {
  expect(isServiceCertainlyMissing(indexed(input), 'default', 'web-cache')).toEqual(expected)
})

test.each([
  ['unread input', withUnreadInput(), true],
  ['the cluster', [CACHE], true],
  ['a release unrelated to the workload "web"', beside(helmRelease('queue')), false],
  ['a release with part of the name', beside(helmRelease('cache')), true],
  ['a release that mentions the workload', beside(helmRelease('queue', { releaseName: 'web' })), true],
  ['any release, if it is named after no workload', beside(helmRelease('queue'), database()), true],
  ['any release, if it is named after a Service', beside(helmRelease('queue'), service()), true],
  ['any Kustomization', beside(object('kustomize.toolkit.fluxcd.io/v1', 'Kustomization', 'queue')), true],
])('whether the Service "web-cache" may come from %s', (_title, input, expected) => {
  expect(mayServiceExistElsewhere(indexed(input), 'default', 'web-cache')).toEqual(expected)
})

test.each([
  ['a Service that has it', service({ name: 'http' }), undefined],
  ['an ExternalName Service', service({}, { type: 'ExternalName' }), undefined],
  ['a Service with another name', service({ name: 'web' }), 'has no port "http", only 80 ("web")'],
  ['a Service with an unnamed port', service(), 'has no port "http", only 80'],
  ['a Service without ports', service({}, { ports: [] }), 'has no port "http"'],
])('the port "http" is looked up in %s', (_title, input, expected) => {
  const edge = { purpose: 'backend', target: { kind: 'Service' }, port: { value: 'http' } }
  expect(missingPort(input, edge)).toEqual(expected)
})
