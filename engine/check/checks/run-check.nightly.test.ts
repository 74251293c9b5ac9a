import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { openShared } from '../../cluster/history.ts'
import { presetWorld } from '../../cluster/presets/presets.ts'
import { getObject } from '../../etcd/store.ts'
import type { ImageRule } from '../../images/registry/image-settings.ts'
import { DEFAULT_FAULT_KINDS } from '../../search/faults/catalogue.ts'
import type { FaultKind } from '../../search/faults/kinds.ts'
import { withoutOptimizations } from '../../std/cache.ts'
import { readManifests } from '../load/files/read-manifests.ts'
import { DEFAULT_CONFIG } from '../model/applications/config.ts'
import { memoryFiles } from '../model/files/file-tree.ts'
import { findingText } from '../model/findings/finding.ts'
import type { CheckResult } from '../model/results/check-result.ts'
import { inputSource } from './inputs/input-source.ts'
import { inputsFor } from './inputs/inputs.ts'
import { runCheck } from './run-check.ts'
import '../../parts/index.ts'

const deployment = (name: string, replicas: number, container = 'image: "nginx:1.27"') => `---
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec: {containers: [{name: main, ${container}}]}
`

const service = (spec = '') => `---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {${spec} selector: {app: web}, ports: [{port: 80}]}}
`

const PROBED = 'image: "nginx:1.27", readinessProbe: {httpGet: {port: 80}}'
const WEB = deployment('web', 3, PROBED) + service()
const GRACEFUL = deployment('web', 3, `${PROBED}, lifecycle: {preStop: {sleep: {seconds: 5}}}`) + service()
const CLIENT = deployment('client', 1)
const BUDGET = `---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web}, spec: {maxUnavailable: 0, selector: {matchLabels: {app: web}}}}
`
const WIDGET = `---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Widget, plural: widgets}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
---
{apiVersion: example.com/v1, kind: Widget, metadata: {name: a}}
`

interface Options {
  readonly seed?: number
  readonly images?: readonly ImageRule[]
  readonly files?: Readonly<Record<string, string>>
}

function outcomeOf({ findings }: CheckResult): string {
  if (findings.some(({ severity }) => severity === 'error')) return 'failed'
  return findings.some((finding) => finding.isInconclusive) ? 'inconclusive' : 'passed'
}

/** `spec` is the inside of a flow mapping. */
function check(spec: string, manifests = WEB, { seed = 1, images = [], files = {} }: Options = {}) {
  const text = `{apiVersion: kubefold/v1, kind: Check, metadata: {name: a}, spec: {lints: {all: off}, ${spec}}}\n${manifests}`
  const documents = readManifests(text, 'check.yaml').manifests
  const source = inputSource(memoryFiles({ 'check.yaml': text, ...files }), documents[0]!, documents)
  const environment = { config: { ...DEFAULT_CONFIG, images }, existing: [] }
  const result = runCheck({ manifest: documents[0]!, inputsOf: (file) => inputsFor(file, source), seed, environment })

  return {
    ...result,
    outcome: outcomeOf(result),
    verdicts: result.expectations.map(({ verdict }) => verdict),
    text: result.findings.map(findingText).join('\n'),
  }
}

const once = (spec: string, manifests?: string, options?: Options) => check(`runs: 1, ${spec}`, manifests, options)

const SURVIVES = `expect: [{always: "pods.labelled('app=web').ready().size() >= 1"}]`

const withScript = (script: string, more = '') => once(`steps: [{run: ${JSON.stringify(script)}${more}}], ${SURVIVES}`)

describe('steps', () => {
  test.each([
    'kubectl rollout restart deployment/wbe',
    'kubectl get deployment wbe\necho done',
    'kubectl get deployment wbe &',
  ])('%j is an error that shows the output', (script) => {
    const { outcome, verdicts, text } = withScript(script)
    expect([outcome, verdicts]).toEqual(['failed', ['undecided']])
    expect(text).toMatch(/step 1 failed with exit code 1\n +\$ kubectl .*deployments.apps "wbe" not found/s)
  })

  test('a step may fail if it says so, or if its script handles the failure', () => {
    expect(withScript('kubectl get deployment wbe', ', mayFail: true').outcome).toBe('passed')
    expect(withScript('kubectl get deployment wbe || true').outcome).toBe('passed')
  })

  test('a step that fails only with a fault is reported with that fault', () => {
    const { text } = check(
      `steps: [{run: kubectl exec deploy/web -- true, after: 0s}, {run: kubectl get pod a, after: 1m}],
      faults: {kinds: [PodDeletion]}, expect: [{always: "true"}]`,
      `${WEB}---\n{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: "nginx:1.27"}]}}`,
    )
    expect(text).toMatch(/step 2 failed.*only in some runs.*fault: PodDeletion, target: default\/a\}/s)
  })

  test.each([
    ['NodeCrash, target: node1', 'there is no node "node1"'],
    ['PodDeletion, target: app=wbe', 'there is no Pod "app=wbe"'],
    ['NetworkPartition, target: node-1', 'there is no pair of nodes'],
    ['WatchDelay, target: deployment', 'Did you mean "deployment-controller"?'],
  ])('a fault without a target is an error: %s', (fault, message) => {
    expect(once(`steps: [{fault: ${fault}}], ${SURVIVES}`)).toMatchObject({
      outcome: 'failed',
      text: expect.stringContaining(message),
    })
  })

  test('a step can select a Pod by label', () => {
    expect(once('steps: [{fault: PodDeletion, target: app=web}], expect: [{always: ready}]').verdicts).toEqual([
      'broken',
    ])
  })

  test('steps can apply files and folders beside the Check', () => {
    const spec = `steps: [{run: kubectl apply -f next/}], expect: [{eventually: "rolledOut('deploy/client')"}]`
    expect(once(spec, WEB, { files: { 'next/client.yaml': CLIENT } }).outcome).toBe('passed')
  })

  test('a step that would use a built-in sample in place of a missing file gets a warning', () => {
    expect(withScript('kubectl apply -f hello.yaml').text).toContain('there is no file hello.yaml beside the Check')
  })
})

