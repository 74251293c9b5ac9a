/** A passing result names the assumptions that it rests on, and an expectation about a made-up value is undecided. */
import { expect, test } from 'vitest'
import { checkFiles } from '../../../../tests/helpers/check-files.ts'
import { restsOnLines } from '../wording/wording.ts'
import { reportJson } from './json.ts'
import { checkRestsOn } from './rests-on.ts'

const APPLICATION = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      readinessGates: [{conditionType: example.com/registered}]
      containers:
      - {name: main, image: 'ghcr.io/acme/web:1', env: [{name: A, valueFrom: {secretKeyRef: {name: db, key: password}}}]}
---
{apiVersion: v1, kind: Secret, metadata: {name: own}, stringData: {user: someone}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: once}, spec: {ttlSecondsAfterFinished: 5, template: {spec: {restartPolicy: Never, containers: [{name: main, image: 'ghcr.io/acme/web:1'}]}}}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: platform}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: platform}
subjects: [{kind: User, name: alice}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: view}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects: [{kind: User, name: bob}]`

function checkWith(spec: string) {
  const check = `apiVersion: kubefold/v1\nkind: Check\nmetadata: {name: a}\nspec: ${spec}`
  return checkFiles({ 'check.yaml': `${check}\n---\n${APPLICATION}` }, 'check.yaml')
}

const checkOf = (condition: string) => checkWith(`{runs: 1, expect: [{always: ${JSON.stringify(condition)}}]}`)

test.each([
  ["secrets.all(s, !('token' in s.data))", 'undecided'],
  ["secrets.exists(s, s.metadata.name == 'db' && 'token' in s.data)", 'undecided'],
  ["secrets.exists(s, s.metadata.name == 'db')", 'undecided'],
  ["secrets.exists(s, s.metadata.name == 'own' && 'user' in s.data)", 'held'],
  ["secrets.all(s, s.metadata.name != 'own' || 'user' in s.data)", 'held'],
  ["'own' in secrets.map(s, s.metadata.name)", 'held'],
  ["secrets.all(s, s.metadata.name == 'own' || !('token' in s.data))", 'undecided'],
  ["!secrets.exists(s, !(s.metadata.name in ['own']) && 'token' in s.data)", 'undecided'],
  ["pods.filter(p, p.metadata.name.startsWith('web-')).all(p, !has(p.spec.readinessGates))", 'undecided'],
  ["pods.all(p, 'app' in p.metadata.labels && !has(p.spec.readinessGates))", 'undecided'],
  ['pods.all(p, !has(p.spec.readinessGates))', 'undecided'],
  ["pods.labelled('app=web').all(p, !has(p.spec.readinessGates))", 'undecided'],
  ["pods.labelled('app in (web, db)').all(p, !has(p.spec.readinessGates))", 'undecided'],
  ["pods.labelled('app!=db').all(p, !has(p.spec.readinessGates))", 'undecided'],
  ["pods.labelled('app').all(p, !has(p.spec.readinessGates))", 'undecided'],
  ["pods.all(p, p.spec.containers[0].name == 'main' && !has(p.spec.readinessGates))", 'undecided'],
  ["objects('deployments.apps').all(d, !has(d.spec.template.spec.readinessGates))", 'undecided'],
  ["pods.labelled('app=web').size() == 2", 'held'],
  ["!can('user:alice', 'get', 'secrets', {'namespace': 'default'})", 'undecided'],
  ["!can('user:alice', 'get', 'secrets', {'namespace': 'kube-system'})", 'held'],
  ["!can('user:bob', 'get', 'secrets', {'namespace': 'default'})", 'held'],
])('%s is %s', async (condition, verdict) => {
  const { checks } = await checkOf(condition)
  expect(checks[0]!.expectations[0]?.verdict).toBe(verdict)
})

test('a held verdict names its assumptions, and a broken one does not', async () => {
  const held = await checkOf('jobs.size() == 1')
  const restsOn = checkRestsOn(held.checks[0]!)
  expect(restsOn).toEqual(
    expect.arrayContaining([
      { topic: 'images', subjects: ['ghcr.io/acme/web:1'] },
      { topic: 'objects', subjects: ['Secret default/db'] },
      { topic: 'add-ons', subjects: ['Deployment default/web'] },
      { topic: 'behavior', subjects: ['Job default/once'] },
    ]),
  )
  expect(restsOnLines(restsOn)[0]).toContain('your images work like their stand-ins (ghcr.io/acme/web:1)')
  expect(reportJson(held, 0).checks[0]!.expectations[0]).toMatchObject({ verdict: 'held', restsOn })
  const broken = await checkOf('jobs.size() == 0')
  expect(reportJson(broken, 1).checks[0]!.expectations[0]).not.toHaveProperty('restsOn')
})

test('a scenario in which a workload stays available names its assumptions', async () => {
  const report = await checkFiles({ 'app.yaml': APPLICATION }, 'app.yaml', '--scenarios', 'rollout')
  expect(reportJson(report, 0).scenarios[0]!.restsOn).toContainEqual({
    topic: 'images',
    subjects: ['ghcr.io/acme/web:1'],
  })
})

test.each([
  '{always: "answers(\'example.com:443\')"}',
  '{eventually: "answers(\'example.com:443\')", after: deployed, within: 1s}',
])('a run goes on after the inconclusive violation of %s', async (inconclusive) => {
  const verdictsWith = async (condition: string) => {
    const steps = '[{after: 10s, run: kubectl delete secret own}]'
    const { checks } = await checkWith(
      `{runs: 1, steps: ${steps}, expect: [${inconclusive}, {always: "${condition}"}]}`,
    )
    return checks[0]!.expectations.map((one) => one.verdict)
  }
  expect(await verdictsWith('secrets.size() == 1')).toEqual(['undecided', 'broken'])
  expect(await verdictsWith('jobs.size() == 1')).toEqual(['undecided', 'held'])
})
