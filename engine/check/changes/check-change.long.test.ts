import { describe, expect, test } from 'vitest'
import { deployment, OWN_IMAGE, service } from '../../../tests/helpers/check-fixtures.ts'
import { app } from '../../cluster/traffic/graph/fixtures.ts'
import { readManifests } from '../load/files/read-manifests.ts'
import { KUBECTL } from '../load/steps/kubectl.ts'
import { removedFrom } from '../load/steps/pruning.ts'
import { DEFAULT_CONFIG } from '../model/applications/config.ts'
import { checkApplication } from '../plain-check/application.ts'
import { checkChange } from './check-change.ts'

/** Applies as kubectl does, and deletes what the new revision lacks. */
const PRUNING = {
  tool: 'Flux',
  actionName: 'the reconciliation',
  steps: (operation, previous, next) => [
    KUBECTL.steps(operation, previous, next)[0],
    { type: 'delete', manifests: removedFrom(previous, next) },
  ],
  removalSteps: (previous) => [{ type: 'delete', manifests: previous }],
}

const applicationOf = (documents, path, delivery) =>
  documents && {
    name: 'app',
    type: 'manifests',
    path,
    assumptions: [],
    delivery,
    ...readManifests(documents.join('\n---\n'), path),
  }

const optionsOf = ({ nodeCount, ...options }) => ({
  environment: { config: DEFAULT_CONFIG, existing: [], nodeCount },
  seed: 1,
  lints: [{ all: false }],
  ...options,
})

function change(before, after, { delivery, ...rest } = {}) {
  const options = optionsOf(rest)
  const pair = [applicationOf(before, 'old.yaml', delivery), applicationOf(after, 'new.yaml', delivery)]
  const { result, baseFindings } = checkChange(...pair, { before: options, after: options })
  const lineOf = ({ place }) =>
    (place.file === 'old.yaml' ? before : after)
      .join('\n---\n')
      .split('\n')
      [place.line - 1]?.slice(place.column - 1)
  return {
    ...result,
    baseFindings,
    found: result.findings.map(({ severity, rule }) => `${severity} ${rule}`),
    text: result.findings.flatMap(({ message, because = [] }) => [message, ...because]).join('\n'),
    lines: result.findings.map(lineOf),
  }
}

const NEW = { image: `${OWN_IMAGE}-next` }
const PRUNE = { delivery: PRUNING }

const slow = (shape = {}) =>
  deployment({
    container:
      'ports: [{name: http, containerPort: 80}], readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 20}',
    ...shape,
  })
const renamed = (text) => text.replace('{name: web}', '{name: shop}')
const recreated = (text) => text.replace('spec:\n', 'spec:\n  strategy: {type: Recreate}\n')
const asStatefulSet = (text) => text.replace('Deployment', 'StatefulSet')
const asDaemonSet = (text) => text.replace('Deployment', 'DaemonSet').replace(/ {2}replicas.*\n/, '')

const claim = (size = '1Gi') =>
  `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: ${size}}}}}`
const WITH_CLAIM = {
  replicas: 1,
  pod: 'volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]',
  container: 'volumeMounts: [{name: data, mountPath: /data}]',
}
const HOST_PORT = { replicas: 3, container: 'ports: [{containerPort: 80, hostPort: 80}]' }
const SECRET = '{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {user: shop}}'
const WITH_SECRET = { container: 'envFrom: [{secretRef: {name: db}}]' }

const ingress = (backend = 'web') =>
  `{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: shop}, spec: {rules: [{host: shop.example, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: ${backend}, port: {number: 80}}}}]}}]}}`

const definition = (...versions) =>
  `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: tasks.shop.example}, spec: {group: shop.example, scope: Namespaced, names: {kind: Task, plural: tasks}, versions: [${versions.map((name) => `{name: ${name}, served: true, storage: ${name === versions.at(-1)}, schema: {openAPIV3Schema: {type: object}}}`)}]}}`

