/** How harms are compared, and how a large application is split. */
import { expect, test } from 'vitest'
import { DEFAULT_CONFIG } from '../../engine/check/model/applications/config.ts'
import { aManifest, aWorkload } from '../../engine/check/model/fixtures.ts'
import { titleOf } from '../../engine/check/model/objects/identity.ts'
import { partsOf } from '../../engine/check/risks/parts.ts'
import { isClearlySmaller } from '../../engine/check/risks/run/harm.ts'

const outage = (share, seconds) => ({ type: 'outage', share, duration: seconds * 1000 })

test.each([
  [undefined, outage(1, 10), true],
  [outage(0.5, 10), outage(1, 10), true],
  [outage(0.6, 10), outage(1, 10), false],
  [outage(1, 60), { type: 'stuck' }, true],
  [{ type: 'stuck' }, { type: 'stuck' }, false],
  [{ type: 'data-loss' }, outage(1, 10), false],
])('%j is clearly smaller than %j: %s', (harm, than, expected) => expect(isClearlySmaller(harm, than)).toBe(expected))

/** Two chains of ten workloads, each of which calls the next. */
function chains(...more) {
  const workloads = Array.from({ length: 20 }, (_, n) => aWorkload({ name: `w${n}` }))
  const titles = workloads.map(titleOf)
  const model = {
    workloads: titles.map((workload) => ({ workload, containers: [] })),
    entryPoints: [0, 10].map((n) => ({ type: 'service', source: `s${n}`, workload: titles[n] })),
    calls: titles.flatMap((from, n) => (n % 10 === 9 ? [] : [{ from, to: titles[n + 1] }])),
    stores: [],
    quorums: [],
    setup: { images: [], traffic: [{ name: 's0' }, { name: 's10' }] },
  }
  return { model, manifests: [...workloads, aManifest('v1 ConfigMap'), ...more] }
}

test('workloads that do not call each other are simulated apart, each with the other objects', () => {
  const parts = partsOf(chains(), DEFAULT_CONFIG)
  expect(parts.map(({ model }) => model.setup.traffic)).toEqual([[{ name: 's0' }], [{ name: 's10' }]])
  expect(parts.map(({ manifests }) => manifests.length)).toEqual([11, 11])
})

test.each([
  ['a quota', chains(aManifest('v1 ResourceQuota')), DEFAULT_CONFIG],
  ['a budget for all Pods', chains(aManifest('policy/v1 PodDisruptionBudget', 'spec: {selector: {}}')), DEFAULT_CONFIG],
  ['described nodes', chains(), { ...DEFAULT_CONFIG, nodes: [] }],
])('%s keeps them together', (_, whole, config) => expect(partsOf(whole, config)).toEqual([whole]))
