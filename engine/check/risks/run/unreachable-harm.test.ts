import { expect, test } from 'vitest'
import { whyHarmCouldNotShow } from './unreachable-harm.ts'

const DRAIN = { operation: 'drain' }
const UNWATCHED = { isMonitored: false, getsRequests: false }

test.each([
  [DRAIN, {}, {}, 'it could'],
  [{ operation: 'load' }, {}, {}, 'real load is unknown'],
  [{ operation: 'load', hasStatedLoad: true }, {}, {}, 'it could'],
  [DRAIN, { internalTrafficPolicy: 'Local' }, {}, 'internalTrafficPolicy: Local'],
  [DRAIN, { externalTrafficPolicy: 'Local' }, {}, 'externalTrafficPolicy: Local'],
  [DRAIN, { internalTrafficPolicy: 'Cluster' }, {}, 'it could'],
  [DRAIN, {}, UNWATCHED, 'no simulated request'],
  [DRAIN, {}, { getsRequests: false, hasNetworkPolicy: true }, 'no simulated request'],
  [DRAIN, {}, { isMonitored: false }, 'it could'],
  [DRAIN, {}, { getsRequests: false }, 'it could'],
  [DRAIN, { ports: [{ name: 'metrics' }] }, UNWATCHED, 'it could'],
  [DRAIN, {}, { ...UNWATCHED, services: [] }, 'it could'],
])('whether harm could show in %j, behind a Service with %j, and with %j', (experiment, spec, more, expected) => {
  const services = [{ metadata: { name: 'web' }, spec: { ports: [{ port: 80 }], ...spec } }]
  const reach = { services, isMonitored: true, getsRequests: true, hasNetworkPolicy: false, ...more }
  expect(whyHarmCouldNotShow(experiment, reach) ?? 'it could').toContain(expected)
})