describe('a safe change has no finding', () => {
  const rollout = '{apiVersion: argoproj.io/v1alpha1, kind: Rollout, metadata: {name: web}}'
  const labelledRollout = rollout.replace(/}$/, ', spec: {template: {metadata: {labels: {app: web}}}}}')

  test('except a warning if an operator takes a workload over, and the labels of its Pods are not known', () => {
    expect(change([slow(), service()], [rollout, service()], PRUNE).found).toEqual(['warning no-endpoints'])
  })

  test.each([
    ['a rolling update without probes or preStop', [deployment(), service()], [deployment(NEW), service()]],
    [
      'a port that gets a name',
      [slow(), service()],
      [slow(), service().replace('80', '80, name: web, targetPort: http')],
    ],
    ['a new node selector', [deployment()], [deployment({ pod: 'nodeSelector: {pool: gpu}' })]],
    ['a host port on inferred nodes', [deployment(HOST_PORT)], [deployment({ ...HOST_PORT, ...NEW })]],
    ['a claim that the base was assumed to find', [deployment(WITH_CLAIM)], [deployment(WITH_CLAIM), claim()]],
    ['a Secret that only the new revision is assumed to find', [deployment()], [deployment(WITH_SECRET)]],
    ['a workload that is scaled to zero', [slow(), service()], [slow({ replicas: 0 }), service()]],
    ['a workload that an operator takes over', [slow(), service()], [labelledRollout, service()]],
    ['the repair of an image name', [deployment({ image: 'Web:1' }), service()], [deployment(), service()]],
    ['an added application', undefined, [slow(), service()]],
    ['a removed application', [slow(), service(), ingress()], undefined],
  ])('%s', (_name, before, after) => {
    const { text, change: summary } = change(before, after, PRUNE)
    expect(text).toBe('')
    expect(summary.plan.objects).not.toEqual([])
  })
})

describe('an outage is reported once, at its cause, with its length', () => {
  const port = (text, value) => text.replace('port: 80}]', `port: 80, targetPort: ${value}}]`)
  test.each([
    [
      'a selector that switches',
      [slow({ name: 'shop' }), service('shop'), ingress()],
      'error',
      /^selector/,
      /for 20\.\ds.*selector/,
    ],
    [
      'a renamed Deployment',
      [renamed(slow()), service(), ingress()],
      'error',
      /^name: web/,
      /for 20\.\ds.*deletes Deployment/,
    ],
    [
      'a renamed Deployment that starts at once',
      [renamed(deployment()), service(), ingress()],
      'warning',
      /^name: web/,
      /deletes Deployment/,
    ],
    [
      'a target port that switches',
      [slow().replaceAll(': 80', ': 81'), port(service(), 81), ingress()],
      'warning',
      /^targetPort/,
      /from 80 to 81/,
    ],
    [
      'a port name that the old Pods lack',
      [slow().replace('http', 'web'), port(service(), 'web'), ingress()],
      'error',
      /^targetPort/,
      /no port of that name/,
    ],
    [
      'a Service that an Ingress still names',
      [slow(), ingress()],
      'error',
      /^rules/,
      /shop.example\/ is unavailable after the change/,
    ],
    [
      'an Ingress that switches',
      [slow({ name: 'shop' }), renamed(service('shop')), ingress('shop')],
      'error',
      /^rules/,
      /switches to Service default\/shop/,
    ],
    ['a switch to Recreate', [recreated(slow(NEW)), service(), ingress()], 'warning', /^type: Recreate/, /Recreate/],
  ])('%s', (_name, after, severity, line, message) => {
    const { found, lines, text } = change([slow(), service(), ingress()], after, PRUNE)
    expect(found).toEqual([`${severity} upgrade-outage`])
    expect(lines[0]).toMatch(line)
    expect(text).toMatch(message)
  })

  test.each([
    ['Recreate', (shape) => recreated(slow(shape))],
    ['a StatefulSet with one replica', (shape) => asStatefulSet(slow({ replicas: 1, ...shape }))],
  ])('downtime that the base has too is a note: %s', (_name, workload) => {
    const { found, text, change: summary } = change([workload(), service()], [workload(NEW), service()])
    expect(found).toEqual(['note upgrade-outage'])
    expect(text).toMatch(/unavailable for \d\d(\.\d)?s/)
    const [{ points, outages }] = summary.availability
    expect(Math.min(...points.map(({ available }) => available))).toBe(0)
    expect(points.at(-1).available).toBe(points.at(-1).desired)
    expect(outages).toHaveLength(1)
  })

  test('Recreate as the fix for a ReadWriteOnce volume is a note', () => {
    const { found } = change(
      [deployment(WITH_CLAIM), claim(), service()],
      [recreated(deployment({ ...WITH_CLAIM, ...NEW })), claim(), service()],
    )
    expect(found).toEqual(['note upgrade-outage'])
  })
})

