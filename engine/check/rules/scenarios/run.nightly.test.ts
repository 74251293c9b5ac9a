import { describe, expect, test } from 'vitest'
import { FAULT_KINDS } from '../../../search/faults/kinds.ts'
import { type ConfigInput, readConfig } from '../../config/read.ts'
import { deploy } from '../../deploy/cluster/deploy.ts'
import { readManifests } from '../../load/files/read-manifests.ts'
import { findingText } from '../../model/findings/finding.ts'
import { SCENARIO_NAMES, type ScenarioName, selectScenarios } from '../../model/runs/scenario-result.ts'
import { withoutConfirmed } from './confirmed-lints.ts'
import { runScenarios } from './run.ts'
import '../../../parts/index.ts'

const IMAGE = 'registry.example.com/team/web:1.4.2'

/** Each field is a line of YAML, or a whole document. The defaults make a sound application. */
const SOUND = {
  name: 'web',
  kind: 'Deployment',
  replicas: 'replicas: 3',
  strategy: '',
  placement:
    'topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: NAME}}}]',
  volumes: '',
  readiness: 'readinessProbe: {httpGet: {path: /ready, port: http}}',
  lifecycle: 'lifecycle: {preStop: {sleep: {seconds: 5}}}',
  container: '',
  budget: 'maxUnavailable: 1',
  other: '',
}

type App = Partial<typeof SOUND>

function yamlOf(changes: App): string {
  const app = { ...SOUND, ...changes }
  const budget = `apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: NAME}
spec:
  selector: {matchLabels: {app: NAME}}
  ${app.budget}`
  return `apiVersion: apps/v1
kind: ${app.kind}
metadata: {name: NAME}
spec:
  ${app.replicas}
  ${app.strategy}
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    spec:
      ${app.placement}
      ${app.volumes}
      containers:
      - name: NAME
        image: ${IMAGE}
        ports: [{name: http, containerPort: 8080}]
        ${app.readiness}
        ${app.lifecycle}
        ${app.container}
---
apiVersion: v1
kind: Service
metadata: {name: NAME}
spec: {selector: {app: NAME}, ports: [{port: 80, targetPort: http}]}
---
${app.budget && budget}
---
${app.other}
`.replaceAll('NAME', app.name)
}

interface Options {
  readonly config?: Partial<ConfigInput>
  readonly scenarios?: readonly ScenarioName[]
  readonly seed?: number
}

function check(apps: App | readonly App[], { config = {}, scenarios = SCENARIO_NAMES, seed = 1 }: Options = {}) {
  const text = [apps].flat().map(yamlOf).join('---\n')
  const read = readConfig({ apiVersion: 'kubefold/v1', kind: 'Config', ...config })
  if (!('config' in read)) throw new Error(read.findings.map(findingText).join('\n'))
  const environment = { config: read.config, existing: [] }
  const deployed = deploy(readManifests(text, 'app.yaml').manifests, { environment, seed, hasSpareCapacity: true })
  const { results, findings, confirmedLints } = runScenarios(deployed, scenarios)
  const errors = [...deployed.findings, ...findings].filter(({ severity }) => severity === 'error')
  return {
    results,
    findings,
    confirmedLints,
    errors: errors.map(findingText),
    /** The source lines at which the errors point. */
    lines: errors.map(({ place }) => text.split('\n')[place.line - 1]!.trim()),
    outcome: (scenario: ScenarioName, index = 0) => results.find((one) => one.scenario === scenario)!.workloads[index]!,
  }
}

const image = (rule: object): Partial<ConfigInput> => ({ images: [{ match: IMAGE, ...rule }] })

const nodes = (pool: object): Partial<ConfigInput> => ({
  cluster: { nodes: [{ count: 3, cpu: 2, memory: '8Gi', ...pool }] },
})

const SEEDS = [1, 2, 3]

test.each(SEEDS)('a sound application passes every scenario (seed %i)', (seed) => {
  const { results, findings } = check({}, { seed })
  const passed = [{ workload: 'Deployment default/web', staysAvailable: true, finishes: true, outage: 0 }]
  const availability = [{ workload: 'Deployment default/web', points: expect.any(Array), outages: [] }]
  const withoutBase = SCENARIO_NAMES.filter((name) => name !== 'rollback')
  const coverage = expect.objectContaining({ targets: expect.any(Array) })
  expect(results).toEqual(withoutBase.map((scenario) => ({ scenario, workloads: passed, coverage, availability })))
  expect(results.map(({ coverage }) => coverage!.targets.length / coverage!.total)).toEqual([1, 1, 1, 1, 1])
  const { points } = results.find(({ scenario }) => scenario === 'drain')!.availability![0]!
  expect(points.map(({ available, desired }) => desired - available)).toEqual([0, 1, 0, 0])
  expect(findings).toEqual([])
})

