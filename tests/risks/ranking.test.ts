/** How symptoms become ranked risks, and how a large application is split. */
import { expect, test } from 'vitest'
import { DEFAULT_CONFIG } from '../../engine/check/model/config.ts'
import { aManifest, aWorkload, PLACE } from '../../engine/check/model/fixtures.ts'
import { titleOf } from '../../engine/check/model/identity.ts'
import { partsOf } from '../../engine/check/risks/parts.ts'
import { groupsOf, shownGroups } from '../../engine/check/risks/rank/groups.ts'
import { isClearlySmaller } from '../../engine/check/risks/run/harm.ts'

const outage = (share, seconds) => ({ type: 'outage', share, duration: seconds * 1000 })
let asked = 0
const question = (evidence) => ({ clause: 'x', question: { text: `${asked++}?`, yes: '', no: '' }, evidence })

const blamed = (type, object, harm, condition) => ({
  experiment: 0,
  condition,
  symptom: { watch: 0, harm, effect: '', suspects: [] },
  suspect: { type, object, name: object, cause: '', place: PLACE },
})

const namesOf = (groups) =>
  groups.map((group) => `${group[0].suspect.type}: ${group.map(({ suspect }) => suspect.name)}`)

test('lost data comes first, then what is stuck, then the share of requests times the duration', () => {
  const groups = groupsOf([
    blamed('minor', 'a', { type: 'minor' }),
    blamed('long', 'a', outage(0.1, 100)),
    blamed('total', 'a', outage(1, 20)),
    blamed('stuck', 'a', { type: 'stuck' }),
    blamed('data', 'a', { type: 'data-loss' }),
  ])
  expect(namesOf(groups)).toEqual(['data: a', 'stuck: a', 'total: a', 'long: a', 'minor: a'])
})

test('one cause is one entry, and needs no question if it does harm for certain', () => {
  const groups = groupsOf([
    blamed('gap', 'a', outage(1, 1)),
    blamed('gap', 'a', outage(1, 60), question('seen')),
    blamed('gap', 'b', outage(1, 2)),
    blamed('gap', 'b', outage(1, 1)),
  ])
  expect(namesOf(groups)).toEqual(['gap: b,a'])
})

test('seven risks and three questions are shown, and questions with evidence go first', () => {
  const guesses = [1, 2, 3].map((n) => blamed(`guess${n}`, 'a', outage(1, 1000 - n), question()))
  const likely = [1, 2].map((n) => blamed(`likely${n}`, 'a', outage(1, 100 - n), question('seen')))
  const certain = (count) => Array.from({ length: count }, (_, n) => blamed(`certain${n}`, 'a', outage(1, 10 - n)))
  const shown = (count) =>
    shownGroups(groupsOf([...guesses, ...likely, ...certain(count)])).map(([one]) => one.suspect.type)
  expect(shown(1)).toEqual(['guess1', 'likely1', 'likely2', 'certain0'])
  expect(shown(6)).toEqual(['likely1', 'likely2', 'certain0', 'certain1', 'certain2', 'certain3', 'certain4'])
})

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
