/** Combines three recipes of docs/traffic.md: a spike, a deadlock of the database, and a probe that depends on it. */
import { expect, test } from 'vitest'
import { runChecksWith } from '../../engine/check/checks/each.ts'
import { SHOP_INGRESS, serverYaml } from '../../engine/check/checks/traffic/fixtures.ts'
import '../../engine/parts/index.ts'

const CHECK = `apiVersion: kubefold/v1
kind: Check
metadata: {name: shop}
spec:
  manifests: [deploy/]
  nodes: [{count: 3, cpu: 4, autoscale: {min: 2, max: 8, startup: 90s}}]
  images:
  - match: ghcr.io/acme/web:*
    request: {cpu: 4ms, latency: 20ms}          # what one request costs
    paths: {/live: {}, /ready: {calls: ['db:5432']}, /: {calls: ['http://cart/']}}
  traffic:
  - {name: shop, url: 'http://shop.example/', rate: 200/s, timeout: 2s, retries: 1}
  steps:
  - {traffic: shop, rate: 900/s, over: 1m}
  - {fault: ContainerHang, target: app=db, duration: 1m}
  expect:
  - always: errorRate('shop', '1m') < 0.01
  - always: latency('shop', 0.99, '1m') < duration('500ms')
`

const PRE_STOP = 'lifecycle: {preStop: {sleep: {seconds: 5}}}'

test.each([
  ['/ready', PRE_STOP, 'broken'],
  ['/live', '', 'broken'],
  ['/live', PRE_STOP, 'held'],
])('with the readiness probe on %s and the hook %j, the example is %s', (path, hook, verdict) => {
  const container = `livenessProbe: {httpGet: {path: /live, port: 80}}, readinessProbe: {httpGet: {path: ${path}, port: 80}}, ${hook}`
  const manifests = [
    serverYaml('web', { replicas: 3, image: 'ghcr.io/acme/web:1', container }),
    serverYaml('cart', { container: hook }),
    serverYaml('db', { replicas: 1, port: 5432 }),
    SHOP_INGRESS,
  ]
  const check = { path: 'check.yaml', text: CHECK }
  expect(runChecksWith(check, { path: 'shop.yaml', text: manifests.join('') }, { seed: 1, runs: 1 })).toMatchObject([
    { is: verdict },
  ])
})
