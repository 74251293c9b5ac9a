/** Autoscaled node pools and node upgrades in `kubefold check`. */
import { describe, expect, test } from 'vitest'
import type { Report } from '../../engine/check/model/results/report.ts'
import { checkFiles, findingsText } from '../helpers/check-files.ts'

interface Web {
  readonly replicas?: number
  readonly cpu?: number
  readonly readyAfter?: number
  readonly annotations?: string
  /** More fields of the Pod's spec. */
  readonly pod?: string
}

const web = ({ replicas = 2, cpu = 0.1, readyAfter = 0, annotations = '', pod = '' }: Web = {}): string => `
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}, annotations: {${annotations}}}
    spec:
      ${pod}
      containers:
      - name: web
        image: nginx:1.27
        resources: {requests: {cpu: ${cpu}}}
        readinessProbe: {httpGet: {port: 80}, initialDelaySeconds: ${readyAfter}}
        lifecycle: {preStop: {sleep: {seconds: 5}}}
`

const budget = (maxUnavailable: number): string => `---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web}
spec: {maxUnavailable: ${maxUnavailable}, selector: {matchLabels: {app: web}}}
`

const runCheck = (spec: string, manifests: string): Promise<Report> =>
  checkFiles(
    {
      'a.yaml': `apiVersion: kubefold/v1\nkind: Check\nmetadata: {name: a}\nspec: {runs: 1, ${spec}}\n---${manifests}`,
    },
    '.',
  )

const checkOnNodes = (nodes: string, manifests: string, ...flags: readonly string[]): Promise<Report> =>
  checkFiles(
    { 'a.yaml': manifests, 'kubefold.yaml': `apiVersion: kubefold/v1\nkind: Config\ncluster:\n  nodes: ${nodes}` },
    '.',
    ...flags,
  )

const verdictsOf = ({ checks }: Report): readonly string[] =>
  checks.flatMap(({ expectations }) => expectations.map(({ verdict }) => verdict))

const ANSWERS = `expect: [{always: "answers('web')"}]`

describe('a Check with an autoscaled pool', () => {
  test.each(['', 'duration: 1m,'])('runs until a pending scale-down has happened, with "%s"', async (duration) => {
    const nodes = 'nodes: [{count: 3, autoscale: {min: 1, max: 3, unneededTime: 20m}}]'
    const report = await runCheck(`${duration} ${nodes}, ${ANSWERS}`, web({ replicas: 1, readyAfter: 20 }))
    expect(findingsText(report, 'check-broken')).toMatch(
      /cluster-autoscaler +removes node-\d, which has been unneeded for 20m0s: 3% of it is requested, and Pod web-/,
    )
    expect(JSON.stringify(report)).toContain('with startup: 1m30s, utilizationThreshold: 0.5, delayAfterAdd: 10m0s.')
  })

  test('lists what it assumes about CoreDNS, zones and the order of scale-downs', async () => {
    const { checks } = await runCheck(`nodes: [{zones: [a, b], autoscale: {min: 2, max: 3}}], ${ANSWERS}`, web())
    const text = checks[0]!.assumptions.map(({ subject, message }) => `${subject}: ${message}`).join('\n')
    expect(text).toContain('CoreDNS: Assumed to have a PodDisruptionBudget')
    expect(text).toContain('pool-1: Assumed to be one node group for each zone')
    expect(text).toMatch(/Scale-down: .* the largest share of some workload/)
  })

  const ERRORS = `traffic: [{name: shop, url: 'http://web/', rate: 5/s}], expect: [{always: "errorRate('shop', '10s') < 0.01"}]`
  const SPARED = /evicting the only Pod of Deployment \S+web:/
  const inSystem = web({ replicas: 1 }).replaceAll('{name: web}', '{name: web, namespace: kube-system}')
  const annotations = 'cluster-autoscaler.kubernetes.io/safe-to-evict: "false"'

  test.each([
    ['a single replica', ANSWERS, web({ replicas: 1 }), SPARED],
    ['a single replica with traffic', ERRORS, web({ replicas: 1 }), SPARED],
    ['a new Pod in kube-system', ANSWERS.replace('web', 'web.kube-system'), inSystem, SPARED],
    ['two replicas', ANSWERS, web(), /^$/],
    ['a budget', ANSWERS, web({ replicas: 1 }) + budget(0), /^$/],
    ['an annotation', ANSWERS, web({ replicas: 1, annotations }), /^$/],
  ])('says whether it held only because another node was removed: %s', async (_title, spec, manifests, caveat) => {
    const { checks } = await runCheck(`nodes: [{count: 5, autoscale: {min: 4, max: 5}}], ${spec}`, manifests)
    const { verdict, reason = '' } = checks[0]!.expectations[0]!
    expect([verdict, reason]).toEqual(['held', expect.stringMatching(caveat)])
  })

  test('does not scale down before its expectations apply', async () => {
    const nodes = 'nodes: [{count: 3, autoscale: {min: 1, max: 3, unneededTime: 10s}}]'
    expect(verdictsOf(await runCheck(`${nodes}, ${ANSWERS}`, web({ replicas: 1, readyAfter: 120 })))).toEqual([
      'broken',
    ])
  })

  test('explains a scale-up, and why a Pod gets no node', async () => {
    const steps = 'steps: [{run: kubectl scale deployment web --replicas=3}]'
    const report = await runCheck(
      `nodes: [{autoscale: {min: 1, max: 2}}], ${steps}, expect: [{eventually: ready}]`,
      web({ replicas: 1, cpu: 3 }),
    )
    expect(findingsText(report, 'check-broken')).toMatch(
      /scales pool-1 up from 1 to 2, because no node fits Pod web-.*max node group size reached/s,
    )
  })

  test('says if its cluster cannot use the pool', async () => {
    const report = await runCheck(`cluster: cloud, nodes: [{autoscale: {min: 1, max: 2}}], ${ANSWERS}`, web())
    expect(JSON.stringify(report)).toContain('keeps its own nodes')
  })

  test('reports a bad range at its line', async () => {
    const report = await runCheck(`${ANSWERS},\n  nodes: [{autoscale: {min: 3, max: 2}}]`, web())
    expect(findingsText(report)).toMatch(/a.yaml:5:\d+: error: .*3 is more than max/)
  })
})

