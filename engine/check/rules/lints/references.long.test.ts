/** The variants of a manifest for which the lints about references report, and those for which they do not. */

import { expect, test } from 'vitest'
import { beginHistory } from '../../../cluster/history.ts'
import { newCluster } from '../../../cluster/presets/cluster.ts'
import { applyManifests } from '../../deploy/apply/apply.ts'
import { readManifests } from '../../load/files/read-manifests.ts'
import { queriesOf } from '../../load/references/cluster-queries.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import { findLints } from '../run-lints.ts'
import '../../../parts/index.ts'

const CLUSTER = newCluster({ seed: 1, machines: [] })

const read = (text: string) => readManifests(text, 'example.yaml').manifests

const SHARED = `{apiVersion: v1, kind: Service, metadata: {name: db}, spec: {ports: [{port: 5432}]}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: shared}, data: {a.yaml: 'health: 9001'}}
---
{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: orders}}
---
{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: public}, spec: {listeners: [{name: https}]}}`

function messagesFor({ container = '', volume = '', other = '', release = '', isInEnvironment = true }): string {
  const manifests = read(`{apiVersion: v1, kind: Pod, metadata: {name: shop}, spec: {volumes: [${volume}],
    containers: [{name: c, image: 'shop:1', ${container}}]}}\n---\n${other}`)
  const { history, applied } = applyManifests(beginHistory('', 1, CLUSTER), manifests)
  expect(applied[0]?.object.kind).toBe('Pod')
  const unrendered = read(
    release && `{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: ${release}}}`,
  )
  const lintInput = {
    world: history.world,
    applied,
    manifests,
    isStatic: true,
    neighbours: [queriesOf(indexManifests(read(SHARED)))],
  }
  return findLints({ ...lintInput, unrenderedDeployersIn: isInEnvironment ? () => unrendered : undefined }, [])
    .map(({ message }) => message)
    .join('\n')
}

const address = (value: string) => ({ container: `env: [{name: URL, value: '${value}'}]` })

const mount = (subPath: string, items = '') => ({
  container: `volumeMounts: [{name: v, mountPath: /a, subPath: ${subPath}}]`,
  volume: `{name: v, configMap: {name: shared, items: [${items}]}}`,
})

const probe = (port: number, rest = '') => ({
  container: `ports: [{containerPort: 80}], livenessProbe: {tcpSocket: {port: 80}}, readinessProbe: {httpGet: {port: ${port}}}, ${rest}`,
})

const route = (spec: string) => ({
  other: `{apiVersion: gateway.networking.k8s.io/v1, kind: GRPCRoute, metadata: {name: r}, spec: {${spec}}}`,
})

const ingress = (name: string, port: number) => ({
  other: `{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: i}, spec: {defaultBackend: {service: {name: ${name}, port: {number: ${port}}}}}}`,
})

test.each([
  [address('postgres://db:5433/shop'), 'has no port 5433'],
  [address('cache.default.svc.cluster.local:6379'), 'there is no Service default/cache'],
  [{ ...address('redis://shop-cache'), release: 'wiki' }, 'there is no Service default/shop-cache'],
  [address('postgres://shop-cluster'), 'there is no Service default/shop-cluster'],
  [{ container: 'env: [{name: CACHE_HOST, value: cache}]' }, 'there is no Service default/cache'],
  [mount('a.yml'), 'which has only "a.yaml"'],
  [mount('a.yaml', '{key: a.yaml, path: b}'), 'which has only "b"'],
  [probe(8080), 'uses port 8080'],
  [probe(8081), 'uses port 8081'],
  [route('rules: [{backendRefs: [{name: api, port: 80}]}]'), 'default/api is not'],
  [route('parentRefs: [{name: private}]'), 'default/private is not'],
  [route('parentRefs: [{name: public, sectionName: http}]'), 'has no listener "http"'],
  [ingress('db', 80), 'has no port 80'],
])('reports %j', (variant, message) => expect(messagesFor(variant)).toContain(message))

test.each([
  address('postgres://db:5432/shop'),
  address('postgres://orders-rw:5432'),
  address('http://localhost:80,https://example.com,s3://bucket/a'),
  {
    container: `env: [{name: HOST, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}, {name: URL, value: 'http://$(HOST):80'}]`,
  },
  address('http://api.elsewhere.svc'),
  { container: 'env: [{name: MODEL_ENDPOINT, value: ranking}, {name: APP_SERVER, value: puma}]' },
  { ...address('redis://cache'), release: 'wiki' },
  { ...address('redis://shop-cache'), release: 'cache' },
  { ...address('redis://cache'), isInEnvironment: false },
  mount('a.yaml'),
  mount('conf', '{key: a.yaml, path: conf/a}'),
  probe(9001, 'args: [--health=:9001]'),
  probe(9001, 'envFrom: [{configMapRef: {name: shared}}]'),
  route('parentRefs: [{name: public, sectionName: https}], rules: [{backendRefs: [{name: db, port: 5432}]}]'),
  route('parentRefs: [null, {name: mesh, kind: Service}], rules: 1'),
  ingress('orders-rw', 80),
])('accepts %j', (variant) => expect(messagesFor(variant)).toBe(''))
