/** `kubefold risks`, a scenario and the Check that `risks` saves name the same cause, object and field for one weakness. */
import { expect, test } from 'vitest'
import type { NamedCause } from '../../engine/check/model/findings/finding.ts'
import { allFindings } from '../../engine/check/report/results/findings.ts'
import type { ExperimentFamily } from '../../engine/check/risks/experiment/experiment.ts'
import { drains, nodeUpgrades } from '../../engine/check/risks/operations/drains.ts'
import { nodeLosses } from '../../engine/check/risks/operations/node-faults.ts'
import { registryOutages } from '../../engine/check/risks/operations/registry-outages.ts'
import { rollouts, rolloutsWithMovingVolume } from '../../engine/check/risks/operations/rollouts.ts'
import { reApplies } from '../../engine/check/risks/operations/scaling.ts'
import { hangs } from '../../engine/check/risks/operations/stalls.ts'
import { checkFiles } from '../helpers/check-files.ts'
import { risksIn } from '../risks/fixtures.ts'
import { budget, deployment, filesOf, object, SERVER, selectorOf, service } from '../risks/operations-fixtures.ts'

interface Weakness {
  readonly cause: string
  readonly objects: readonly object[]
  readonly config?: object
  readonly scenario: string
  readonly family: ExperimentFamily
  /** What the Check names instead, and why. */
  readonly difference?: { readonly check: string; readonly reason: string }
}

const web = (container: object, settings: object = {}): object =>
  deployment('web', { container: { ...SERVER, ...container }, ...settings })

const WEB = 'Deployment default/web'
const POD = `${WEB} spec.template.spec`
const ROLLOUT = { scenario: 'rollout', family: rollouts }
const DRAIN = { scenario: 'drain', family: drains }

const startingIn = (startup: string): object => ({ images: [{ match: 'ghcr.io/acme/web', startup }] })

const AUTOSCALER = object('autoscaling/v2', 'HorizontalPodAutoscaler', 'web', {
  spec: { scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' }, minReplicas: 2, maxReplicas: 6 },
})

const WITH_SIDECAR = [
  {
    name: 'web',
    image: 'ghcr.io/acme/web:1',
    ...SERVER,
    env: [{ name: 'DB_URL', value: 'postgres://localhost:5432/a' }],
  },
  { name: 'proxy', image: 'ghcr.io/acme/sqlproxy:1', ports: [{ containerPort: 5432 }] },
]

const APART = {
  requiredDuringSchedulingIgnoredDuringExecution: [
    { topologyKey: 'kubernetes.io/hostname', labelSelector: selectorOf('web') },
  ],
}

const WEAKNESSES: readonly Weakness[] = [
  {
    cause: `single-replica ${WEB} spec.replicas`,
    objects: [web({}, { replicas: 1 })],
    scenario: 'node-loss',
    family: nodeLosses,
  },
  {
    cause: `confined-replicas ${POD}.nodeSelector`,
    objects: [web({}, { pod: { nodeSelector: { 'kubernetes.io/hostname': 'node-1' } } })],
    scenario: 'node-loss',
    family: nodeLosses,
  },
  {
    cause: `missing-budget ${WEB} spec.replicas`,
    objects: [web({})],
    config: startingIn('3m'),
    scenario: 'node-upgrade',
    family: nodeUpgrades,
  },
  {
    cause: 'budget-allows-no-disruption PodDisruptionBudget default/web spec.minAvailable',
    objects: [web({}), budget('web', { minAvailable: 2 })],
    ...DRAIN,
  },
  {
    cause: 'overlapping-budgets PodDisruptionBudget default/web spec.selector',
    objects: [web({}), budget('all', undefined, 'web'), budget('web')],
    ...DRAIN,
  },
  { cause: `early-shutdown ${POD}.containers[0].lifecycle`, objects: [web({ lifecycle: undefined })], ...ROLLOUT },
  {
    cause: `early-shutdown ${POD}.containers[0].lifecycle.preStop`,
    objects: [web({ lifecycle: { preStop: { exec: { command: ['sleep', '0'] } } } })],
    ...ROLLOUT,
  },
  {
    cause: `ready-too-early ${POD}.containers[0].readinessProbe`,
    objects: [web({ readinessProbe: undefined })],
    config: startingIn('20s'),
    ...ROLLOUT,
  },
  {
    cause: `sidecar-exits-first ${POD}.containers[1].name`,
    objects: [web({}, { pod: { containers: WITH_SIDECAR } })],
    ...ROLLOUT,
  },
  {
    cause: `recreate-strategy ${WEB} spec.strategy.type`,
    objects: [web({}, { spec: { strategy: { type: 'Recreate' } } })],
    ...ROLLOUT,
  },
  {
    cause: `all-may-be-unavailable ${WEB} spec.strategy.rollingUpdate.maxUnavailable`,
    objects: [web({}, { spec: { strategy: { rollingUpdate: { maxUnavailable: '100%' } } } })],
    config: startingIn('20s'),
    ...ROLLOUT,
  },
  {
    cause: 'quota-exceeded ResourceQuota default/pods spec.hard.pods',
    objects: [web({}), object('v1', 'ResourceQuota', 'pods', { spec: { hard: { pods: '2' } } })],
    ...ROLLOUT,
  },
  {
    cause: `unschedulable-pod ${POD}.affinity.podAntiAffinity`,
    difference: {
      check: `anti-affinity-blocks-rollout ${WEB} spec.strategy.rollingUpdate.maxUnavailable`,
      reason: 'Two settings conflict. A Check asks `why` about a Pod that stays Pending, and that names the other one.',
    },
    objects: [web({}, { pod: { affinity: { podAntiAffinity: APART } } })],
    config: { cluster: { nodes: [{ count: 2 }] } },
    ...ROLLOUT,
  },
  {
    cause: `exclusive-volume ${POD}.volumes[0]`,
    difference: {
      check: 'volume-attached-elsewhere PersistentVolumeClaim default/data spec.accessModes',
      reason: '`why` follows the volume to its claim. The others stay at the workload, by which baselines know them.',
    },
    objects: [
      web(
        { volumeMounts: [{ name: 'data', mountPath: '/data' }] },
        { replicas: 1, pod: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] } },
      ),
      object('v1', 'PersistentVolumeClaim', 'data', {
        spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
      }),
    ],
    config: { cluster: { nodes: [{ count: 3 }] } },
    scenario: 'rollout',
    family: rolloutsWithMovingVolume,
  },
  {
    cause: `undetected-hang ${POD}.containers[0].readinessProbe`,
    objects: [web({ readinessProbe: { tcpSocket: { port: 8080 } } })],
    scenario: 'ContainerHang',
    family: hangs,
  },
  {
    cause: `restart-needs-registry ${POD}.containers[0].imagePullPolicy`,
    objects: [web({ image: 'ghcr.io/acme/web:latest' })],
    scenario: 'RegistryOutage',
    family: registryOutages,
  },
  {
    cause: `replicas-reset ${WEB} spec.replicas`,
    difference: {
      check: `scaled-down ${WEB} spec.replicas`,
      reason: 'A run records that kubectl lowered the replicas, but not that the command was an apply.',
    },
    objects: [web({ resources: { requests: { cpu: '100m' } } }), AUTOSCALER],
    scenario: 're-apply',
    family: reApplies,
  },
]

