import { expect, test } from 'vitest'
import { OPERATION_NAMES } from '../../engine/check/model/risks/risk-operations.ts'
import { badReleases } from '../../engine/check/risks/operations/bad-releases.ts'
import { simultaneousDrains } from '../../engine/check/risks/operations/drains.ts'
import {
  crowdedNodeLosses,
  crowdedZoneLosses,
  nodeLosses,
  zoneLosses,
} from '../../engine/check/risks/operations/node-faults.ts'
import { rollouts } from '../../engine/check/risks/operations/rollouts.ts'
import { hangs } from '../../engine/check/risks/operations/stalls.ts'
import { risksIn } from './fixtures.ts'
import { budget, deployment, filesOf, SERVER, service } from './operations-fixtures.ts'

const HARDENED = { ...SERVER, livenessProbe: { httpGet: { path: '/livez', port: 8080 }, failureThreshold: 6 } }

const web = ({ container, ...settings }: NonNullable<Parameters<typeof deployment>[1]>, budgets = [budget('web')]) =>
  filesOf(deployment('web', { container: { ...HARDENED, ...container }, ...settings }), service('web'), ...budgets)

test('a hardened application gets every operation that applies, and none harms it', async () => {
  const env = [{ name: 'API_URL', value: 'http://api/' }]
  const files = filesOf(
    deployment('web', { container: { ...HARDENED, env } }),
    { ...deployment('api', { container: HARDENED, spec: { podManagementPolicy: 'Parallel' } }), kind: 'StatefulSet' },
    {
      ...deployment('agent', { container: HARDENED, namespace: 'kube-system', spec: { replicas: undefined } }),
      kind: 'DaemonSet',
    },
    ...['web', 'api'].flatMap((name) => [service(name), budget(name)]),
  )
  const { experiments, table } = (await risksIn(files, { skipsFixTrials: true })).report
  const failed = experiments.filter(({ verdict }) => verdict !== 'survived')
  expect(failed.map(({ trigger, effect, reason }) => `${trigger}: ${effect ?? reason}`)).toEqual([])
  const untried = table.map(({ name, workload, cells }) => {
    const tried = experiments.filter(({ targets }) => targets.includes(workload)).map(({ operation }) => operation)
    return [name, OPERATION_NAMES.filter((one) => !tried.includes(one)).map((one) => cells[one].reason)]
  })
  const reasons = (...words: readonly string[]) => words.map((word) => expect.stringContaining(word))
  expect(Object.fromEntries(untried)).toEqual({
    web: reasons('zones'),
    api: reasons('zones'),
    agent: reasons('one Pod on each node', 'a drain leaves', 'zones', 'no simulated request'),
  })
})

const PROBED_SIDECAR = [
  {
    name: 'exporter',
    image: 'acme/exporter:1',
    ports: [{ containerPort: 9100 }],
    readinessProbe: { httpGet: { port: 9100 } },
  },
  { name: 'web', image: 'acme/web:1', ...SERVER, readinessProbe: undefined },
]

const ZONES = { 'kubefold.yaml': 'cluster:\n  nodes: [{count: 4, zones: [a, b]}]' }

test.each([
  ['one replica', 'single-replica', nodeLosses, web({ replicas: 1 })],
  ['no readiness probe', 'no-readiness-probe', badReleases, web({ container: { readinessProbe: undefined } })],
  ['a probe only on a sidecar', 'no-readiness-probe', badReleases, web({ pod: { containers: PROBED_SIDECAR } })],
  [
    'nginx without a probe',
    'no-readiness-probe',
    badReleases,
    filesOf(
      deployment('web', {
        container: { image: 'nginx:1.27', ports: [{ containerPort: 80 }], lifecycle: SERVER.lifecycle },
      }),
      service('web', { ports: [{ port: 80 }] }),
    ),
  ],
  ['no budget', 'no-budget', simultaneousDrains, web({}, [])],
  ['a budget that keeps nothing', 'no-budget', simultaneousDrains, web({}, [budget('web', { maxUnavailable: 2 })])],
  ['no preStop hook', 'no-pre-stop', rollouts, web({ container: { lifecycle: undefined } })],
  ['Recreate', 'rollout-strategy', rollouts, web({ spec: { strategy: { type: 'Recreate' } } })],
  ['no spreading', 'replicas-on-one-node', crowdedNodeLosses, web({ pod: { topologySpreadConstraints: undefined } })],
  ['no spreading over zones', 'replicas-on-one-zone', crowdedZoneLosses, { ...web({}), ...ZONES }],
])('%s causes an outage without a condition', async (_, type, family, files) => {
  const { risks } = (await risksIn(files, { families: [family], skipsFixTrials: true })).report
  expect(risks.map((risk) => [risk.type, risk.condition, risk.instances[0]!.harm.type])).toEqual([
    [type, undefined, 'outage'],
  ])
})

const TCP = { tcpSocket: { port: 8080 } }

test.each([
  ['hang-not-restarted', false, { livenessProbe: undefined }],
  ['probe-misses-hang', false, { livenessProbe: undefined, readinessProbe: TCP }],
  ['probe-misses-hang', true, { livenessProbe: TCP, readinessProbe: TCP }],
])('%s is conditional, and has evidence: %s', async (type, hasEvidence, container) => {
  const { risks } = (await risksIn(web({ container }), { families: [hangs], skipsFixTrials: true })).report
  expect(risks.map((risk) => [risk.type, risk.condition!.evidence !== undefined])).toContainEqual([type, hasEvidence])
})

test('a mere preference for zones is told how to get them tested', async () => {
  const rule = { maxSkew: 1, topologyKey: 'topology.kubernetes.io/zone', whenUnsatisfiable: 'ScheduleAnyway' }
  const files = web({
    pod: { topologySpreadConstraints: [{ ...rule, labelSelector: { matchLabels: { app: 'web' } } }] },
  })
  const cellWith = async (config: object) =>
    (await risksIn({ ...files, ...config }, { families: [zoneLosses], skipsFixTrials: true })).report.table[0]!.cells[
      'zone-loss'
    ]
  const advice = /"(.+)"/.exec((await cellWith({})).reason)![1]
  expect((await cellWith({ 'kubefold.yaml': advice })).verdict).toBe('survived')
})