describe('permissions', () => {
  const RBAC = `${CLIENT}---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: web}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: reader}, rules: [
  {apiGroups: [""], resources: [secrets], resourceNames: [db], verbs: [get]},
  {apiGroups: [apps, example.com], resources: [deployments/scale, widgets], verbs: [patch]}]}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: web}, roleRef: {kind: Role, name: reader},
  subjects: [{kind: ServiceAccount, name: web}, {kind: Group, name: dev}, {kind: User, name: ann}]}`
  const expecting = (form: string, ...conditions: string[]) =>
    once(`expect: [${conditions.map((one) => `{${form}: "${one}"}`)}]`, RBAC)

  test('can() follows names, groups, subresources and namespaces', () => {
    const { text, outcome } = expecting(
      'always',
      "can('serviceaccount:default/web', 'get', 'secrets', {'name': 'db'})",
      "can('group:dev', 'patch', 'deployments/scale') && !can('group:dev', 'patch', 'deployments.apps')",
      "can('user:ann', 'patch', 'widgets.example.com') && can('user:ann', 'get', '/healthz')",
      "!can('user:ann', 'get', 'secrets', {'name': 'db', 'namespace': ''})",
      "['get', 'list'].all(verb, !can('serviceaccount:default/default', verb, 'secrets'))",
    )
    expect([text, outcome]).toEqual(['', 'passed'])
  })

  test('can() sees a binding that a step deletes', () => {
    const spec = `steps: [{run: kubectl delete rolebinding web}], expect: [{always: "can('group:dev', 'patch', 'deployments/scale')"}]`
    expect(once(spec, RBAC).text).toContain('No RoleBinding or ClusterRoleBinding gives Group `dev`')
  })

  test.each([
    ['always', "'serviceaccount:default/web', 'get', 'secrets'", 'its rule has `resourceNames` `["db"]`'],
    ['never', "'user:ann', 'patch', 'deployments/scale'", 'through RoleBinding default/web (Role reader)'],
    ['never', "'serviceaccount:default/wbe', 'get', 'secrets'", 'Did you mean "default/web"?'],
    ['never', "'group:dve', 'get', 'secrets'", 'Did you mean "dev"?'],
    ['never', "'user:ann', 'get', 'widget.example.com'", 'Did you mean "widgets.example.com"?'],
    ['never', "'sa:web', 'get', 'secrets'", 'invalid subject'],
    ['never', "'user:ann', 'gte', 'secrets'", 'Did you mean "get"?'],
    ['never', "'user:ann', 'get', 'secret'", 'Did you mean "secrets"?'],
    ['never', "'user:ann', 'get', 'pods/logs'", 'Did you mean "log"?'],
    ['never', "'user:ann', 'get', 'pods', {'ns': 'a'}", 'invalid option "ns"'],
  ])('%s can(%s) fails', (form, question, text) =>
    expect(expecting(form, `can(${question})`)).toMatchObject({
      outcome: 'failed',
      text: expect.stringContaining(text),
    }),
  )
})

describe('reaches', () => {
  const policy = (spec: string) =>
    `${WEB}${CLIENT}---\n{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: a}, spec: {podSelector: {}, ${spec}}}`

  test.each([
    [
      'always',
      'policyTypes: [Ingress]',
      /NetworkPolicy `a` restricts ingress.*from Pod client-.* port 80 of Pod web-/s,
    ],
    ['always', 'policyTypes: [Egress]', /NetworkPolicy `a` restricts egress.* port 53/],
    ['never', 'ingress: [{}]', /from Pod client-.* reaches Pod web-.* spec.ingress\[0\] of NetworkPolicy default\/a/],
  ])('a broken %s names the Pods and the policy with %s', (form, spec, text) =>
    expect(once(`expect: [{${form}: "reaches('app=client', 'web:80')"}]`, policy(spec)).text).toMatch(text),
  )

  test.each(["!reaches('app=client', 'web:80')", "!answers('web:80')", '! ready'])('%s needs quotes', (condition) => {
    const { findings } = readManifests(
      `apiVersion: kubefold/v1\nkind: Check\nspec:\n  expect:\n  - always: ${condition}\n`,
      'a.yaml',
    )
    expect(findings).toMatchObject([{ place: { line: 5, column: 13 }, fix: expect.stringContaining('double quotes') }])
  })
})

