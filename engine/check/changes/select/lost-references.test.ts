import { expect, test } from 'vitest'
import { queriesOf } from '../../load/references/cluster-queries.ts'
import '../../../parts/index.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import { application, loadError, manifest, pair, UNBUILT } from '../fixtures.ts'
import { withLostReferences } from './lost-references.ts'

const SECRET = manifest('Secret db')

function lost({ step = {}, after, optional, existing = [], inventory = [], findings = [] } = {}) {
  const steps = () => [{ type: 'delete', manifests: [SECRET, manifest('Namespace default')], ...step }]
  const owner = application('db', [SECRET], { delivery: { tool: 'Flux', steps, removalSteps: steps } })
  const web = manifest('Pod web', {
    spec: { containers: [{ name: 'main', envFrom: [{ secretRef: { name: 'db', optional } }] }] },
  })
  const options = { peers: { inventory: queriesOf(indexManifests(inventory)) }, environment: { existing } }
  return withLostReferences(findings, application('web', [web]), options, [
    pair(undefined, owner),
    pair(owner, after && { ...owner, ...after }),
  ])
}

test.each([
  ['removed', undefined],
  ['changed', { manifests: [] }],
])('a Pod loses the Secret that a %s application deletes', (_, after) => {
  expect(lost({ after })).toMatchObject([
    { severity: 'error', cause: { type: 'deleted-by-change', target: 'Secret default/db', application: 'db' } },
  ])
})

test.each([
  ['is not pruned', { step: { type: 'keep' } }],
  ['is a hook', { step: { isHook: true } }],
  ['belongs to a source that does not build', { after: UNBUILT }],
  ['is optional', { optional: true }],
  ['exists in the cluster', { existing: [SECRET] }],
  ['has moved to another application', { inventory: [SECRET] }],
  [
    'is now created by an operator',
    { inventory: [manifest('Certificate site', { apiVersion: 'cert-manager.io/v1', spec: { secretName: 'db' } })] },
  ],
])('a Secret that %s is not lost', (_, change) => {
  expect(lost(change)).toEqual([])
})

test('the error replaces only the missing-object finding of the same field', () => {
  const [{ place }] = lost()
  const kept = [loadError('missing-object'), loadError('latest-tag', { place })]
  expect(lost({ findings: [loadError('missing-object', { place }), ...kept] }).slice(1)).toEqual(kept)
})