describe('slow start', () => {
  const config = image({ startup: '20s' })

  test('without a readinessProbe, requests fail until the container listens', () => {
    const { errors, outcome } = check({ readiness: '' }, { config })
    expect(errors).toEqual([expect.stringMatching(/no readinessProbe.*20s.*does not listen on port 8080/s)])
    expect(outcome('rollout').outage).toBeGreaterThan(15_000)
    expect(check({}, { config }).errors).toEqual([])
  })

  test.each([SOUND.readiness, ''])('a liveness probe that is shorter kills the container (%#)', (readiness) => {
    const slow = image({ startup: '60s' })
    const liveness = 'livenessProbe: {httpGet: {path: /, port: http}, periodSeconds: 5}'
    const { errors } = check({ readiness, container: liveness }, { config: slow })
    expect(errors).toEqual([expect.stringMatching(/liveness/i)])
    const startup = 'startupProbe: {httpGet: {path: /, port: http}, failureThreshold: 12}'
    expect(check({ readiness, container: `${liveness}\n        ${startup}` }, { config: slow }).errors).toEqual([])
  })
})

describe('PodDisruptionBudget', () => {
  test.each(['minAvailable: 3', 'minAvailable: 90%', 'maxUnavailable: 0'])('%s blocks drains', (budget) => {
    const { errors, lines, outcome } = check({ budget })
    expect(errors).toEqual([expect.stringContaining(`PodDisruptionBudget "web" (${budget}, with 3 replicas)`)])
    expect(lines).toEqual([budget])
    expect(outcome('drain')).toMatchObject({ staysAvailable: true, finishes: false })
  })

  test('the finding replaces the lint at the same field, and no other', () => {
    const { findings, confirmedLints } = check({ budget: 'minAvailable: 3' }, { scenarios: ['drain'] })
    const lint = { ...findings[0]!, object: 'PodDisruptionBudget default/web', rule: 'blocked-drain' }
    const other = { ...lint, rule: 'latest-tag' }
    expect(withoutConfirmed([lint, other], confirmedLints)).toEqual([other])
  })

  test('another workload on the node is not blamed', () => {
    const { findings, outcome } = check([{ budget: 'minAvailable: 3' }, { name: 'api' }], { scenarios: ['drain'] })
    expect(findings.map(({ object }) => object)).toEqual(['Deployment default/web'])
    expect(outcome('drain', 1)).toMatchObject({ staysAvailable: true, finishes: true })
  })

  test('two budgets for one Pod block drains', () => {
    const other = `apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: second}
spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}`
    expect(check({ other }, { scenarios: ['drain'] }).errors).toEqual([expect.stringContaining('select the same Pods')])
  })
})

describe('redundancy', () => {
  test('a single replica is reported once, and survives a rollout', () => {
    const { errors, lines, outcome } = check({ replicas: 'replicas: 1' })
    expect(errors).toEqual([expect.stringMatching(/single replica.*Also found by: node-loss, zone-loss/s)])
    expect(lines).toEqual(['replicas: 1'])
    expect(outcome('rollout').staysAvailable).toBe(true)
    // 50 s until the node is NotReady, and 300 s of the default toleration.
    expect(Math.round(outcome('node-loss').outage / 50_000)).toBe(7)
    expect(check({ replicas: 'replicas: 2' }).errors).toEqual([])
  })

  const term = '{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}'
  test.each([
    ['nodeSelector', 'nodeSelector: {kubernetes.io/hostname: worker-7}'],
    ['podAffinity', `affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [${term}]}}`],
    [
      'node affinity',
      'affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-1]}]}]}}}',
    ],
  ])('%s keeps all replicas on one node', (field, placement) => {
    const { errors, lines, outcome } = check({ placement })
    expect(errors).toEqual([expect.stringMatching(new RegExp(`all 3 replicas run on one node .* ${field}`))])
    expect(lines).toEqual([placement])
    expect(outcome('node-loss')).toMatchObject({ staysAvailable: false, isOutageOngoing: true })
  })

  test('replicas that the scheduler spreads without a rule pass', () => {
    expect(check({ placement: '' }).findings).toEqual([])
  })

  test('replicas that are pinned to a zone fail only with that zone', () => {
    const placement = 'nodeSelector: {topology.kubernetes.io/zone: a}'
    const { errors, outcome } = check({ placement }, { config: nodes({ count: 4, zones: ['a', 'b'] }) })
    expect(errors).toEqual([expect.stringContaining('in one zone (a)')])
    expect([outcome('node-loss').staysAvailable, outcome('zone-loss').staysAvailable]).toEqual([true, false])
  })

  test('zone-loss is skipped in a cluster with one zone', () => {
    const { results } = check({}, { config: nodes({ zones: ['a'] }), scenarios: ['zone-loss'] })
    expect(results[0]!.skipped).toContain('only one zone')
  })
})

