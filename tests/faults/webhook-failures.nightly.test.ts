/** An admission webhook whose Pods are unreachable follows its failurePolicy in Checks, scenarios and upgrades. */
import { describe, expect, test } from 'vitest'
import type { Report } from '../../engine/check/model/results/report.ts'
import { allFindings } from '../../engine/check/report/results/findings.ts'
import { reportJson } from '../../engine/check/report/results/json.ts'
import { type History, openShared, type ReplayRecording, readShared } from '../../engine/cluster/history.ts'
import { presetWorld } from '../../engine/cluster/presets/presets.ts'
import { clusterFrom, loadWorld, saveWorld, type World } from '../../engine/index.ts'
import { isValidFact } from '../../engine/library/facts.ts'
import { checkFiles, findingsText } from '../helpers/check-files.ts'

const workload = (name: string, { kind = 'Deployment', spec = 'replicas: 1', tag = '1' } = {}): string => `
apiVersion: apps/v1
kind: ${kind}
metadata: {name: ${name}}
spec:
  ${spec}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      containers: [{name: main, image: 'ghcr.io/acme/${name}:${tag}', readinessProbe: {tcpSocket: {port: 443}}}]`

const SERVICE =
  'apiVersion: v1\nkind: Service\nmetadata: {name: gate}\nspec: {selector: {app: gate}, ports: [{port: 443}]}'

const webhook = ({
  kind = 'Validating',
  resource = 'pods',
  backend = 'service: {name: gate, namespace: default}',
  extra = '',
} = {}): string => `
apiVersion: admissionregistration.k8s.io/v1
kind: ${kind}WebhookConfiguration
metadata: {name: gate}
webhooks:
- name: gate.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {${backend}}
  rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [${resource}]}]
  ${extra}`

const EXEMPTS_ITSELF = 'objectSelector: {matchExpressions: [{key: app, operator: NotIn, values: [gate]}]}'
const NO_ENDPOINTS =
  'failed calling webhook "gate.example.com": failed to call webhook: Post "https://gate.default.svc:443?timeout=10s": no endpoints available for service "gate"'

const documents = (...texts: readonly string[]): string => texts.join('\n---\n')

const errorsOf = (report: Report): readonly string[] =>
  allFindings(report).flatMap(({ severity, message }) => (severity === 'error' ? message : []))

describe('in a Check', () => {
  const RESTART = '[{run: kubectl scale deploy/gate --replicas=0}, {run: kubectl scale deploy/gate --replicas=1}]'
  const checkOf = (steps: string, ...objects: readonly string[]): Promise<Report> => {
    const spec = `{runs: 1, steps: ${steps}, expect: [{eventually: "rolledOut('deployment/gate')", within: 1m}]}`
    const check = `apiVersion: kubefold/v1\nkind: Check\nmetadata: {name: a}\nspec: ${spec}`
    return checkFiles({ 'check.yaml': documents(check, workload('gate'), SERVICE, ...objects) }, 'check.yaml')
  }

  test.each([
    ['a validating webhook', {}, 'broken'],
    ['a mutating webhook', { kind: 'Mutating' }, 'broken'],
    ['a webhook for bindings', { resource: 'pods/binding' }, 'broken'],
    ['a match condition that is true', { extra: 'matchConditions: [{name: a, expression: "true"}]' }, 'broken'],
    ['a match condition that is false', { extra: 'matchConditions: [{name: a, expression: "false"}]' }, 'held'],
    ['failurePolicy Ignore', { extra: 'failurePolicy: Ignore' }, 'held'],
    ['an objectSelector for other Pods', { extra: EXEMPTS_ITSELF }, 'held'],
    ['a namespaceSelector for other namespaces', { extra: 'namespaceSelector: {matchLabels: {a: b}}' }, 'held'],
    ['a rule for another resource', { resource: 'configmaps' }, 'held'],
    ['a URL', { backend: 'url: "https://gate.invalid"' }, 'held'],
  ])('the return of the last Pod with %s', async (_title, options, verdict) => {
    const { checks } = await checkOf(RESTART, webhook(options))
    expect(checks[0]!.expectations[0]!.verdict).toBe(verdict)
  })

  test.each([
    ['Fail', '', 'broken'],
    ['Ignore', '', 'held'],
    ['Fail', 'nodes: [{count: 2}],', 'held'],
  ])('a Service that is not in the input, with failurePolicy %s and {%s}', async (policy, nodes, verdict) => {
    const steps = 'steps: [{run: kubectl create configmap a, mayFail: true}]'
    const created = `expect: [{eventually: "configmaps.exists(c, c.metadata.name == 'a')", within: 5s}]`
    const check = `{apiVersion: kubefold/v1, kind: Check, metadata: {name: a}, spec: {runs: 1, ${nodes} ${steps}, ${created}}}`
    const missing = webhook({ resource: 'configmaps', extra: `failurePolicy: ${policy}` })
    const { checks } = await checkFiles({ 'check.yaml': documents(check, workload('web'), missing) }, 'check.yaml')
    expect(checks[0]!.expectations[0]!.verdict).toBe(verdict)
  })

  test('a reachable webhook admits, although it has no caBundle', async () => {
    const steps = '[{run: kubectl create configmap a}, {run: kubectl rollout restart deploy/gate}]'
    const { checks } = await checkOf(steps, webhook({ resource: 'pods, configmaps' }))
    expect(checks[0]!.expectations[0]!.verdict).toBe('held')
  })

  test('an endpoint on a crashed node is listed, and does not answer', async () => {
    const crashes = [1, 2, 3].map((node) => `{after: 1s, fault: NodeCrash, target: node-${node}, duration: 30s}`)
    const report = await checkOf(
      `[${crashes}, {after: 1s, run: kubectl create configmap a}]`,
      webhook({ resource: 'configmaps' }),
    )
    expect(findingsText(report, 'check-step-failed')).toMatch(
      /failed calling webhook .*(no route to host|deadline exceeded)/,
    )
  })

  test('the link and a saved world reproduce the rejection', async () => {
    const report = await checkOf(RESTART, webhook())
    expect(findingsText(report, 'check-broken')).toContain(NO_ENDPOINTS)
    const shared = readShared(JSON.stringify(report.checks[0]!.shared)) as ReplayRecording
    const { world } = openShared(shared, presetWorld(shared.preset, shared.seed)!, isValidFact) as History
    const { run } = clusterFrom(loadWorld(saveWorld(world)) as World)
    expect(run('kubectl run a --image=nginx').err).toContain(NO_ENDPOINTS)
  })
})