describe('a Config with an autoscaled pool', () => {
  const pod =
    'affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}]}}'

  test.each([
    [2, true],
    [3, false],
  ])('with max %i, a rollout that needs a third node is stuck: %s', async (max, isStuck) => {
    const report = await checkOnNodes(`[{autoscale: {min: 1, max: ${max}, startup: 6m}}]`, web({ pod }))
    expect(findingsText(report)).toMatch(isStuck ? /rolling update got stuck/ : /^$/)
  })

  test('says that Karpenter is not modelled', async () => {
    const report = await checkOnNodes(
      '[{autoscale: {min: 2, max: 3}}]',
      web({ annotations: 'karpenter.sh/do-not-disrupt: "true"' }),
    )
    expect(JSON.stringify(report)).toContain('does not model metadata.annotations[karpenter.sh/do-not-disrupt]')
  })
})

describe('the scenario node-upgrade', () => {
  test.each([
    ['a single replica', web({ replicas: 1 }), /has a single replica/],
    ['a slow start', web({ readyAfter: 240 }), /no PodDisruptionBudget makes the next drain wait/],
    [
      'a strict budget',
      web() + budget(0),
      /allows no disruption.*the eviction of Pod web-\S+ is refused: Cannot evict/s,
    ],
    ['a selector for one node', web({ pod: 'nodeSelector: {kubernetes.io/hostname: node-1}' }), /stays Pending/],
    ['nothing for a slow start with a budget', web({ readyAfter: 240 }) + budget(1), /^$/],
    ['nothing for full nodes', web({ cpu: 3 }) + budget(1), /^$/],
  ])('finds %s', async (_title, manifests, finding) => {
    const report = await checkOnNodes('[{count: 2}]', manifests, '--scenarios', 'node-upgrade')
    expect(findingsText(report, 'scenario-node-upgrade')).toMatch(finding)
  })

  test('is not part of all', async () => {
    const report = JSON.stringify(await checkOnNodes('[{count: 2}]', web(), '--scenarios', 'all'))
    expect(report).toContain('node-loss')
    expect(report).not.toContain('node-upgrade')
  })
})

