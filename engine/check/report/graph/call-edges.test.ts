import { expect, test } from 'vitest'
import { aManifest, aWorkload } from '../../model/fixtures.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import { callEdgesOf } from './call-edges.ts'
import '../../../parts/index.ts'

const caller = aWorkload({
  container: 'env: [{name: API_URL, value: "http://api:80"}, {name: DOCS_URL, value: "https://example.com"}]',
})
const backend = [
  aWorkload({ name: 'api' }),
  aManifest('v1 Service', 'spec: {selector: {app: api}, ports: [{port: 80}]}', 'name: api'),
]
const policy = (name, spec = '') =>
  aManifest('networking.k8s.io/v1 NetworkPolicy', `spec: {podSelector: {}, ${spec}}`, `name: ${name}`)
const noDns = policy('no-dns', 'policyTypes: [Egress], egress: [{ports: [{port: 80}]}]')

function edges(certain, possible) {
  const own = indexManifests([caller, ...backend, ...certain])
  return callEdgesOf(own.workloads[0], [own], [own, indexManifests(possible)]).map(
    ({ path, isBlocked }) => `${path.slice(-3).join('.')}: ${isBlocked ? 'blocked' : 'open'}`,
  )
}

test.each([
  [[], [policy('deny')], ['env.0.value: open']],
  [[policy('deny')], [], ['env.0.value: blocked']],
  [[policy('deny')], [policy('allow', 'ingress: [{}]')], ['env.0.value: open']],
  [[noDns], [], ['env.0.value: blocked']],
  [[noDns], [policy('allow', 'policyTypes: [Egress], egress: [{}]')], ['env.0.value: open']],
])('a call is blocked only if no policy that may exist allows it (case %#)', (certain, possible, expected) => {
  expect(edges(certain, possible)).toEqual(expected)
})