describe('inconclusive results', () => {
  test.each([
    [`never: "reaches('app=clinet', 'web:80')"`, 'Did you mean "app=client"?'],
    [`never: "reaches('app=client', 'wbe:80')"`, 'Did you mean "web"?'],
    [`never: "answers('web:8080')"`, 'Service web has no port 8080'],
    [`always: "pods.labelled('app=wbe').size() < 5"`, 'Did you mean "app=web"?'],
    [`always: "objects('widget.example.com').size() == 0"`, 'Did you mean "widgets.example.com"?'],
    [`never: "rolledOut('Deployment/wbe')"`, 'Did you mean "Deployment/web"?'],
    [`always: "reaches('app=client', 'example.com:443')"`, 'is outside the cluster'],
    ['always: "statefulsets.all(s, ready(s))"', 'the list statefulsets was always empty'],
    [`never: "deployments.exists(d, d.metadata.name == 'wbe' && !ready(d))"`, 'was never "wbe"'],
    ['when: "pods.size() > 9", then: ready', 'the "when" condition was never true in 1 run'],
    [`always: "objects('widgets.example.com').all(w, ready(w))"`, 'the readiness of Widget a is not modelled'],
    [`eventually: "objects('widgets.example.com').all(w, w.status.ok)"`, 'the status of Widget a is not modelled'],
  ])('%s', (expectation, message) => {
    const { outcome, text } = once(`expect: [{${expectation}}]`, WEB + CLIENT + WIDGET)
    expect(text).toContain(message)
    expect(outcome).toBe('inconclusive')
  })

  test('a selector counts if it matched before the expectation applied', () => {
    const spec = `steps: [{run: kubectl delete deploy web}], expect: [{eventually: "pods.labelled('app=web').size() == 0"}]`
    expect(once(spec).outcome).toBe('passed')
  })

  test('"ready" needs manifests whose readiness is modelled', () => {
    expect(once('expect: [{always: ready}]', '').outcome).toBe('inconclusive')
    expect(once('expect: [{always: ready}]', WIDGET).outcome).toBe('inconclusive')
    const mixed = once('expect: [{always: ready}]', WEB + WIDGET)
    expect(mixed.outcome).toBe('passed')
    expect(mixed.assumptions).toContainEqual(expect.objectContaining({ subject: 'Widget a', topic: 'behavior' }))
  })

  test.each([
    ['{fault: NodeDrain, target: node-1}', 'a drain did not finish'],
    ['{run: kubectl drain node-1 --ignore-daemonsets}', 'a drain did not finish'],
    ['{run: kubectl get pods -w}, {run: kubectl delete deploy web}', 'so the commands after it never ran'],
    ['{run: kubectl delete pod -l app=wbe}', 'the selector of step 1 matched nothing'],
    ['{run: "helm install a oci://example.com/a"}', 'uses something that is not modelled'],
  ])('the steps %s', (steps, message) => {
    const { outcome, verdicts, text } = once(`steps: [${steps}], ${SURVIVES}`, WEB + BUDGET)
    expect(text).toContain(message)
    expect([outcome, verdicts]).toEqual(['inconclusive', ['undecided']])
  })

  test('a kind of fault that was never injected', () => {
    expect(once(`faults: {kinds: [NodeCrash]}, ${SURVIVES}`).text).toContain('Allow at least 3 runs')
    const alone = check(`runs: 3, cluster: one-node, faults: {kinds: [NetworkPartition]}, ${SURVIVES}`)
    expect(alone).toMatchObject({ outcome: 'inconclusive', text: expect.stringContaining('no pair of nodes') })
  })
})

describe('a Check that cannot start', () => {
  test('names the object and the cause', () => {
    const { outcome, text, runs } = once('expect: [{always: ready}]', deployment('web', 1, 'image: "redis:nope"'))
    expect(text).toMatch(/redis:nope.*could not start: Deployment default\/web/s)
    expect([outcome, runs]).toEqual(['failed', 0])
  })

  test('reports manifests that are missing, empty or invalid', () => {
    const spec = 'manifests: [app.yaml], expect: [{always: ready}]'
    expect(() => once(spec)).toThrow('spec.manifests[0]: there is no file or folder "app.yaml"')
    expect(once(spec, '', { files: { 'app.yaml': '# nothing\n' } }).outcome).toBe('failed')
    expect(once(spec, '', { files: { 'app.yaml': `${WEB}---\nkind: [` } }).outcome).toBe('failed')
  })
})

