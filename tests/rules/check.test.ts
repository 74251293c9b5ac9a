/** Rules of `kubefold check`. */
import { expect, test } from 'vitest'
import { gradeWorld } from '../../engine/grading/grade.ts'
import { check, cluster } from '../../engine/index.ts'
import { object, pod, workload } from './fixtures.ts'

const lint = (name, objects) =>
  check(objects, { static: true, lints: { all: false, [name]: true } }).findings.map(({ message }) => message)

test.each([
  [{ port: 53, protocol: 'UDP' }, true],
  [{ port: 53, protocol: 'TCP' }, false],
  [{ port: 53 }, false],
  [{ protocol: 'UDP' }, true],
  [{ port: 54, protocol: 'UDP' }, false],
  [{ port: 50, endPort: 53, protocol: 'UDP' }, true],
  [{ port: 50, endPort: 52, protocol: 'UDP' }, false],
  [{ port: 5353, protocol: 'UDP' }, true],
  [{ port: 'dns', protocol: 'UDP' }, true],
  [{ port: 'ntp', protocol: 'UDP' }, false],
])('only an egress rule for the DNS port over UDP allows DNS: %j', (port, allowsDns) => {
  const spec = { podSelector: {}, policyTypes: ['Egress'], egress: [{ ports: [port] }] }
  const messages = lint('blocked-dns', [pod('p'), object('networking.k8s.io/v1', 'NetworkPolicy', 'egress', { spec })])
  expect(messages).toEqual(allowsDns ? [] : [expect.stringContaining('blocks egress to DNS')])
})

test('a value in the last-applied annotation of a Secret is masked too', () => {
  const earlier = 'Kx93-earlier-Zq71-value'
  const annotations = {
    'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify({ stringData: { a: earlier } }),
  }
  const secret = object('v1', 'Secret', 's', { metadata: { annotations }, stringData: { a: 'current' } })
  const { findings } = check([secret, pod('p', { restartPolicy: earlier })], { static: true, lints: { all: false } })
  expect(findings).toHaveLength(1)
  expect(JSON.stringify(findings)).not.toContain(earlier)
})

test('an object that moves from a chart to plain manifests is not handed over', () => {
  const web = JSON.stringify(workload('Deployment', 'web'))
  const other = (name) => JSON.stringify(object('v1', 'ConfigMap', name))
  const chart = 'apiVersion: v2\nname: c\nversion: 1.0.0\n'
  const files = {
    'old/c/Chart.yaml': chart,
    'old/c/templates/web.yaml': web,
    'new/plain/web.yaml': web,
    'new/plain/other.yaml': other('b'),
    'old/plain/other.yaml': other('b'),
  }
  const { applications } = check({ files, paths: ['new'] }, { static: true, base: 'old', lints: { all: false } })
  const actions = applications.map(({ name, change }) => [name, ...change.plan.objects.map(({ action }) => action)])
  expect(actions).toEqual([
    ['new/plain', 'create'],
    ['new/c', 'leave'],
  ])
})

test('an answer about an object is right if it equals the field', () => {
  const { apply, world } = cluster({ apiOnly: true })
  apply(object('v1', 'ConfigMap', 'c', { data: { color: 'blue' } }))
  const equals = { resource: 'configmaps', namespace: 'default', name: 'c' }
  const task = { id: 't', mode: 'answer', weight: 1, needs: [], keep: [], check: { equals, path: 'data.color' } }
  const isRight = (t) => gradeWorld({ tasks: [task] }, world(), { initial: world(), answers: { t } }).done
  expect(['blue', 'red'].filter(isRight)).toEqual(['blue'])
})

test('the argument of a string method in an expectation is not taken for a label selector', () => {
  const spec = { runs: 1, expect: [{ always: "pods[0].metadata.name.startsWith('web')" }] }
  const { findings } = check([pod('web'), object('kubefold/v1', 'Check', 'c', { spec })], {
    lints: { all: false },
    scenarios: [],
  })
  expect(findings).toEqual([])
})