describe('the step NodeUpgrade', () => {
  const UPGRADE = 'steps: [{fault: NodeUpgrade}]'
  const hasNodes = (...numbers: readonly number[]): string =>
    `{eventually: "nodes.map(n, n.metadata.name) == [${numbers.map((number) => `'node-${number}'`)}]"}`

  test.each(['', 'cluster: cloud,', 'nodes: [{autoscale: {min: 3, max: 3}}],'])(
    'replaces every node with a surge of one, with "%s"',
    async (nodes) => {
      const expectations = `{always: "answers('web')"}, {always: "nodes.size() in [3, 4]"}, ${hasNodes(4, 5, 6)}`
      const report = await runCheck(`${nodes} ${UPGRADE}, expect: [${expectations}]`, web() + budget(1))
      expect(verdictsOf(report), findingsText(report)).toEqual(['held', 'held', 'held'])
    },
  )

  test('replaces only the nodes that a selector matches', async () => {
    const spec = `nodes: [{}, {labels: {pool: b}}], steps: [{fault: NodeUpgrade, target: pool=b}], expect: [${hasNodes(1, 3)}]`
    expect(verdictsOf(await runCheck(spec, web()))).toEqual(['held'])
  })

  test.each([
    ['broken', ''],
    ['held', budget(1)],
  ])('is judged by the requests that fail: %s', async (verdict, more) => {
    const traffic = `traffic: [{name: shop, url: 'http://web/', rate: 50/s}], expect: [{always: "errorRate('shop', '10s') < 0.001"}]`
    const report = await runCheck(`${UPGRADE}, ${traffic}`, web({ readyAfter: 300 }) + more)
    expect(verdictsOf(report), findingsText(report)).toEqual([verdict])
  })

  test('moves CoreDNS without a failed lookup', async () => {
    const images = "images: [{match: 'nginx:*', paths: {/: {}, /outer: {calls: ['http://web/']}}}]"
    const traffic = `traffic: [{name: shop, url: 'http://web/outer', rate: 50/s}], expect: [{always: "errorRate('shop', '10s') < 0.001"}]`
    const report = await runCheck(`nodes: [{count: 1}], ${images}, ${UPGRADE}, ${traffic}`, web() + budget(1))
    expect(verdictsOf(report), findingsText(report)).toEqual(['held'])
  })

  test('shows its drains in the timeline', async () => {
    const report = await runCheck(`${UPGRADE}, ${ANSWERS}`, web({ readyAfter: 300 }))
    expect(findingsText(report, 'check-broken')).toMatch(
      /node-upgrade +drains node-2, because its replacement node-5 is Ready/,
    )
  })

  test('shows only the latest of many drains', async () => {
    const expectation = `expect: [{always: "nodes.exists(n, n.metadata.name == 'node-6')"}]`
    const report = await runCheck(`nodes: [{count: 6}], ${UPGRADE}, ${expectation}`, web())
    expect(findingsText(report, 'check-broken').match(/(?<=drains node-)\d/g)).toEqual(['3', '4', '5', '6'])
  })

  test('does not blame a budget for a Pod on a node that is down', async () => {
    const steps = 'steps: [{fault: NodeCrash, target: node-1, duration: 20m}, {fault: NodeUpgrade}]'
    const report = await runCheck(`duration: 25m, ${steps}, expect: [{always: 'true'}]`, web({ replicas: 3 }))
    expect(findingsText(report)).toMatch(/still terminating.*Look for a node that is down/s)
  })

  test('asks for a second replica, also beside a workload whose container has the same name', async () => {
    const other = web().replaceAll('web}', 'other}')
    const report = await runCheck(`${UPGRADE}, ${ANSWERS}`, `${web({ replicas: 1, readyAfter: 20 })}---${other}`)
    expect(findingsText(report, 'check-broken')).toContain('Fix: Deployment default/web: run 2 replicas')
  })

  test('leaves the Check undecided if a budget blocks it', async () => {
    const report = await runCheck(`${UPGRADE}, ${ANSWERS}`, web() + budget(0))
    expect(verdictsOf(report)).toEqual(['undecided'])
    expect(findingsText(report)).toMatch(/a node upgrade did not finish.*does not leave node-\d: Cannot evict/s)
  })

  test.each([UPGRADE, 'steps: [{fault: SpotReclaim, target: kubernetes.io/os=linux, all: true}]'])(
    'does not lose a volume of the assumed StorageClass: %s',
    async (steps) => {
      const claim =
        '---\n{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}'
      const manifests =
        web({ replicas: 1, pod: 'volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]' }) + claim
      expect(verdictsOf(await runCheck(`${steps}, expect: [{eventually: ready}]`, manifests))).toEqual(['held'])
    },
  )
})