describe('shutdown', () => {
  test.each(SEEDS)('without a preStop hook, requests fail in drains and rollouts (seed %i)', (seed) => {
    const { errors, outcome } = check({ lifecycle: '' }, { seed })
    expect(errors).toEqual([expect.stringMatching(/no preStop hook.*images\[\]\.onSigterm/s)])
    expect([outcome('drain').staysAvailable, outcome('rollout').staysAvailable]).toEqual([false, false])
  })

  test.each<[string, App, Partial<ConfigInput>]>([
    ['an image that keeps serving', { lifecycle: '' }, image({ onSigterm: { exitAfter: '5s' } })],
    ['an exec hook', { lifecycle: 'lifecycle: {preStop: {exec: {command: [sh, -c, sleep 5]}}}' }, {}],
    ['a sleep of one second', { lifecycle: 'lifecycle: {preStop: {sleep: {seconds: 1}}}' }, {}],
  ])('%s is enough', (_, app, config) => {
    expect(check(app, { config }).findings).toEqual([])
  })

  test.each([
    ['no preStop hook', '', [expect.stringMatching(/no preStop hook.*Ingress "shop".*502/s)]],
    ['a sleep of one second', '{seconds: 1}', [expect.stringMatching(/ends before the controller of Ingress "shop"/)]],
    ['a sleep of two seconds', '{seconds: 2}', []],
  ])('behind an Ingress, with %s', (_, sleep, expected) => {
    const other = `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: shop}
spec: {defaultBackend: {service: {name: NAME, port: {number: 80}}}}`
    const lifecycle = sleep && `lifecycle: {preStop: {sleep: ${sleep}}}`
    expect(check({ lifecycle, other }, { scenarios: ['rollout'] }).errors).toEqual(expected)
  })
})

describe('volumes', () => {
  const withClaim = (mode: string, app: App): App => ({
    volumes: 'volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]',
    container: 'volumeMounts: [{name: data, mountPath: /data}]',
    other: `apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [${mode}], resources: {requests: {storage: 1Gi}}}`,
    ...app,
  })
  const one = { replicas: 'replicas: 1', placement: '' }

  test.each(SEEDS)('a rolling update with a ReadWriteOnce volume is stuck (seed %i)', (seed) => {
    const { errors, outcome } = check(withClaim('ReadWriteOnce', one), { scenarios: ['rollout'], seed })
    expect(errors).toEqual([expect.stringMatching(/ReadWriteOnce.*Waiting for detach for volume.*Recreate/s)])
    expect(outcome('rollout').finishes).toBe(false)
  })

  test('so is one with a ReadWriteOncePod volume', () => {
    const { errors } = check(withClaim('ReadWriteOncePod', one), { scenarios: ['rollout'] })
    expect(errors).toEqual([expect.stringContaining('"data" is ReadWriteOncePod')])
  })

  test('Recreate declares its downtime, and gets warnings', () => {
    const { errors, outcome } = check(withClaim('ReadWriteOnce', { ...one, strategy: 'strategy: {type: Recreate}' }))
    expect(errors).toEqual([])
    expect(outcome('rollout')).toMatchObject({ staysAvailable: false, finishes: true, cause: 'strategy Recreate' })
  })

  test('ReadWriteMany passes', () => {
    // Replicas that wait for one new volume are all scheduled to the node that was selected for it, which is a warning.
    expect(check(withClaim('ReadWriteMany', {})).findings).toMatchObject([
      { severity: 'warning', rule: 'scenario-node-loss' },
    ])
  })
})

