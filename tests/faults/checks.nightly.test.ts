/** Selectors, parameters and the opt-in faults in Check files. */
import { describe, expect, test } from 'vitest'
import { check } from '../../engine/index.ts'

const application = (name: string, replicas: number, container = ''): string => `
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      containers: [{name: main, image: 'ghcr.io/acme/${name}:1', ports: [{containerPort: 8080}], ${container}}]
---
{apiVersion: v1, kind: Service, metadata: {name: ${name}}, spec: {selector: {app: ${name}}, ports: [{port: 8080}]}}`

const WEB = application('web', 2, 'readinessProbe: {httpGet: {port: 8080}}')

/** The first field is on line 5. */
function run(fields: readonly string[], manifests = WEB) {
  const nodes = fields.some((field) => field.startsWith('nodes')) ? [] : ['nodes: [{count: 2}]']
  const spec = [...fields, ...nodes, 'runs: 8', 'lints: {all: "off"}'].map((field) => `  ${field}`).join('\n')
  const report = check(`apiVersion: kubefold/v1\nkind: Check\nmetadata: {name: a}\nspec:\n${spec}${manifests}`)
  const text = JSON.stringify(report)
  return { text, findings: report.findings, verdict: /"verdict":"(\w+)"/.exec(text)?.[1] }
}

const ALL_READY = 'expect: [{always: ready}]'
const ONE_READY = `expect: [{always: "pods.ready().size() >= 1"}]`

describe('a label selector', () => {
  test('hits one Pod, and the timeline says so', () => {
    const steps = 'steps: [{fault: ContainerHang, target: app=web, duration: 1m}]'
    expect(run([steps, ONE_READY]).verdict).toBe('held')
    expect(run([steps, ALL_READY]).text).toContain('(1 of the 2 with app=web)')
  })

  test.each([
    'ContainerHang, target: app=web, container: main, duration: 1m',
    'NetworkDelay, target: app=web, delay: 2s, duration: 1m',
    'PodDeletion, target: app=web',
    'NodeDrain, target: kubernetes.io/os=linux',
    'NodeCrash, target: kubernetes.io/os=linux, duration: 2m',
    'SpotReclaim, target: kubernetes.io/os=linux',
  ])('hits all with %s', (fault) => {
    const { verdict, text } = run([`steps: [{fault: ${fault}, all: true}]`, ONE_READY])
    expect(verdict).toBe('broken')
    expect(text).toContain(', all: true')
  })

  test.each([
    ['PodDeletion', true],
    ['PodDeletion, mayFail: true', false],
    ['ContainerCrash, mayFail: true', false],
    ['ContainerHang, mayFail: true', true],
  ])('of %s falls back to kube-system: %s', (fault, isHit) => {
    const { text, verdict } = run([
      `steps: [{fault: ${fault}, target: app!=web}, {fault: PodDeletion, target: app=web}]`,
      ALL_READY,
    ])
    expect(verdict).toBe('broken')
    expect(text.includes(' on kube-system/')).toBe(isHit)
  })

  test('names one side of a partition', () => {
    const { text } = run([
      'nodes: [{count: 2, labels: {side: a}}, {count: 1}]',
      'steps: [{fault: NetworkPartition, target: side=a, all: true}, {fault: PodDeletion, target: app=web}]',
      ALL_READY,
    ])
    expect(new Set(text.match(/(?<=NetworkPartition on )node-\d node-\d/g))).toEqual(
      new Set(['node-1 node-3', 'node-2 node-3']),
    )
  })
})

test.each([
  ['NetworkDelay, target: app=web, delay: -1s', 'error', 'delay'],
  ['SpotReclaim, target: node-1, notice: soon', 'error', 'notice'],
  ['NodeCrash, target: node-1, all: true', 'error', 'needs a label selector'],
  ['ContainerHang, target: app=web, container: mian', 'error', 'has no container "mian"'],
  ['RegistryOutage, target: ghcr.com', 'error', 'there is no registry "ghcr.com"'],
  ['DnsOutage, delay: 1s', 'warning', 'has no effect'],
])('{fault: %s} is reported at its line', (fault, severity, message) => {
  const { findings } = run([`steps: [{fault: ${fault}}]`, ALL_READY])
  expect(findings).toMatchObject([{ severity, line: 5, message: expect.stringContaining(message) }])
})