const filesWith = (objects: readonly object[], config: object | undefined): Record<string, string> => ({
  ...filesOf(...objects, service('web')),
  'kubefold.yaml': JSON.stringify({ apiVersion: 'kubefold/v1', kind: 'Config', ...config }),
})

const causeIn = (found: { readonly rootCause?: NamedCause } | undefined): string =>
  Object.values(found?.rootCause ?? {}).join(' ')

test.each(WEAKNESSES.map((one) => [one.cause, one]))(
  '%s',
  async (_title, { cause, objects, config, scenario, family, difference }) => {
    const files = filesWith(objects, config)
    const ofScenario = await checkFiles(files, 'app.yaml', '--no-find-fixes', '--scenarios', scenario)
    const [risk] = (await risksIn(files, { families: [family], showsAll: true })).report.risks
    const [instance] = risk.instances
    const saved = { ...instance.check, spec: { ...instance.check.spec, manifests: ['app.yaml'] } }
    const ofCheck = await checkFiles({ ...files, 'check.yaml': JSON.stringify(saved) }, 'check.yaml', '--runs', '1')
    expect({
      scenario: causeIn(allFindings(ofScenario).find(({ rule }) => rule === `scenario-${scenario}`)),
      risks: causeIn(instance),
      check: causeIn(allFindings(ofCheck).find(({ rule }) => rule === 'check-broken')),
    }).toEqual({ scenario: cause, risks: cause, check: difference?.check ?? cause })
  },
)

test('with a stated start-up time and no probe, a Check begins once the first Pods listen', async () => {
  const traffic = [{ name: 'shop', url: 'http://web/', rate: '10/s' }]
  const spec = {
    manifests: ['app.yaml'],
    traffic,
    duration: '30s',
    expect: [{ always: "failedRequests('shop') == 0" }],
  }
  const check = JSON.stringify(object('kubefold/v1', 'Check', 'steady', { spec }))
  const files = filesWith([web({ readinessProbe: undefined, livenessProbe: undefined })], startingIn('45s'))
  const result = await checkFiles({ ...files, 'check.yaml': check }, 'check.yaml', '--runs', '1')
  expect(allFindings(result).filter(({ severity }) => severity === 'error')).toEqual([])
})