describe('room for the surge', () => {
  const strategy = (maxUnavailable: number | string): string =>
    `strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: ${maxUnavailable}}}`

  test('required anti-affinity leaves no node for it', () => {
    const placement =
      'affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}]}}'
    const { errors } = check({ placement, strategy: strategy(0) })
    expect(errors).toEqual([expect.stringMatching(/podAntiAffinity.*maxUnavailable is 0.*cluster\.nodes/s)])
    expect(check({ placement, strategy: strategy(1) }).findings).toEqual([])
    expect(check({ placement, strategy: strategy(0) }, { config: nodes({ count: 4 }) }).findings).toEqual([])
  })

  test('a ResourceQuota has none', () => {
    const quota = (pods: number): string =>
      `apiVersion: v1\nkind: ResourceQuota\nmetadata: {name: team}\nspec:\n  hard:\n    pods: "${pods}"`
    const { errors, lines } = check({ other: quota(3) })
    expect(errors).toEqual([expect.stringMatching(/ResourceQuota "team".*25% of 3 replicas.*exceeded quota/s)])
    expect(lines).toEqual(['pods: "3"'])
    expect(check({ other: quota(4) }).findings).toEqual([])
    expect(check({ other: quota(3), strategy: strategy(1) }).findings).toEqual([])
  })

  test('maxUnavailable: 100% takes all replicas down', () => {
    const { errors } = check({ strategy: strategy('100%') }, { scenarios: ['rollout'] })
    expect(errors).toEqual([expect.stringContaining('removes all old Pods before a new one is ready')])
  })
})

describe('HorizontalPodAutoscaler', () => {
  const app = {
    container: 'resources: {requests: {cpu: 100m}}',
    other: `apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, minReplicas: 3, maxReplicas: 10}`,
  }

  test.each([{}, image({ cpu: { idle: '10m' } })])('spec.replicas undoes its scaling on every apply (%#)', (config) => {
    const { errors, lines, outcome } = check(app, { config })
    expect(errors).toEqual([expect.stringContaining('HorizontalPodAutoscaler "web"')])
    expect(lines).toEqual(['replicas: 3'])
    expect(outcome('re-apply').cause).toBe('replicas reset from 5 to 3')
    expect(check({ ...app, replicas: '' }, { config }).findings).toEqual([])
  })
})

describe('what is not held against a workload', () => {
  test('a StatefulSet waits for its lost node', () => {
    const { findings, outcome } = check({ kind: 'StatefulSet' })
    expect(findings).toEqual([])
    expect(outcome('node-loss')).toMatchObject({ staysAvailable: true, finishes: undefined })
  })

  test('a DaemonSet is not judged by a drain', () => {
    const { findings, outcome } = check({ kind: 'DaemonSet', replicas: '', placement: '', budget: '' })
    expect(findings).toEqual([])
    expect([outcome('drain').finishes, outcome('rollout').finishes]).toEqual([undefined, true])
  })

  test('a workload that was not ready is not judged', () => {
    const broken = { name: 'api', container: 'resources: {requests: {cpu: 64}}' }
    const { findings, outcome } = check([{}, broken], { config: nodes({}), scenarios: ['drain'] })
    expect(findings).toEqual([])
    expect(outcome('drain', 1)).toMatchObject({ staysAvailable: undefined, cause: 'not ready to begin with' })
  })
})

describe('faults as scenarios', () => {
  test('all includes a fault only if it is named', () => {
    expect(selectScenarios(['all'])).toEqual(SCENARIO_NAMES)
    expect(selectScenarios(['PodDeletion', 'all'])).toEqual([...SCENARIO_NAMES, 'PodDeletion'])
  })

  test('a sound application survives every fault that has a target', () => {
    const { results, findings } = check({}, { scenarios: FAULT_KINDS })
    expect(findings).toEqual([])
    const skipped = results.filter(({ gap }) => gap).map(({ scenario }) => scenario)
    expect(skipped).toEqual([
      'LeaderCrash',
      'LeaderPartition',
      'CloudApiOutage',
      'LoadBalancerDelay',
      'InstanceDeletion',
    ])
    for (const { scenario, workloads } of results.filter(({ gap }) => !gap))
      expect(workloads, scenario).toMatchObject([{ staysAvailable: true, finishes: true }])
  })

  test.each(['NodeCrash', 'KubeletCrash', 'PodDeletion', 'ContainerCrash'] as const)(
    '%s interrupts a single replica, which recovers',
    (fault) => {
      const { outcome, findings } = check({ replicas: 'replicas: 1' }, { scenarios: [fault] })
      expect(outcome(fault)).toMatchObject({ staysAvailable: false, finishes: true, cause: 'single replica' })
      expect(findings.map(({ rule }) => rule)).toEqual([`scenario-${fault}`])
    },
  )

  test('a crashed controller prolongs the outage of a rollout, whose cause is reported once', () => {
    const { outcome, findings } = check(
      { strategy: 'strategy: {type: Recreate}' },
      { scenarios: ['rollout', 'ControllerCrash'] },
    )
    expect(findings).toMatchObject([{ rule: 'scenario-rollout', predictedBy: ['recreate-strategy'] }])
    expect(outcome('ControllerCrash').outage).toBeGreaterThan(outcome('rollout').outage + 60_000)
  })
})