describe('in a scenario', () => {
  const scenarioOf = (name: string, ...objects: readonly string[]): Promise<Report> =>
    checkFiles({ 'app.yaml': documents(SERVICE, ...objects) }, 'app.yaml', '--scenarios', name)

  const RECREATED = workload('gate', { spec: 'strategy: {type: Recreate}' })

  test.each([
    ['drain', 'creation', workload('gate'), 'pods'],
    ['drain', 'creation', workload('gate', { kind: 'StatefulSet' }), 'pods'],
    ['drain', 'binding', workload('gate'), 'pods/binding'],
    ['node-loss', 'creation', workload('gate'), 'pods'],
    ['PodDeletion', 'creation', workload('gate'), 'pods'],
    ['rollout', 'creation', RECREATED, 'pods'],
  ])('%s ends with the rejected %s of its own Pod', async (name, request, gate, resource) => {
    const report = await scenarioOf(name, gate, webhook({ resource }))
    expect(errorsOf(report).join('\n')).toContain(
      `rejects the ${request} of its Pods, because webhook "gate.example.com"`,
    )
    expect(report.applications[0]!.scenarios[0]!.workloads[0]!.finishes).toBe(false)
  })

  test('a drain cannot evict past a webhook without replicas', async () => {
    const gate = workload('gate', { spec: 'replicas: 0' })
    const report = await scenarioOf('drain', gate, workload('web'), webhook({ resource: 'pods/eviction' }))
    expect(errorsOf(report).join('\n')).toContain('rejects the eviction of its Pods')
  })

  test('a webhook that exempts its own Pods returns, and so do the others', async () => {
    const report = await scenarioOf('all', workload('gate'), workload('web'), webhook({ extra: EXEMPTS_ITSELF }))
    expect(findingsText(report)).not.toContain('failed calling webhook')
    const outcomes = report.applications[0]!.scenarios.flatMap(({ workloads }) => workloads)
    expect(outcomes.filter(({ finishes }) => finishes === false)).toEqual([])
  })
})

describe('in an upgrade', () => {
  const upgradeOf = (before: string, after: string, ...flags: readonly string[]): Promise<Report> =>
    checkFiles({ 'old/app.yaml': before, 'new/app.yaml': after }, 'new', '--base', 'old', ...flags)
  const gate = (spec: string, tag: string): string => documents(workload('gate', { spec, tag }), SERVICE, webhook())

  test('a webhook that is recreated locks itself out', async () => {
    const report = await upgradeOf(gate('strategy: {type: Recreate}', '1'), gate('strategy: {type: Recreate}', '2'))
    expect(findingsText(report, 'rollout-stuck')).toContain(NO_ENDPOINTS)
  })

  test.each([
    ['a rolling update', gate('replicas: 1', '1'), []],
    ['the first installation of the webhook', workload('web'), []],
    ['--static', gate('replicas: 1', '1'), ['--static']],
  ])('%s passes', async (_title, before, flags) => {
    const after = documents(gate('replicas: 1', '2'), workload('web'))
    expect(errorsOf(await upgradeOf(before, after, ...flags))).toEqual([])
  })
})

describe('an extension API server and a conversion webhook', () => {
  const BACKEND = 'service: {name: gate, namespace: default}'
  const EXTENSIONS = documents(
    workload('gate'),
    SERVICE,
    `apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1.example.com}
spec: {group: example.com, version: v1, groupPriorityMinimum: 100, versionPriority: 100, ${BACKEND}}`,
    `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.acme.io}
spec:
  group: acme.io
  scope: Namespaced
  names: {plural: widgets, kind: Widget}
  conversion: {strategy: Webhook, webhook: {conversionReviewVersions: [v1], clientConfig: {${BACKEND}}}}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]`,
  )
  const NAMED = {
    topic: 'add-ons',
    subjects: expect.arrayContaining(['APIService v1.example.com', 'CustomResourceDefinition widgets.acme.io']),
  }

  test.each(['', 'nodes: [{count: 2}],'])('are named by a held verdict with {%s}', async (nodes) => {
    const check = `{apiVersion: kubefold/v1, kind: Check, metadata: {name: a}, spec: {${nodes} runs: 1, expect: [{always: ready}]}}`
    const report = await checkFiles({ 'check.yaml': documents(check, EXTENSIONS) }, 'check.yaml')
    expect(reportJson(report, 0).checks[0]!.expectations[0]).toMatchObject({ restsOn: expect.arrayContaining([NAMED]) })
  })

  test('are named by a scenario', async () => {
    const report = await checkFiles({ 'app.yaml': EXTENSIONS }, 'app.yaml', '--scenarios', 'rollout')
    expect(reportJson(report, 0).scenarios[0]!.restsOn).toContainEqual(NAMED)
  })
})