describe('conditions', () => {
  test('manifests can be a kustomization', () => {
    const files = { 'prod/web.yaml': WEB, 'prod/kustomization.yaml': 'resources: [web.yaml]\nnamePrefix: prod-\n' }
    expect(once(`manifests: [prod], expect: [{always: "answers('prod-web:80')"}]`, '', { files }).outcome).toBe(
      'passed',
    )
  })

  test('answers() tries every endpoint, so one deleted Pod without preStop is noticed', () => {
    const spec = `steps: [{fault: PodDeletion, target: app=web}], expect: [{always: "answers('web:80')"}]`
    expect(once(spec).text).toContain('Fix: Deployment default/web: give container "main" a preStop sleep of 5s')
    expect(once(spec, GRACEFUL).outcome).toBe('passed')
  })

  test('a Job that is removed after it has completed still counts as ready', () => {
    const job = `---
{apiVersion: batch/v1, kind: Job, metadata: {name: a}, spec: {ttlSecondsAfterFinished: 60, template: {spec: {restartPolicy: Never, containers: [{name: a, image: "busybox:1.37", command: ["true"]}]}}}}`
    expect(once('expect: [{always: ready}, {eventually: jobs.size() == 0}]', WEB + job).verdicts).toEqual([
      'held',
      'held',
    ])
  })

  test('answers() follows a headless Service', () => {
    const headless = deployment('web', 2, PROBED) + service('clusterIP: None,')
    expect(once(`expect: [{always: "answers('web:80')"}]`, headless).outcome).toBe('passed')
  })

  test('never reaches() is broken if only one of the clients gets through', () => {
    const policy = `---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: a}, spec: {podSelector: {matchLabels: {app: client}}, policyTypes: [Egress]}}`
    const manifests = WEB + CLIENT + deployment('other', 1) + policy
    expect(once(`expect: [{never: "reaches('app=client', 'web:80')"}]`, manifests).outcome).toBe('passed')
    expect(once(`expect: [{never: "reaches('app!=web,app', 'web:80')"}]`, manifests).verdicts).toEqual(['broken'])
  })

  test('a gate starts the clock when its step has finished', () => {
    const steps = 'steps: [{name: upgrade, run: kubectl set image deploy/web main=nginx:1.28}]'
    const within = (time: string) =>
      once(
        `${steps}, expect: [{name: fast, eventually: "rolledOut('Deployment/web')", after: upgrade, within: ${time}}]`,
      )
    expect(within('1m').expectations).toMatchObject([{ name: 'fast', verdict: 'held' }])
    expect(within('1s').counterexample?.at).toBe(11_000)
    expect(within('1s').text).toContain('1s after the step "upgrade", Deployment web is not rolled out')
  })

  test('an expectation applies only after its gate', () => {
    const steps = 'steps: [{fault: NodeDrain, target: node-1, duration: 1m}]'
    expect(once(`${steps}, expect: [{always: ready}]`).verdicts).toEqual(['broken'])
    expect(once(`${steps}, expect: [{always: ready, after: lastFault}]`).verdicts).toEqual(['held'])
  })

  test('converges is broken by a crash loop, and not by a CronJob', () => {
    const cron = `---
{apiVersion: batch/v1, kind: CronJob, metadata: {name: a}, spec: {schedule: "* * * * *", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: "busybox:1.37", command: ["true"]}]}}}}}}`
    expect(once('expect: [{converges: true}]', WEB + cron).outcome).toBe('passed')
    const crashing = once('steps: [{run: kubectl run a --image=busybox:1.37 -- false}], expect: [{converges: true}]')
    expect(crashing.text).toContain('Pod a is still changing')
  })

  test('steady counts changes of direction, not changes', () => {
    const scale = (replicas: number) => `{run: "kubectl scale deploy/web --replicas=${replicas}"}`
    const steps = `steps: [${[4, 6, 5, 2, 3].map(scale).join(', ')}]`
    const allowing = (count: number) =>
      once(`${steps}, expect: [{steady: "deployments[0].spec.replicas", maxReversals: ${count}}]`)
    expect(allowing(1).text).toContain('the value oscillates: 3, 6, 2, 3')
    expect(allowing(2).verdicts).toEqual(['held'])
  })

  test('a node crashes only if its overload lasts, and boots again', () => {
    const cluster = 'nodes: [{cpu: 3}], images: [{match: "nginx:*", startup: 1m, cpu: {startup: 3, idle: 10m}}]'
    const steps = 'steps: [{run: "kubectl scale deploy/web --replicas=2"}], duration: 5m'
    const surviving = (time: string) =>
      once(
        `${cluster}, ${steps}, overload: {cpuPercent: 90, for: ${time}}, expect: [{always: "runningPods().size() > 0"}]`,
        deployment('web', 1, PROBED),
      )
    expect(surviving('70s').verdicts).toEqual(['held'])
    const { timeline, outage } = surviving('50s').counterexample!
    expect(timeline.at(-2)).toMatchObject({ actor: 'overload', message: 'node-1 crashes' })
    expect(outage!.hasEnded).toBe(true)
  })

  test('stable is broken by a condition that keeps becoming false', () => {
    const flapping = 'steps: [{run: "while sleep 30; do kubectl rollout restart deploy/web; done &"}]'
    expect(once(`${flapping}, expect: [{eventually: rolledOut()}]`).verdicts).toEqual(['held'])
    expect(once(`${flapping}, expect: [{stable: rolledOut(), within: 1m}]`).verdicts).toEqual(['broken'])
  })
})

