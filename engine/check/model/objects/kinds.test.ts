import { expect, test } from 'vitest'
import { aManifest } from '../fixtures.ts'
import { isCheck, isCustomResource } from './kinds.ts'
import '../../../parts/index.ts'

test.each([
  ['example.com/v1 Ingress', true],
  ['example.com/v1 ""', false],
  ['app/v1 Widget', false],
  ['networking.k8s.io/v1 Widget', false],
  ['networking.k8s.oi/v1 Ingress', false],
  ['apps.k8s.io/v1 Deployment', false],
  ['apps.k8s.io/v1 Widget', true],
  ['kind.x-k8s.io/v1 Cluster', false],
])('a misspelt built-in group is not a custom resource (case %#)', (type, expected) => {
  expect(isCustomResource(aManifest(type))).toEqual(expected)
})

test.each([
  ['kubefold/v1', 'Check', true],
  ['kubefold/v1', 'Config', false],
  ['example.com/v1', 'Check', false],
])('a Check belongs to the group of kubefold (case %#)', (apiVersion, kind, expected) => {
  expect(isCheck({ apiVersion, kind })).toEqual(expected)
})
