import { expect, test } from 'vitest'
import { compareDefaults } from '../../scripts/compare-version/defaults.ts'
import { formatReport, stepsLeft } from '../../scripts/compare-version/report.ts'
import { countMentions } from '../../scripts/compare-version/version-mentions.ts'

const RBAC = '/apis/rbac.authorization.k8s.io/v1'

const reader = (responses) => (path) => responses[path] ?? {}
const role = (...rules) => ({ [`${RBAC}/clusterroles`]: { items: [{ metadata: { name: 'view' }, rules }] } })
const rule = (verbs, resources) => ({ verbs, apiGroups: ['apps'], resources })
const gate = (stage, value) => `kubernetes_feature_enabled{name="Gate",stage="${stage}"} ${value}\n`

const differences = (real, simulated) =>
  compareDefaults(reader(real), reader(simulated)).flatMap(({ onlyReal, onlySimulated }) => [
    ...onlyReal.map((fact) => `+ ${fact}`),
    ...onlySimulated.map((fact) => `- ${fact}`),
  ])

test('roles are compared by what they allow, however their rules are grouped', () => {
  const simulated = role(rule(['list'], ['deployments']), rule(['get'], ['deployments']))
  expect(differences(role(rule(['get', 'list'], ['deployments'])), simulated)).toEqual([])
  expect(differences(role(rule(['get', 'watch'], ['deployments'])), simulated)).toEqual([
    '+ ClusterRole view: watch deployments in apps',
    '- ClusterRole view: list deployments in apps',
  ])
})

test('a new resource, a graduated feature gate and a changed flow schema are found', () => {
  const schemas = (spec) => ({ items: [{ metadata: { name: 'probes' }, spec }] })
  const flowSchemas = '/apis/flowcontrol.apiserver.k8s.io/v1/flowschemas'
  const real = {
    '/apis': { groups: [{ versions: [{ groupVersion: 'tea.example/v1' }] }] },
    '/apis/tea.example/v1': { resources: [{ name: 'pots', kind: 'Pot', namespaced: true, verbs: ['list', 'get'] }] },
    '/metrics': gate('', 1),
    [flowSchemas]: schemas({ matchingPrecedence: 3 }),
  }
  expect(differences(real, { '/metrics': gate('BETA', 0), [flowSchemas]: schemas({ matchingPrecedence: 2 }) })).toEqual(
    [
      '+ /apis/tea.example/v1/pots: Pot, namespaced, get list',
      '+ Gate: GA, on',
      '- Gate: BETA, off',
      '+ FlowSchema probes: {"matchingPrecedence":3}',
      '- FlowSchema probes: {"matchingPrecedence":2}',
    ],
  )
})

test('other numbers and the tags of BusyBox do not name a version', () => {
  const lines = ['a.ts\0since v1.30.', 'a.ts\0kubeadm=1.30.2-1.1', 'b.ts\0busybox:1.30', 'b.ts\0 11.30 1.305 10.1.30.4']
  expect([...countMentions(`${lines.join('\n')}\n`, '1.30')]).toEqual([['a.ts', 2]])
})

const item = (id, difference) => ({ part: 'api', area: 'patch', id, agrees: !difference, difference })

const NOTHING_NEW = {
  realVersion: 'v1.30.9',
  simulatedVersion: 'v1.30.3',
  defaults: [{ topic: 'Feature gates', source: 'features.ts', onlyReal: [], onlySimulated: [] }],
  results: [item('a', undefined)],
  unsent: [],
  mentions: new Map([['a.ts', 2]]),
}

test('another patch release that responds in the same way leaves nothing to do', () => {
  expect(stepsLeft(NOTHING_NEW)).toEqual([])
})

test('the report lists the differences, what was not sent, and the steps', () => {
  const comparison = {
    ...NOTHING_NEW,
    realVersion: 'v1.31.0',
    defaults: [{ ...NOTHING_NEW.defaults[0], onlyReal: ['B: GA, on'], onlySimulated: ['A: GA, on'] }],
    results: [item('a', undefined), item('b', 'status'), item('c', 'body'), item('d', 'header')],
    unsent: [{ part: 'api', area: 'crd', reason: 'they need a webhook' }],
  }
  expect(formatReport(comparison, 2)).toBe(`The real cluster is v1.31.0, and kubefold simulates v1.30.3.

Feature gates: 1 only in the real cluster (+), 1 only in the simulation (-)
    - A: GA, on
    + B: GA, on

api/patch: 3 of 4 differ
    b: status
    c: body
    and 1 more

Items of api/crd were not sent, because they need a webhook.

1 file(s) name 1.30
    a.ts: 2 line(s)

Left to do:
1. Set the version in engine/std/kubernetes-version.ts to v1.31.0.
2. Feature gates: correct 2 difference(s) in features.ts
3. Record api again, because 3 item(s) differ, and make node tests/replay/main.ts agree.
4. Read the 1 file(s) that name the old version.

It does not compare controllers, the scheduler, nodes or kubectl. engine/README.md has the whole recipe.`)
})