test.each([
  ['steps: [{fault: NetworkDelay, target: node-1}]', true],
  ['steps: [{fault: NetworkDelay, target: node-1, delay: 500ms}]', false],
  ['faults: {kinds: [SpotReclaim]}', true],
  ['faults: {kinds: [SpotReclaim], notice: 0s}', false],
])('%s rests on a default: %s', (field, isAssumed) =>
  expect(run([field, ALL_READY]).text.includes('In a Check, set')).toBe(isAssumed),
)

test.each([
  ["answers('web:8080')", 'held'],
  ["answers('http://web:8080/')", 'broken'],
  ["reaches('app=web', 'http://web:8080/')", 'broken'],
])('during a hang, %s is %s', (condition, verdict) =>
  expect(run(['steps: [{fault: ContainerHang, target: app=web}]', `expect: [{always: "${condition}"}]`]).verdict).toBe(
    verdict,
  ),
)

test.each(['ContainerHang, target: app=db', 'NetworkDelay, target: app=db, delay: 3s', 'DnsOutage'])(
  'traffic fails during {fault: %s}, and recovers',
  (fault) => {
    const fields = [
      "images: [{match: 'ghcr.io/acme/web:1', paths: {/cart: {calls: ['db:8080']}, /: {}}}]",
      "traffic: [{name: shop, url: 'http://web:8080/cart', rate: 10/s, timeout: 2s}]",
      `steps: [{fault: ${fault}, duration: 30s}]`,
      `expect: [{stable: "failedRequests('shop') > 270.0 && failedRequests('shop') < 310.0"}]`,
    ]
    expect(run(fields, `${WEB}${application('db', 1)}`).verdict).toBe('held')
  },
)

describe('the search', () => {
  test.each([
    ['[ContainerHang]', 'ready', 'fault: ContainerHang'],
    ['[NetworkDelay], delay: 2s', 'ready', 'delay: 2s'],
    ['[DnsOutage]', "reaches('app=web', 'web:8080')", 'fault: DnsOutage'],
    ['[SpotReclaim], notice: 30s', 'ready', 'notice: 30s'],
  ])('with kinds %s breaks %s', (kinds, condition, step) => {
    const { verdict, text } = run([`faults: {kinds: ${kinds}}`, `expect: [{always: "${condition}"}]`])
    expect(verdict).toBe('broken')
    expect(text).toContain(step)
  })

  test('does not count a node that is still starting as a client', () => {
    const nodes =
      'nodes: [{count: 1}, {count: 1, labels: {karpenter.sh/capacity-type: spot}, taints: [{key: spot, effect: NoSchedule}]}]'
    expect(
      run([nodes, 'faults: {kinds: [SpotReclaim]}', `expect: [{always: "answers('web:8080')"}, {stable: ready}]`])
        .verdict,
    ).toBe('held')
  })

  test('reclaims only spot nodes', () => {
    const spot = '{count: 1, labels: {karpenter.sh/capacity-type: spot}, taints: [{key: spot, effect: NoSchedule}]}'
    expect(run([`nodes: [{count: 1}, ${spot}]`, 'faults: {kinds: [SpotReclaim], max: 2}', ALL_READY]).verdict).toBe(
      'held',
    )
  })
})

test('only the node that ran an image has it', () => {
  const after = (fault: string) =>
    run([
      `steps: [{fault: RegistryOutage, duration: 10m}, {name: hit, fault: ${fault}}]`,
      'nodes: [{count: 1}]',
      'expect: [{stable: ready, after: hit, within: 3m, for: 1m}]',
    ]).verdict
  expect(after('PodDeletion, target: app=web')).toBe('held')
  expect(after('SpotReclaim, target: node-1')).toBe('broken')
})

test('an autoscaled pool replaces a reclaimed node once', () => {
  const { text } = run([
    'nodes: [{count: 1, autoscale: {min: 1, max: 3}}]',
    'steps: [{fault: SpotReclaim, target: node-1, notice: 0s, duration: 3m}]',
    'expect: [{stable: "ready && nodes.map(n, n.metadata.name) == [\'node-2\']"}]',
  ])
  expect(text).toContain('"verdict":"held"')
})

