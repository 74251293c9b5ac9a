import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { runChecks } from '../run-checks.ts'

const podSpec = (more = '') => `{containers: [{name: main, image: "nginx:1.27"}], ${more}}`

const workload = (kind: string, name: string, spec: string, pod = '', namespace = 'default') => `---
apiVersion: apps/v1
kind: ${kind}
metadata: {name: ${name}, namespace: ${namespace}}
spec:
  ${spec}
  selector: {matchLabels: {app: ${name}}}
  template: {metadata: {labels: {app: ${name}}}, spec: ${podSpec(pod)}}
`

const deployment = (name: string, replicas: number, pod = '') =>
  workload('Deployment', name, `replicas: ${replicas}`, pod)

const barePod = (name: string, more = '') =>
  `---\n{apiVersion: v1, kind: Pod, metadata: {name: ${name}, labels: {app: ${name}}}, spec: ${podSpec(more)}}\n`

const isUp = (app: string) => `pods.labelled('app=${app}').ready().size() >= 1`
const ANYTHING = 'expect: [{always: "true"}]'

function check(spec: string, manifests: string, flags = {}) {
  const text = `{apiVersion: kubefold/v1, kind: Check, metadata: {name: a}, spec: {${spec}}}\n${manifests}`
  const options = { paths: ['.'], seed: 1, lints: {}, page: '', timeout: 900_000, ...flags }
  const [result] = runChecks(memoryFiles({ 'check.yaml': text }), [{ path: 'check.yaml', text }], options)
  const [{ verdict, reason }] = result.expectations
  const finding = result.findings.find(({ rule }) => rule === 'check-inconclusive')
  return { verdict, reason, runs: result.runs, fix: finding?.fix, steps: result.counterexample?.steps.join() }
}

const DELETIONS = 'duration: 20s, faults: {kinds: [PodDeletion]}'
const CROWD = deployment('a', 8) + workload('DaemonSet', 'b', '')

test.each([
  ['a Deployment', deployment('zz', 1), isUp('zz'), 4],
  ['a bare Pod', barePod('c') + barePod('zz'), isUp('zz'), 5],
  [
    'the last Pod of a StatefulSet',
    workload('StatefulSet', 'db', 'replicas: 3'),
    "pods.exists(p, p.metadata.name == 'db-2' && ready(p))",
    6,
  ],
  ['a workload in kube-system', workload('Deployment', 'zz', 'replicas: 1', '', 'kube-system'), 'ready', 4],
])('%s is tried before a second replica of another workload', (_name, weak, condition, runs) => {
  const others = condition === 'ready' ? '' : CROWD
  expect(check(`${DELETIONS}, runs: ${runs}, expect: [{always: "${condition}"}]`, others + weak).verdict).toBe('broken')
})

test.each([
  ['runs: 3,', {}, 4],
  ['', { runs: 3 }, 4],
  ['', { stopAfter: 6 }, 7],
])('with {%s} and %j, the verdict says what was not tried, and that %i runs would do', (spec, flags, needed) => {
  expect(check(`${DELETIONS}, ${spec} ${ANYTHING}`, CROWD + deployment('zz', 1), flags)).toMatchObject({
    verdict: 'undecided',
    reason: 'no run injected PodDeletion on Deployment default/zz',
    fix: expect.stringContaining(`at least ${needed} runs`),
  })
})

test('one run without faults and one for each workload are enough', () => {
  expect(check(`${DELETIONS}, runs: 3, ${ANYTHING}`, CROWD)).toMatchObject({ verdict: 'held', runs: 3 })
})

test('the default number of runs grows until every controller has had every fault', () => {
  const spec = `duration: 2s, faults: {kinds: [ControllerCrash, WatchDelay], maxDuration: 1s}, ${ANYTHING}`
  const { verdict, runs } = check(spec, barePod('a'))
  expect(verdict).toBe('held')
  expect(runs).toBeGreaterThan(50)
  expect(check(spec, barePod('a'), { runs: 50 }).verdict).toBe('undecided')
})

test('of nodes with the same workloads, one stands for all', () => {
  const manifests = workload('DaemonSet', 'b', '') + deployment('zz', 1, 'nodeName: node-6')
  const spec = 'cluster: six-nodes, duration: 20s, faults: {kinds: [NodeCrash]}, runs: 3'
  expect(check(`${spec}, expect: [{always: "${isUp('zz')}"}]`, manifests).steps).toContain('target: node-6')
})

test.each(['PodDeletion', 'ContainerCrash', 'NodeCrash'])('%s hits a workload that a step creates', (kind) => {
  const create = 'kubectl create deployment zz --image=nginx:1.27 && kubectl rollout status deployment zz'
  const steps = `steps: [{after: 1s, run: date}, {name: up, after: 30s, run: "${create}"}]`
  const spec = `${steps}, faults: {kinds: [${kind}]}, runs: 4, expect: [{always: "${isUp('zz')}", after: up}]`
  expect(check(spec, deployment('a', 3)).verdict).toBe('broken')
})

test('a workload that a step creates needs a run, even if no expectation waits for that step', () => {
  const steps = 'steps: [{after: 1s, run: kubectl run zz --image=nginx:1.27}]'
  expect(check(`${steps}, ${DELETIONS}, runs: 2, ${ANYTHING}`, barePod('a')).reason).toBe(
    'no run injected PodDeletion on Pod default/zz',
  )
})

test('a crash of a Pod that runs no container does not count', () => {
  const steps = 'steps: [{after: 0s, run: kubectl run a --image=nginx:no-such-tag}]'
  expect(check(`${steps}, duration: 20s, faults: {kinds: [ContainerCrash]}, runs: 8, ${ANYTHING}`, '')).toMatchObject({
    verdict: 'undecided',
    reason: 'no run injected ContainerCrash, because there was no Pod for it',
  })
})

test('ContainerCrash also kills a sidecar', () => {
  const sidecar = 'initContainers: [{name: s, image: "busybox:1.36", command: [sleep, "9999"], restartPolicy: Always}]'
  const condition = 'pods.all(p, p.status.initContainerStatuses[0].restartCount == 0)'
  const spec = `faults: {kinds: [ContainerCrash]}, runs: 2, expect: [{always: "${condition}"}]`
  expect(check(spec, barePod('a', sidecar)).verdict).toBe('broken')
})
