import { expect, test } from 'vitest'
import { manifest } from '../check/load/fixtures.ts'
import { addressEdge, serviceNameIn } from './addresses/hosts.ts'
import { resolveEdge } from './resolve.ts'
import { edgesFrom } from './table.ts'

const object = (kind, fields) => manifest(kind, fields).object
const edge = (kind, spec) => edgesFrom(object(kind, `spec: {${spec}}`)).at(-1)
const service = (spec) => object('Service', `spec: {${spec}}`)

const readsKey = (key) => edge('Pod', `containers: [{env: [{valueFrom: {secretKeyRef: {name: a, key: ${key}}}}]}]`)
const routesTo = (port) => edge('Ingress', `defaultBackend: {service: {name: a, port: {${port}}}}`)
const forwardsTo = (port) => edge('Service', `selector: {a: b}, ports: [{port: 80, targetPort: ${port}}]`)
const scrapes = (port) => edge('ServiceMonitor.monitoring.coreos.com', `selector: {}, endpoints: [{port: ${port}}]`)
const calls = (host, port, protocol?) => addressEdge(serviceNameIn(host.split('.'), 'shop'), [], { port, protocol })
const measures = (name) =>
  edge(
    'HorizontalPodAutoscaler',
    `scaleTargetRef: {kind: Deployment, name: a}, metrics: [{containerResource: {container: ${name}}}]`,
  )

const SECRET = object('Secret', 'data: {user: ""}, stringData: {token: ""}')
const SERVICE = service('ports: [null, {name: http, port: 80}]')
const WORKLOAD = object('Deployment', 'spec: {template: {spec: {containers: [{name: main, ports: [{name: web}]}]}}}')

test.each([
  ['a key', readsKey('token'), SECRET, 'resolved'],
  ['another key', readsKey('constructor'), SECRET, 'key constructor'],
  ['a key of nothing', readsKey('token'), undefined, 'target-missing'],
  ['a port name', routesTo('name: http'), SERVICE, 'resolved'],
  ['a port number', routesTo('number: 80'), SERVICE, 'resolved'],
  ['another port', routesTo('number: 81'), SERVICE, 'port 81'],
  ['a port of an invalid Service', routesTo('number: 80'), service('ports: 80'), 'port 80'],
  ['a port of an ExternalName Service', routesTo('number: 81'), service('type: ExternalName'), 'resolved'],
  ['a target port of one workload', forwardsTo('web'), [object('Pod', ''), WORKLOAD], 'resolved'],
  ['another target port', forwardsTo('http'), [WORKLOAD], 'port http'],
  ['an undeclared number', forwardsTo(8080), [WORKLOAD], 'resolved'],
  ['no Pods', forwardsTo(8080), [], 'target-missing'],
  ['a scraped port', scrapes('http'), [SERVICE], 'resolved'],
  ['another scraped port', scrapes('web'), [SERVICE], 'port web'],
  ['a container', measures('main'), WORKLOAD, 'resolved'],
  ['another container', measures('web'), WORKLOAD, 'container web'],
  ['an address', calls('a', 80, 'TCP'), SERVICE, 'resolved'],
  ['another protocol', calls('a.shop', 80, 'UDP'), SERVICE, 'port 80'],
  ['the address of a Pod', calls('a-0.a.shop', 81), SERVICE, 'resolved'],
  ['the address of a headless Service', calls('a', 81), service('clusterIP: None'), 'resolved'],
])('an edge to %s', (_title, tested, found, expected) => {
  const { type, parts } = resolveEdge(tested, found)
  expect(parts?.map(({ part, value }) => `${part} ${value}`).join() ?? type).toBe(expected)
})