describe('in a pool that needs 5m to start a node', () => {
  const POOL = 'nodes: [{count: 2, autoscale: {min: 2, max: 2, startup: 5m}}]'

  test.each([
    ['30s', '5m0s'],
    ['7m', '7m0s'],
  ])('a reclaim of %s lasts %s', (duration, actual) => {
    const steps = `steps: [{fault: SpotReclaim, target: node-1, notice: 0s, duration: ${duration}}]`
    const { text } = run([POOL, steps, `expect: [{never: "nodes.exists(n, n.metadata.name == 'node-3')"}]`])
    expect(text).toContain(`replaced ${actual} later`)
  })

  test('the reclaims of a search do not overlap', () => {
    const faults = 'faults: {kinds: [SpotReclaim], max: 2, notice: 0s}'
    expect(run([POOL, faults, 'duration: 10m', 'expect: [{always: "nodes.size() > 0"}]']).verdict).toBe('held')
  })
})

describe('a webhook for all Pods', () => {
  const manifests = (settings: string): string => `${WEB}${application('gate', 2)}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: gate}
webhooks:
- name: gate.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {service: {namespace: default, name: gate, port: 8080}}
  rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
  ${settings}`

  const IGNORE = 'failurePolicy: Ignore'
  const EXCLUDE_ITSELF = 'objectSelector: {matchExpressions: [{key: app, operator: NotIn, values: [gate]}]}'
  const GATE = 'target: app=gate, all: true'
  const TIMEOUT = 'context deadline exceeded'

  test.each([
    [`fault: PodDeletion, ${GATE}`, 'no endpoints available', EXCLUDE_ITSELF],
    [
      'fault: SpotReclaim, target: kubernetes.io/os=linux, all: true, notice: 0s',
      'no endpoints available',
      EXCLUDE_ITSELF,
    ],
    [`fault: ContainerHang, ${GATE}, duration: 25m`, TIMEOUT, IGNORE],
    [`fault: NetworkDelay, ${GATE}, delay: 12s, duration: 25m`, TIMEOUT, 'timeoutSeconds: 15'],
    [`image: 'ghcr.io/acme/gate:1', request: {latency: 12s}`, TIMEOUT, IGNORE],
  ])('blocks them after {%s}', (step, cause, fix) => {
    const fields = [
      "images: [{match: 'ghcr.io/acme/gate:1', startup: 5s}]",
      `steps: [{${step}}, {name: scale, run: kubectl scale deployment web --replicas=3}]`,
      // After refused creations, the ReplicaSet controller backs off for up to 16m40s, even if the webhook answers again.
      'expect: [{eventually: ready, after: scale, within: 20m}]',
    ]
    const broken = run(fields, manifests(''))
    expect(broken.verdict).toBe('broken')
    expect(broken.text).toContain(cause)
    expect(run(fields, manifests(fix)).verdict).toBe('held')
  })

  describe('that matches every resource', () => {
    const catchAll = (settings: string): string =>
      manifests(settings).replace(
        /rules: .*/,
        "rules: [{apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources: ['*']}]",
      )
    const HANG = `steps: [{fault: ContainerHang, ${GATE}, duration: 3m}]`
    const NODES_READY = "expect: [{always: 'nodes.all(n, ready(n))'}]"

    test('rejects heartbeats while it hangs, unless their namespace is excluded', () => {
      const excluded =
        'namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-node-lease]}]}'
      expect(run([HANG, NODES_READY], catchAll('')).verdict).toBe('broken')
      expect(run([HANG, NODES_READY], catchAll(excluded)).verdict).toBe('held')
    })

    test('makes nodes flap, because a status update is a heartbeat too', () => {
      const steps = HANG.replace(']', ", {name: later, after: 75s, run: 'true'}]")
      const soon = (condition: string) => `{eventually: 'nodes.all(n, ${condition})', after: later, within: 80s}`
      expect(run([steps, `expect: [${soon('ready(n)')}, ${soon('!ready(n)')}]`], catchAll('')).verdict).toBe('held')
    })

    test('does not hide a node that is down', () => {
      const steps = `steps: [{fault: PodDeletion, ${GATE}}, {name: soon, run: 'true'}, {fault: NodeCrash, target: node-1, duration: 10m}]`
      const isDown = `expect: [{stable: "nodes.exists(n, n.metadata.name == 'node-1' && !ready(n))", after: soon, for: 3m}]`
      expect(run([steps, isDown], catchAll('')).verdict).toBe('held')
    })

    test('changes nothing while it answers', () =>
      expect(run(['expect: [{converges: true}]'], catchAll('')).verdict).toBe('held'))
  })
})