describe('counterexamples', () => {
  const QUICK = `steps: [{name: "on", after: 1s, run: "kubectl scale deploy/web --replicas=4"}]`
  const IN_TIME = 'expect: [{eventually: "pods.ready().size() == 4", after: "on", within: 15s}]'
  const ANSWERS = `expect: [{always: "answers('web:80')"}]`
  /** For each kind, steps and expectations that only a fault of that kind breaks. */
  const BREAKS: Readonly<Partial<Record<FaultKind, readonly [steps: string, expect: string]>>> = {
    NodeCrash: ['steps: []', 'expect: [{always: ready}]'],
    NodeDrain: ['steps: []', ANSWERS],
    PodDeletion: [QUICK, ANSWERS],
    ContainerCrash: ['steps: []', 'expect: [{when: "!ready", then: ready, within: 100ms}]'],
    NetworkPartition: [QUICK, ANSWERS],
    ControllerCrash: [QUICK, IN_TIME],
    KubeletCrash: ['steps: []', 'expect: [{always: "nodes.all(n, ready(n))"}]'],
    WatchDelay: [QUICK, IN_TIME],
    StaleKubeletRestart: [
      'steps: [{run: "kubectl scale deploy/web --replicas=0"}]',
      'expect: [{steady: runningPods().size()}]',
    ],
  }

  test.each([...DEFAULT_FAULT_KINDS, 'StaleKubeletRestart'] as const)(
    'the printed steps of %s fail again, at the same time',
    (kind) => {
      const [steps, expectations] = BREAKS[kind]!
      const reproduces = (seed: number, max: number) => {
        const found = check(`${steps}, runs: 200, faults: {kinds: [${kind}], max: ${max}}, ${expectations}`, WEB, {
          seed,
        })
        const printed = found.text.match(/(?<=^ +- )\{after.*/gm)!
        const printedSeed = Number(/--seed (\d+)/.exec(found.text)![1])
        const again = once(`steps: [${printed.join(', ')}], ${expectations}`, WEB, { seed: printedSeed })
        expect(printed.join()).toContain(`fault: ${kind}`)
        // The faults are steps now, so the first run fails without any in its plan.
        expect(again.counterexample).toEqual({
          ...found.counterexample,
          plan: { ...found.counterexample.plan, faults: [] },
          origin: { run: 1, faults: 0, faultsBeforeShrinking: 0 },
        })
      }
      fc.assert(fc.property(fc.integer({ min: 1, max: 1000 }), fc.integer({ min: 1, max: 3 }), reproduces), {
        numRuns: 1,
        seed: 1,
      })
    },
  )

  test('a Pod name from a later seed reproduces without --seed', () => {
    const [step] = check(`faults: {kinds: [PodDeletion]}, ${ANSWERS}`, WEB, { seed: 3 }).counterexample!.steps
    expect(check(`steps: [${step}], ${ANSWERS}`).counterexample).toMatchObject({ seed: 3, steps: [step] })
  })

  test('the start-up time is shrunk to the shortest that fails, and is one of the steps', () => {
    const images = [{ match: 'ghcr.io/acme/web:*', minStartup: 2000, startup: 60_000 }]
    const app = deployment(
      'web',
      1,
      'image: "ghcr.io/acme/web:1", readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 1}',
    )
    const expectations = 'expect: [{eventually: rolledOut(), after: restart, within: 20s}]'
    const found = check(`steps: [{name: restart, run: kubectl rollout restart deploy/web}], ${expectations}`, app, {
      images,
    })
    const { steps } = found.counterexample!
    expect(steps[0]).toMatch(/^\{after: 0s, image: "ghcr.io\/acme\/web:\*", startup: (18|19|20)s\}$/)
    const pasted = (text: string) =>
      once(`steps: [${text}], ${expectations}`, app, { images: [{ match: images[0]!.match, startup: 0 }] })
    expect(pasted(steps.join(', ')).counterexample).toMatchObject({ steps, at: found.counterexample!.at })
    expect(pasted(steps.join(', ').replace(/startup: \d+s/, 'startup: 15s')).outcome).toBe('passed')
  })

  test('the timeline leaves out other workloads, and the outage is measured', () => {
    const steps =
      'steps: [{run: kubectl rollout restart deploy/client}, {fault: NetworkPartition, target: node-1 node-2, duration: 7s}]'
    const { timeline, outage } = once(`${steps}, ${ANSWERS}`, WEB + CLIENT).counterexample!
    expect(timeline.map(({ at, actor }) => [at, actor])).toEqual([
      [10_000, 'step'],
      [20_000, 'fault'],
      [20_000, 'violation'],
    ])
    expect(outage).toEqual({ duration: 7000, hasEnded: true, view: 'requests' })
  })

  test('the link replays the run up to the violation', () => {
    const { shared, counterexample } = check(`faults: {kinds: [PodDeletion]}, ${ANSWERS}`)
    const { world } = openShared(shared!, presetWorld(shared!.preset, shared!.seed)!)
    const pod = getObject(world.server.store, 'pods', /target: (\S+)\}/.exec(counterexample!.steps[0]!)![1]!)
    expect(pod?.metadata.deletionTimestamp).toBeDefined()
    expect(world.now).toBe(shared!.until)
  })
})

