import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { deploySource } from '../deployed-source.ts'
import { playPlan } from '../play.ts'
import { recordPlan } from '../record/record-plan.ts'

import { fault, ONE_READY, PLAN, PROBED, SLOW, STORIES, sourceOf, web } from './fixtures.ts'

const recordedRun = (spec, objects) => recordPlan(deploySource(sourceOf(spec, objects), PLAN, {}), PLAN).recorded

test.each(STORIES)('the story of $name', async ({ name, source }) => {
  const { moments, cause, cure } = recordPlan(deploySource(source, PLAN, {}), PLAN).recorded
  const parts = [...moments, { type: 'cause', sentence: cause }, { type: 'cure', sentence: cure?.sentence }]
  const lines = parts.flatMap(({ type, sentence }) =>
    sentence ? `${type}: ${sentence.en}\n  ${sentence['zh-cn']}\n` : [],
  )
  expect(moments.length).toBeLessThanOrEqual(7)
  expect(cure?.isTried).not.toBe(true)
  await expect(lines.join('')).toMatchFileSnapshot(`wording/${name}.txt`)
})

const budget = (name, app) => ({
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  metadata: { name },
  spec: { maxUnavailable: 1, selector: { matchLabels: { app } } },
})
const DRAIN = fault('NodeDrain', 'node-1', '1m')
const RECOVERS = [{ stable: "answers('http://web/')", after: 'deployed', within: '30s' }]
const PINNED = { nodeSelector: { 'kubernetes.io/hostname': 'node-1' } }
const DATABASE = JSON.parse(JSON.stringify(web()).replaceAll('web', 'db'))

test.each([
  ['`app=wbe`', { steps: [DRAIN], expect: ONE_READY }, [...web({ replicas: 2, pod: PINNED }), budget('a', 'wbe')]],
  [
    'select the same Pods',
    {
      steps: [DRAIN],
      expect: [{ eventually: "pods.labelled('app=web').all(p, p.spec.nodeName != 'node-1')", within: '5s' }],
    },
    [...web(), budget('a', 'web'), budget('b', 'web')],
  ],
  ['It has `nodeSelector', { steps: [DRAIN], expect: RECOVERS }, web({ pod: PINNED })],
  [
    '`tcpSocket`',
    { steps: [fault('ContainerHang')], expect: RECOVERS },
    web({ container: { livenessProbe: { tcpSocket: { port: 80 } } } }),
  ],
  [
    '`db:80`',
    {
      images: [{ match: 'registry.example/web*', paths: { '/': { calls: ['db:80'] } } }],
      steps: [{ run: 'kubectl delete deploy db' }],
      expect: ONE_READY,
    },
    [...web({ container: PROBED }), ...DATABASE],
  ],
  [
    'none to spare',
    {
      steps: [fault('PodDeletion')],
      expect: [{ always: "deployments.exists(d, d.metadata.name == 'web' && d.status.availableReplicas >= 2)" }],
    },
    web({ replicas: 2 }),
  ],
  ['A step deletes Deployment', { steps: [{ run: 'kubectl delete deploy web' }], expect: ONE_READY }, web()],
])('a cause says "%s", and has a cure', (words, spec, objects) => {
  const { cause, cure } = recordedRun(spec, objects)
  expect(cause.en).toContain(words)
  expect(cure.isTried).toBe(false)
})

test('the cure of a story is tried, and corrects the object that it blames', () => {
  const spec = { steps: [DRAIN], expect: [{ always: "pods.labelled('app=web').ready().size() >= 3" }] }
  const { cure } = playPlan(sourceOf(spec, [...web({ replicas: 4 }), budget('a', 'wbe')]), PLAN).run
  expect(cure.isTried).toBe(true)
  expect(cure.diff.join('\n')).toMatch(/^-.*wbe/m)
})

const textOf = ({ moments }) => moments.map(({ sentence }) => sentence.en).join(' ')

test('more replicas are not shown as the cure of a missing key', () => {
  const settings = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings' }, data: { a: '1', b: '2' } }
  const env = [{ name: 'A', valueFrom: { configMapKeyRef: { name: 'settings', key: 'a' } } }]
  const spec = {
    steps: [{ run: `kubectl patch configmap settings -p '{"data":{"a":null}}'` }, fault('PodDeletion')],
    expect: [{ eventually: "pods.labelled('app=web').ready().size() == 2", within: '20s', for: '5s' }],
  }
  const { run, fixed } = playPlan(sourceOf(spec, [settings, ...web({ replicas: 2, container: { env } })]), PLAN)
  expect(run.cause.en).toContain('ConfigMap `settings`')
  expect(run.cure.isTried).toBe(false)
  expect(fixed()).toBeUndefined()
})

test.each([
  ['NodeDrain', /stays Pending/],
  ['NodeCrash', /^Kubernetes waits 5 minutes/],
])('a %s that ends just before a deadline explains the slow recovery', (kind, cause) => {
  // biome-ignore lint/suspicious/noThenProperty: It is a field of a Check.
  const recovers = { when: "!answers('web:80')", then: "answers('web:80')", within: '90s' }
  const spec = { images: SLOW, steps: [fault(kind, 'node-1', '88s')], expect: [recovers] }
  const run = recordedRun(spec, web({ pod: PINNED, container: PROBED }))
  expect(run.cause.en).toMatch(cause)
  expect(run.properties[0].deadline).toBeGreaterThan(0)
  expect(textOf(run)).toContain('past the deadline')
  expect(textOf(run)).not.toContain('lands')
})

test('a count that Kubernetes omits stays in the track, and is explained', () => {
  const always = "deployments.exists(d, d.metadata.name == 'web' && d.status.availableReplicas >= 1)"
  const run = recordedRun({ steps: [fault('PodDeletion')], expect: [{ always }] }, web())
  expect(run.properties[0].changes.flatMap(({ state }) => state.values.map(({ text }) => text))).toEqual([
    '1',
    '0',
    '1',
  ])
  expect(textOf(run)).toContain('omits a count of 0')
})

test('a story quotes no part of a credential, from a field or from a long command', () => {
  const value = `hunter2-${'x7'.repeat(60)}`
  const steps = [{ run: `kubectl set env deploy/web PASSWORD=${value}` }]
  const never = 'deployments.exists(d, d.spec.template.spec.containers.exists(c, has(c.env)))'
  const { run } = playPlan(sourceOf({ steps, expect: [{ never }] }, web()), PLAN)
  expect(run.cause.en).toContain('env')
  expect(JSON.stringify(run)).not.toContain('hunter2')
})

test('Pods that are preempted together may make room for different Pods', () => {
  const requesting = (cpu) => ({ resources: { requests: { cpu } } })
  const urgent = { apiVersion: 'scheduling.k8s.io/v1', kind: 'PriorityClass', metadata: { name: 'urgent' }, value: 9 }
  const [other] = web({ replicas: 0, pod: { priorityClassName: 'urgent' }, container: requesting('3') })
  const spec = {
    cluster: undefined,
    nodes: [{ count: 2, cpu: 4 }],
    steps: [{ run: 'kubectl scale deploy/batch --replicas=2' }],
    expect: [{ always: "pods.labelled('app=web').ready().size() >= 2" }],
  }
  const batch = JSON.parse(JSON.stringify(other).replaceAll('web', 'batch'))
  const run = recordedRun(spec, [urgent, batch, ...web({ replicas: 2, container: requesting('1500m') })])
  expect(textOf(run)).toMatch(/removes `web\S+ and `web\S+ to make room for `batch\S+ and `batch\S+, which have/)
})