describe('a rollout that never finishes', () => {
  test('has one wording, and no timeline if the new Pod happens to get the same node', () => {
    const lints = [{ all: false, 'stuck-rollout': true }]
    const [before, after] = [WITH_CLAIM, { ...WITH_CLAIM, ...NEW }].map((shape) => [deployment(shape), claim()])
    for (const seed of [1, 2]) {
      const { text } = change(before, after, { lints, seed })
      expect(text).toMatch(/^the rolling update can get stuck/)
      expect(text).toMatch(/nothing has changed for|^.*\n.*In this simulation it did\.$/)
    }
  })

  test('replaces the lint that predicts it', () => {
    const lints = [{ all: false, 'stuck-rollout': true }]
    const { found, text, baseFindings } = change(
      [deployment(WITH_CLAIM), claim()],
      [deployment({ ...WITH_CLAIM, ...NEW }), claim()],
      { lints },
    )
    expect(found).toEqual(['warning rollout-stuck'])
    expect(text).toContain('Multi-Attach')
    expect(baseFindings.map(({ rule }) => rule)).toEqual(['stuck-rollout'])
  })

  test.each([
    [
      'a host port on described nodes',
      [deployment(HOST_PORT)],
      [deployment({ ...HOST_PORT, ...NEW })],
      { nodeCount: 3 },
      /hostPort is in use/,
    ],
  ])('%s', (_name, before, after, options, message) => {
    const { found, text, change: summary } = change(before, after, options)
    expect(found).toEqual(['error rollout-stuck'])
    expect(text).toMatch(message)
    expect(summary.duration).toBeUndefined()
  })

  test('a Secret that the change deletes is reported once, at its reference', () => {
    const {
      found,
      text,
      change: summary,
    } = change([deployment(WITH_SECRET), SECRET], [deployment({ ...WITH_SECRET, ...NEW })], PRUNE)
    expect(found).toEqual(['error missing-object'])
    expect(text).toMatch(/Secret default\/db is not in the input/)
    expect(summary.duration).toBeUndefined()
  })

  test('a renamed DaemonSet waits for the host port of the one that is left behind', () => {
    const daemons = asDaemonSet(deployment(HOST_PORT))
    const { found, findings } = change([daemons], [renamed(daemons)])
    expect(found).toEqual(['error rollout-stuck', 'note left-behind'])
    expect(findings[0].fix).toContain('Delete DaemonSet default/web first')
  })

  test('is not reported again if a first installation fails too', () => {
    const { found } = change(
      [recreated(deployment()), service()],
      [recreated(deployment({ image: 'Web:1' })), service()],
    )
    expect(found).toEqual(['error not-ready'])
  })

  test('is not the fault of a change that repairs a StatefulSet', () => {
    const { found } = change([asStatefulSet(deployment({ image: 'Web:1' }))], [asStatefulSet(deployment())])
    expect(found).toEqual(['note change-not-checked'])
  })
})

