/** Each query answers for one kind, namespace and name, and not for its near misses. */
import { expect, test } from 'vitest'
import { titleOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import { manifest, podSpec } from '../fixtures.ts'
import { queriesOf } from './cluster-queries.ts'
import { lookupIn } from './lookup.ts'
import '../../../parts/index.ts'

const labelled = (labels) => `metadata: {labels: {${labels}}}`
const POD = manifest('Pod shop/web', `${labelled('app: web')}, ${podSpec()}`)
const SERVICE = manifest('Service shop/web', `${labelled('app: web, tier: front')}, spec: {selector: {app: web}}`)
const HEADLESS = manifest('Service shop/db', labelled('app: db, tier: front'))
const CERTIFICATE = manifest('Certificate.cert-manager.io shop/web', 'spec: {secretName: tls}')
const SHARED = manifest('ClusterExternalSecret.external-secrets.io shared')
const queries = queriesOf(indexManifests([POD, SERVICE, HEADLESS, manifest('Service ops/web'), CERTIFICATE, SHARED]))
const lookup = lookupIn([queriesOf(indexManifests([])), queries])

test.each([
  ['ofKind', ['Service', 'shop'], [SERVICE, HEADLESS]],
  ['ofKindWithName', ['Service', 'shop', 'web'], [SERVICE]],
  ['ofKindWithName', ['ClusterExternalSecret', '', 'shared'], [SHARED]],
  ['customResourcesIn', ['shop'], [CERTIFICATE]],
  ['workloadsWithName', ['Pod', 'shop', 'web'], [POD]],
  ['workloadsWithName', ['Pod', 'ops', 'web'], []],
  ['selectedBy', [{ kind: 'Service', selector: { matchLabels: { tier: 'front', app: 'web' } } }], [SERVICE]],
  ['selectedBy', [{ kind: 'Service', namespaces: ['ops'], selector: { matchLabels: { app: 'web' } } }], []],
  ['generatedIn', ['Secret', 'shop'], [CERTIFICATE]],
  ['generatedIn', ['Secret', 'undefined'], []],
  ['generatedWithName', ['Secret', 'shared'], [SHARED]],
  ['generatedWithName', ['ConfigMap', 'tls'], []],
])('%s(%j)', (query, args, expected) =>
  expect(queries[query](...args).map((one) => titleOf(one.from ?? one.manifest ?? one))).toEqual(expected.map(titleOf)),
)

test('a workload is found for its own manifest, and not for a namesake', () => {
  expect(lookup.workloadOf(POD)?.manifest).toBe(POD)
  expect(lookup.workloadOf(manifest('Pod shop/web', podSpec()))).toBeUndefined()
  expect(lookup.workloadOf(CERTIFICATE)).toBeUndefined()
})

test('a Service without a selector has no Pods', () => {
  expect(lookup.podsOf(SERVICE).map((workload) => workload.manifest)).toEqual([POD])
  expect(lookup.podsOf(HEADLESS)).toEqual([])
})