test('three healthy replicas on different nodes survive every kind of fault', () => {
  const constraint = `{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, nodeTaintsPolicy: Honor, labelSelector: {matchLabels: {app: web}}}`
  const spread = WEB.replace('spec: {containers', `spec: {topologySpreadConstraints: [${constraint}], containers`)
  const expectations = `expect: [{always: "pods.labelled('app=web').ready().size() >= 1"}, {eventually: ready}, {stable: "answers('web:80')"}]`
  expect(check(`faults: {}, ${expectations}`, spread)).toMatchObject({ text: '', verdicts: ['held', 'held', 'held'] })
})

test('the search and its counterexample are the same without optimisations', () => {
  // The reference path traces a DNS lookup after every fact, and would repeat that of a short name for each search domain.
  const reaches = "reaches('app=client', 'web.default.svc.cluster.local.')"
  const spec = `cluster: two-nodes, runs: 3, faults: {kinds: [PodDeletion, NodeCrash]},
    steps: [{run: kubectl scale deploy web --replicas=2}],
    expect: [{always: "pods.ready().size() >= 1"}, {eventually: "rolledOut()"},
      {when: "!${reaches}", then: "${reaches}", within: 20s}]`
  const search = () => {
    const { verdicts, runs, text, shared } = check(spec, deployment('web', 1) + service() + CLIENT)
    return { verdicts, runs, text, shared }
  }
  const result = search()
  expect(result.verdicts).toContain('broken')
  expect(result.runs).toBeGreaterThan(3)
  expect(result).toEqual(withoutOptimizations(search))
})

describe('destinations', () => {
  const alias = (target: string) =>
    `---\n{apiVersion: v1, kind: Service, metadata: {name: alias}, spec: {type: ExternalName, externalName: ${target}}}\n`
  const ALIAS = alias('web.default.svc.cluster.local')
  const HOST_ALIAS = `---
{apiVersion: v1, kind: Pod, metadata: {name: solo, labels: {app: solo}}, spec: {hostAliases: [{ip: 127.0.0.1, hostnames: [local]}], containers: [{name: a, image: "nginx:1.27"}]}}
`

  test.each([
    ["reaches('app=web', 'localhost:80')", WEB, 'held'],
    ["reaches('app=web', '127.0.0.1:80')", WEB, 'held'],
    ["reaches('app=web', '[::1]:80')", WEB, 'held'],
    ["reaches('app=web', 'localhost:81')", WEB, 'broken'],
    ["!reaches('app=web', 'localhost:81')", WEB, 'held'],
    ["!reaches('app=web', 'localhots:81')", WEB, 'not reached'],
    ["reaches('app=solo', 'local:80') && reaches('app=solo', 'solo:80')", HOST_ALIAS, 'held'],
    ["reaches('app=web', 'alias:80') && answers('alias:80')", WEB + ALIAS, 'held'],
    ["reaches('app=web', 'alias:80')", WEB + alias('example.com'), 'undecided'],
    ["pods.all(p, reaches('app=web', p.status.podIP + ':80'))", WEB, 'held'],
    ["pods.all(p, answers(p.status.podIP.replace('.', '-') + '.default.pod.cluster.local:80'))", WEB, 'held'],
  ])('always %s (case %#)', (condition, manifests, verdict) => {
    expect(once(`expect: [{always: "${condition}"}]`, manifests).verdicts).toEqual([verdict])
  })

  test('the DNS name of a Pod is a destination', () => {
    const { text } = once(
      'steps: [{run: "kubectl get pod solo -o wide; false"}], expect: [{always: "true"}]',
      HOST_ALIAS,
    )
    const name = /10\.244\.\d+\.\d+/.exec(text)![0].replaceAll('.', '-')
    const spec = `expect: [{always: "reaches('app=solo', '${name}.default.pod.cluster.local:80')"}]`
    expect(once(spec, HOST_ALIAS).verdicts).toEqual(['held'])
  })

  test('the loopback address of each Pod is watched', () => {
    const steps = 'steps: [{fault: ContainerCrash, target: app=web}]'
    expect(once(`${steps}, expect: [{always: "reaches('app=web', 'localhost:80')"}]`).verdicts).toEqual(['broken'])
  })
})

describe('objects that kubefold adds', () => {
  const DB = `---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: shop}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: db, image: "nginx:1.27", envFrom: [{secretRef: {name: login}}], volumeMounts: [{name: data, mountPath: /data}]}]}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
`

  test('are not listed', () => {
    const conditions = [
      "pods.size() == 1 && runningPods().size() == 1 && objects('pods').size() == 1",
      'deployments.size() + replicasets.size() + storageclasses.size() + secrets.size() == 0',
      "configmaps.all(c, c.metadata.name == 'kube-root-ca.crt')",
      "!('local-path-storage' in namespaces.map(n, n.metadata.name))",
      'persistentvolumes.size() == 1 && rolledOut()',
    ]
    const { verdicts } = once(`expect: [${conditions.map((condition) => `{always: "${condition}"}`)}]`, DB)
    expect(verdicts).toEqual(conditions.map(() => 'held'))
  })

  test.each([
    ['the Check names the add-on', 'addOns: [local-path-storage]', 'deployments'],
    ['a step changes them', 'steps: [{run: kubectl label secret login -n shop a=b}]', 'secrets'],
  ])('are listed if %s', (_name, spec, list) => {
    expect(once(`${spec}, expect: [{eventually: "${list}.size() == 1"}]`, DB).verdicts).toEqual(['held'])
  })

  test('need no run with a fault', () => {
    expect(check('runs: 2, faults: {kinds: [PodDeletion]}, expect: [{eventually: ready}]', DB).verdicts).toEqual([
      'held',
    ])
  })
})