describe('a rejection', () => {
  const relabelled = [slow().replaceAll('app: web', 'app: shop'), service('shop')]

  test('includes the outage that follows from it', () => {
    const { found, text } = change([slow(), service()], relabelled)
    expect(found).toEqual(['error upgrade-rejected'])
    expect(text).toMatch(/immutable.*Service default\/web stays unavailable/s)
  })

  test('is found with --static, which still has a plan', () => {
    const { found, nodes, change: summary } = change([slow(), service()], relabelled, { isStatic: true })
    expect([found, nodes, summary.plan.objects.length]).toEqual([['error upgrade-rejected'], 0, 2])
  })

  test.each([
    [KUBECTL, 'invalid-manifest'],
    [PRUNING, 'upgrade-rejected'],
  ])('of an invalid manifest has one finding (%#)', (delivery, rule) => {
    const { found, text } = change([slow()], [slow({ replicas: -1 })], { delivery })
    expect(found).toEqual([`error ${rule}`])
    expect(text).toContain('must be greater than or equal to 0')
  })

  test('that the base has too is left to be matched with it', () => {
    const { findings, baseFindings } = change([slow({ replicas: -1 })], [slow({ replicas: -1, ...NEW })], PRUNE)
    expect([...findings, ...baseFindings].map(({ rule }) => rule)).toEqual([
      'invalid-manifest',
      'change-not-checked',
      'invalid-manifest',
    ])
  })

  test('of the base is not blamed on the change that repairs it', () => {
    expect(change([slow({ replicas: -1 })], [slow()], PRUNE).found).toEqual(['note change-not-checked'])
  })

  test('a revision that cannot be read deletes nothing', () => {
    const { found, change: summary } = change([claim()], ['a: ['], PRUNE)
    expect([found, summary.plan]).toEqual([['error invalid-yaml'], undefined])
  })
})

describe('an object that is left behind', () => {
  const autoscaler =
    '{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, maxReplicas: 3}}'
  const budget = (name) =>
    `{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: ${name}}, spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}}`
  test.each([
    ['is a note', [SECRET], [slow()], 'note', /stays in the cluster\n/],
    ['serves an old version', [], [renamed(slow(NEW))], 'warning', /share of the requests to Service default\/web/],
    ['still scales', [autoscaler], [slow()], 'warning', /still sets the replicas/],
    ['blocks evictions', [budget('a')], [slow(), budget('b')], 'warning', /two budgets/],
    [
      'has the same route',
      [ingress()],
      [slow(), ingress().replace('name: shop', 'name: new')],
      'warning',
      /same host and path/,
    ],
  ])('%s', (_name, more, after, severity, message) => {
    const { found, text } = change([slow(), service(), ...more], [...after, service()], { isStatic: true })
    expect(found).toEqual([`${severity} left-behind`])
    expect(text).toMatch(message)
  })
})

describe('the rollback scenario', () => {
  const ROLLBACK = { ...PRUNE, scenarios: ['rollback'] }

  test('does not blame a workload for a claim that cannot shrink', () => {
    const { scenarios } = change([deployment(WITH_CLAIM), claim()], [deployment(WITH_CLAIM), claim('2Gi')], ROLLBACK)
    expect(scenarios[0].workloads).toEqual([
      { workload: 'Deployment default/web', staysAvailable: true, finishes: true, outage: 0 },
    ])
  })

  test('passes for a new image', () => {
    const { found, scenarios } = change([deployment(), service()], [deployment(NEW), service()], ROLLBACK)
    expect(found).toEqual([])
    expect(scenarios).toMatchObject([{ scenario: 'rollback', workloads: [{ staysAvailable: true, finishes: true }] }])
  })

  test.each([
    [
      'a claim that has grown',
      [deployment(WITH_CLAIM), claim()],
      [deployment(WITH_CLAIM), claim('2Gi')],
      /cannot be rolled back.*storage/,
    ],
    ['a new storage version', [definition('v1')], [definition('v1', 'v2')], /cannot be rolled back.*storedVersions/],
    [
      'a deleted claim',
      [deployment(WITH_CLAIM), claim()],
      [deployment({ replicas: 1 })],
      /does not bring back the data of PersistentVolumeClaim/,
    ],
    ['a deleted CRD', [definition('v1'), SECRET], [SECRET], /does not bring back the custom resources/],
  ])('fails for %s', (_name, before, after, message) => {
    const messages = change(before, after, ROLLBACK)
      .findings.filter(({ rule }) => rule === 'scenario-rollback')
      .map((one) => one.message)
    expect(messages).toEqual([expect.stringMatching(message)])
  })

  test('is skipped without a base', () => {
    const { scenarios, findings } = checkApplication(
      applicationOf([deployment()], 'app.yaml'),
      optionsOf({ scenarios: ['rollback'] }),
    )
    expect([scenarios, findings]).toEqual([
      [{ scenario: 'rollback', skipped: expect.stringContaining('--base'), workloads: [] }],
      [],
    ])
  })
})