describe('what a condition measures', () => {
  const CRASH = 'cluster: one-node, steps: [{fault: NodeCrash, target: node-1, duration: 35s}]'

  test.each([
    [WEB, 'Service default/web', /some or all requests to Service default\/web would have failed for 50\./],
    [deployment('web', 1), 'Deployment default/web', /had no Pod that was running and ready for 50\./],
  ])('a node that is down for 35s and then boots is an outage of 50s (case %#)', (manifests, subject, line) => {
    const { text, counterexample } = once(`${CRASH}, ${SURVIVES}`, manifests)
    expect(counterexample).toMatchObject({ outage: { view: 'api' }, unavailability: { subject, hasEnded: true } })
    expect(counterexample!.outage!.duration).toBeLessThan(15_000)
    expect(counterexample!.unavailability!.duration).toBeGreaterThanOrEqual(35_000)
    expect(text).toMatch(/The condition was false for \S+, as the API server saw it/)
    expect(text).toMatch(line)
  })

  test.each([
    ['kinds: [NodeCrash], maxDuration: 5s', { kinds: ['NodeCrash'], max: 1, maxDuration: 5000 }],
    ['kinds: [PodDeletion], max: 2', { kinds: ['PodDeletion'], max: 2 }],
  ])('what held with the faults {%s} has their bounds', (faults, bounds) => {
    const spec = `cluster: one-node, runs: 2, duration: 5s, faults: {${faults}}, expect: [{always: "true"}]`
    expect(check(spec).faultBounds).toEqual(bounds)
  })

  test('answers measures requests', () => {
    expect(once(`${CRASH}, expect: [{always: "answers('web:80')"}]`).text).toMatch(/Requests failed for 51\./)
  })

  test.each([
    ['one-node', expect.stringContaining('all Pods of Deployment default/web were on nodes that were down')],
    ['three-nodes', undefined],
  ])('an invariant that holds while a node of %s is down says whether the status was stale', (cluster, reason) => {
    const steps = 'duration: 20s, steps: [{fault: NodeCrash, target: node-1, duration: 10s}]'
    const invariant = `expect: [{always: "pods.labelled('app=web').ready().size() <= 9"}]`
    const [result] = once(`cluster: ${cluster}, ${steps}, ${invariant}`).expectations
    expect([result!.verdict, result!.reason]).toEqual(['held', reason])
  })

  test('a run whose duration ends with a crash sees that the Pods of the rebooted node are not ready', () => {
    const steps = 'duration: 20s, steps: [{fault: NodeCrash, target: node-1, duration: 10s}]'
    expect(once(`cluster: one-node, ${steps}, ${SURVIVES}`).verdicts).toEqual(['broken'])
  })

  const WHILE_DOWN = '{after: 0s, fault: NodeCrash, target: node-1, duration: 70s}, {after: 5s, name: down, run: date}'

  test.each([
    'when: "pods.ready().size() == 0", then: "pods.ready().size() > 0", within: 100s',
    'eventually: ready, after: down',
    'stable: ready, after: down, for: 10s',
  ])('{%s} also says that the status was stale', (form) => {
    const [result] = once(`cluster: one-node, steps: [${WHILE_DOWN}], expect: [{${form}}]`).expectations
    expect(result).toMatchObject({ verdict: 'held', reason: expect.stringContaining('only as the API server saw it') })
  })

  test.each([
    [deployment('web', 2, 'image: slow') + service(), expect.stringContaining('accepted connections')],
    [
      deployment('web', 2, 'image: slow, ports: [{containerPort: 80}]'),
      expect.stringContaining('accepted connections'),
    ],
    [deployment('web', 2, 'image: slow, readinessProbe: {httpGet: {port: 80}}') + service(), undefined],
    [deployment('web', 2, 'image: slow'), undefined],
  ])('readiness that holds during a slow start says whether Pods listened (case %#)', (manifests, reason) => {
    const restart = 'images: [{match: "*slow*", startup: 60s}], steps: [{run: kubectl rollout restart deploy/web}]'
    const [result] = once(`${restart}, expect: [{always: "pods.ready().size() > 0"}]`, manifests).expectations
    expect([result!.verdict, result!.reason]).toEqual(['held', reason])
  })
})

describe('answers and reaches with a URL', () => {
  const app = (name: string) =>
    deployment(name, 1, `image: "acme/${name}:1", ports: [{containerPort: 80}]`) + service().replaceAll('web', name)
  const SHOP = app('web') + app('db') + CLIENT
  const INGRESS = `---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web}, spec: {rules: [{host: shop.example,
  http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]}}
`
  const IMAGES = `images: [{match: "acme/web:*", paths: {/: {status: 500}, /ok: {}, /data: {calls: ["db:80"]}}}]`
  const always = (condition: string, step = '') =>
    once(`${IMAGES}, steps: [${step}], expect: [{always: "${condition}"}]`, SHOP + INGRESS)
  const STOP_DB = '{run: kubectl scale deploy db --replicas=0}'

  test.each([
    ["answers('http://web/ok')", STOP_DB, 'held', /^$/],
    ["answers('http://shop.example/data')", '', 'held', /^$/],
    ["reaches('app=client', 'http://web/data')", '', 'held', /^$/],
    ["answers('http://web/')", '', 'broken', /Deployment default.web answered with status 500/],
    [
      "reaches('app=client', 'http://web/data')",
      STOP_DB,
      'broken',
      /through Deployment default.web failed: .*default.db/,
    ],
    [
      "answers('http://web/data')",
      '{fault: ContainerHang, target: app=db, duration: 3s}',
      'broken',
      /Deployment default.db hung/,
    ],
    ["answers('http://shpo.example/')", '', 'broken', /shpo.example had no address/],
    ["reaches('app=client', 'https://pay.example/')", '', 'undecided', /outside the cluster/],
    ["!answers('http://wbe/')", '', 'not reached', /wbe/],
  ])('always %s, with the steps [%s], is %s', (condition, step, verdict, message) => {
    const { verdicts, text } = always(condition, step)
    expect(text).toMatch(message)
    expect(verdicts).toEqual([verdict])
  })

  test('a test of connections that holds in spite of a 5xx status names the URL form', () => {
    expect(always("answers('web:80')").expectations).toMatchObject([
      { verdict: 'held', reason: expect.stringMatching(/^only the connection.*status 500. answers\('http:..web.'\)/) },
    ])
    expect(always("answers('db:80')").expectations).toEqual([
      { says: "always answers('db:80')", verdict: 'held', saw: [{ kind: 'Service', count: 1 }] },
    ])
  })

  test('the outage behind an Ingress is the same without optimizations', () => {
    const outage = () => always("answers('http://shop.example/ok')", '{fault: PodDeletion, target: app=web}').text
    expect(outage()).toMatch(/Requests failed for/)
    expect(withoutOptimizations(outage)).toBe(outage())
  })
})

test('what the cluster reports as not modelled during a run is an assumption', () => {
  const script = 'ssh node-2 "echo registryPullQPS: 50 >> /var/lib/kubelet/config.yaml && systemctl restart kubelet"'
  const reported = ({ assumptions }) => assumptions.filter(({ subject }) => subject === 'Node node-2')
  expect(reported(withScript(script))).toMatchObject([
    { topic: 'behavior', message: expect.stringContaining('ignores them: registryPullQPS') },
  ])
  expect(reported(withScript('true'))).toEqual([])
})

describe('the volume limit of a CSINode whose driver is replaced', () => {
  const storageClass = (name) =>
    `{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: ${name}}, provisioner: ${name}.example.com, volumeBindingMode: WaitForFirstConsumer}`
  const claim = (name, spec) =>
    `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: ${name}}, spec: {${spec}, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`
  const user = (name) =>
    `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {containers: [{name: a, image: "nginx:1.27", volumeMounts: [{name: a, mountPath: /data}]}], volumes: [{name: a, persistentVolumeClaim: {claimName: ${name}}}]}}`
  const withLimit = (count, ...more) => {
    const node = `{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: node-1}, spec: {drivers: [{name: disk.example.com, nodeID: a, allocatable: {count: ${count}}}]}}`
    const objects = [node, storageClass('disk'), claim('a', 'storageClassName: disk'), user('a'), user('b'), ...more]
    return once('nodes: [{count: 1}], expect: [{eventually: ready}]', `---\n${objects.join('\n---\n')}`)
  }
  const VOLUME =
    '{apiVersion: v1, kind: PersistentVolume, metadata: {name: old}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], csi: {driver: disk.example.com, volumeHandle: old}}}'

  test.each([
    ['provisioned', [claim('b', 'storageClassName: disk')]],
    ['existing', [claim('b', 'storageClassName: "", volumeName: old'), VOLUME]],
  ])('counts %s volumes', (_title, objects) => {
    expect(withLimit(1, ...objects).text).toContain('exceed max volume count')
    expect(withLimit(2, ...objects).verdicts).toEqual(['held'])
  })

  test('does not count the volumes of another driver, and says what it assumed', () => {
    const { verdicts, assumptions } = withLimit(1, storageClass('files'), claim('b', 'storageClassName: files'))
    expect(verdicts).toEqual(['held'])
    expect(assumptions.map(({ subject }) => subject)).toContain('CSINode node-1')
  })
})

test('a pool may have 1000 connections, and the error for more gives a way round', () => {
  const withPool = (connections) =>
    once(`traffic: [{name: a, url: "http://web/", rate: 1/s, keepAlive: {connections: ${connections}}}], ${SURVIVES}`)
  expect(withPool(1000).verdicts).toEqual(['held'])
  expect(withPool(1001).text).toMatch(/at most 1000.*divide it and every pool/s)
})