describe('an object that is broken in the base too', () => {
  const legacy = (shape) => deployment(shape).replaceAll('web', 'legacy')
  const invalid = legacy({ replicas: -1 })
  const notReady = legacy({ image: 'Legacy:1' })

  test('does not hide a stuck rollout', () => {
    const before = deployment(HOST_PORT)
    const after = deployment({ ...HOST_PORT, ...NEW })
    const { found } = change([invalid, before], [invalid, after], { nodeCount: 3 })
    expect(found).toEqual(['error invalid-manifest', 'error rollout-stuck'])
  })

  test.each([
    ['invalid', invalid],
    ['not ready', notReady],
  ])('does not hide a lasting outage if it is %s', (_name, broken) => {
    const before = service()
    const after = service().replace('80', '80, targetPort: 8080')
    const { found } = change([broken, slow(), before], [broken, slow(), after])
    expect(found).toContain('warning upgrade-outage')
  })
})

describe('the calls of images[].paths', () => {
  const images = [{ match: 'acme/web', paths: { '/orders': { calls: [{ url: 'db:80' }] } } }]
  const options = { delivery: PRUNING, environment: { config: { ...DEFAULT_CONFIG, images }, existing: [] } }
  const [web, db, renamed] = ['web', 'db', 'store'].map((name) => app(name).map((object) => JSON.stringify(object)))
  const isolation = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: db}
spec: {podSelector: {matchLabels: {app: db}}}`

  test.each([
    ['db fails: that name does not resolve', renamed],
    ['Deployment default/db fails: a NetworkPolicy blocks it', [...db, isolation]],
  ])('a change is reported if the call to %s', (text, after) => {
    const { found, findings } = change([...web, ...db], [...web, ...after], options)
    expect(found).toEqual(['warning upgrade-outage'])
    expect(findings[0].message).toBe(`its route /orders is unavailable after the change, because its call to ${text}`)
  })

  test.each([
    ['still works', [...web, ...db]],
    ['never worked', web],
  ])('a call that %s gives only an assumption', (_title, before) => {
    const { found, assumptions } = change(before, [...before, ...renamed], options)
    expect(found).toEqual([])
    expect(assumptions.filter(({ message }) => message.includes('assumed to answer'))).toMatchObject([
      { subject: 'Deployment default/web' },
    ])
  })
})

test.each([
  ['15', '', true],
  ['14.9', '', false],
  [
    '15',
    ', initContainers: [{name: convert, image: shop/convert, volumeMounts: [{name: data, mountPath: /data}]}]',
    false,
  ],
  ['15', ', initContainers: [{name: wait, image: shop/wait}]', true],
])('a change from PostgreSQL 14 to %s%s fails: %s', (tag, more, fails) => {
  const database = (version) => [
    `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: db, image: "postgres:${version}", env: [{name: POSTGRES_PASSWORD, value: secret}],
      volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data, subPath: db}]}]${more}}`,
  ]
  const options = optionsOf({})
  const { result } = checkChange(applicationOf(database('14'), 'old.yaml'), applicationOf(database(tag), 'new.yaml'), {
    before: options,
    after: options,
  })
  const errors = result.findings.filter(({ severity }) => severity === 'error')
  expect(JSON.stringify(errors)).toMatch(fails ? /PostgreSQL version 14|another version/ : /^\[\]$/)
})
