import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { alwaysYaml, autoscalerYaml, runTrafficCheck, serverYaml } from '../../traffic/fixtures.ts'

/** The verdict of each expectation, with its reason. */
const outcomesOf = (fields: Readonly<Record<string, string>>, manifests: string): readonly string[] =>
  runTrafficCheck(fields, manifests).expectations.map(({ verdict, reason = '' }) => `${verdict} ${reason}`)

const HELD = expect.stringMatching(/^held/)
const RESTART = '[{run: kubectl rollout restart deployment/web}]'
const inEachStatus = (condition: string): string =>
  `pods.labelled('app=web').all(p, p.status.?containerStatuses.orValue([]).all(c, ${condition}))`

test.each([
  [81, 300, {}, /^broken/],
  [80, 300, {}, /^held/],
  [81, 300, { duration: '1m' }, /^undecided the "duration" ended before a probe/],
  [81, 86_400, {}, /^undecided a probe .* would not start/],
])('a liveness probe of port %i with a delay of %is and %j is %s', (port, delay, fields, words) => {
  const container = `livenessProbe: {tcpSocket: {port: ${port}}, initialDelaySeconds: ${delay}}`
  const [outcome] = outcomesOf(
    {
      images: '[{match: acme/web, listens: [80]}]',
      expect: alwaysYaml(inEachStatus('c.restartCount == 0')),
      ...fields,
    },
    serverYaml('web', { replicas: 1, container }),
  )
  expect(outcome).toMatch(words)
})

test.each([
  ['[]', expect.stringMatching(/^undecided it depends on the memory that Deployment default\/web uses/)],
  ['[{match: acme/web, memory: 20Mi}]', HELD],
])('expectations on memory with the image rules %s', (images, outcome) => {
  const conditions = [
    inEachStatus("c.?lastState.?terminated.?reason.orValue('') != 'OOMKilled'"),
    "pods.labelled('app=web').size() <= 4",
    "pods.labelled('app=web').size() <= 10",
    "pods.labelled('app=web').ready().size() >= 2",
  ]
  const manifests =
    serverYaml('web', { container: 'resources: {requests: {memory: 100Mi}}' }) +
    autoscalerYaml('{type: Resource, resource: {name: memory, target: {type: Utilization, averageUtilization: 50}}}')
  expect(outcomesOf({ images, expect: alwaysYaml(...conditions) }, manifests)).toEqual([outcome, outcome, HELD, HELD])
})

test('a ban on kills for lack of memory depends on the memory, however it is written', () => {
  const isKilled = "c.?lastState.?terminated.?reason.orValue('') == 'OOMKilled'"
  const killed = `pods.filter(p, p.status.?containerStatuses.orValue([]).exists(c, ${isKilled}))`
  const conditions = [
    `${killed}.size() == 0`,
    `size(${killed}) < 2`,
    `${killed}.map(p, p.metadata.name).size() == 0`,
    `${killed}.filter(p, p.metadata.name.startsWith('web')).size() == 0`,
    `!${killed}.exists(p, p.metadata.name.startsWith('web'))`,
  ]
  expect(outcomesOf({ expect: alwaysYaml(...conditions) }, serverYaml('web'))).toEqual(
    conditions.map(() => expect.stringMatching(/^undecided it depends on the memory/)),
  )
})

test('an expectation that requires a kill for lack of memory needs only the memory of the image that is killed', () => {
  const isKilled = "c.?lastState.?terminated.?reason.orValue('') == 'OOMKilled'"
  const check = {
    images: "[{match: 'acme/web:2', memory: 200Mi}]",
    steps: '[{run: kubectl set image deployment/web main=acme/web:2}]',
    expect: JSON.stringify([
      { eventually: `pods.exists(p, p.status.?containerStatuses.orValue([]).exists(c, ${isKilled}))` },
    ]),
  }
  const container = 'resources: {limits: {memory: 100Mi}}, readinessProbe: {tcpSocket: {port: 80}}'
  expect(outcomesOf(check, serverYaml('web', { replicas: 1, container }))).toEqual([HELD])
})

test.each([
  ['kubectl get pods', /^undecided/],
  ['kubectl rollout restart deployment/web', /^held/],
])('with the step "%s", a bound below the maximum of an autoscaler is %s', (run, words) => {
  const manifests =
    serverYaml('web', { container: 'resources: {requests: {cpu: 100m}}' }) +
    autoscalerYaml('{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}')
  const check = { steps: JSON.stringify([{ run }]), expect: alwaysYaml('deployments.all(d, d.spec.replicas <= 4)') }
  expect(outcomesOf(check, manifests)[0]).toMatch(words)
})

const PROXY = "name: proxy, image: 'gcr.io/cloud-sql-connectors/cloud-sql-proxy:2.11.0', args: ['shop:europe-west1:db']"
const TASK = "{name: main, image: 'acme/migrate:1'}"
const ASSUMED_EXIT = /^undecided container .* was assumed to exit/

test.each([
  [`containers: [${TASK}, {${PROXY}}]`, ASSUMED_EXIT],
  [`containers: [${TASK}], initContainers: [{${PROXY}}]`, ASSUMED_EXIT],
  [`containers: [${TASK}], initContainers: [{${PROXY.replace('[', "[--port, '5432', ")}}]`, ASSUMED_EXIT],
  [`containers: [${TASK}], initContainers: [{${PROXY}, restartPolicy: Always}]`, /^held/],
])('a Job with %s is %s', (containers, words) => {
  const job = `---
{apiVersion: batch/v1, kind: Job, metadata: {name: migrate}, spec: {template: {spec: {restartPolicy: Never, ${containers}}}}}
`
  expect(outcomesOf({ expect: '[{eventually: {kind: Job, status: {succeeded: 1}}}]' }, job)[0]).toMatch(words)
})

test.each([
  ['', '[]', ASSUMED_EXIT],
  ['args: [migrate]', '[]', /^held/],
  ['env: [{name: ROLE, value: migrate}]', '[]', /^held/],
  ['', '[{match: acme/web, container: migrate, exitCode: 0}]', /^held/],
])('an init container with the image of its server, {%s} and the rules %s is %s', (fields, images, words) => {
  const pod = `initContainers: [{name: migrate, image: 'acme/web:1', ${fields}}]`
  const check = { images, steps: RESTART, expect: '[{eventually: rolledOut()}]' }
  expect(outcomesOf(check, serverYaml('web', { replicas: 1, pod }))[0]).toMatch(words)
})

const serverWithClaim = (className) =>
  `${serverYaml('web', { replicas: 1, pod: 'volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]' })}---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: ${className}, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`

test.each([
  ['gp2', 'zone', '[{count: 2, zones: [a, b]}]', /^undecided the volume of the claim default\/data left the zone/],
  ['efs', 'zone', '[{count: 2, zones: [a, b]}]', /^held/],
  ['gp2', 'node', '[{count: 4, zones: [a, b]}]', /^held/],
])('with the assumed StorageClass %s, the drain of each %s of %s is %s', (className, domain, nodes, words) => {
  const steps = `[{forEach: ${domain}, fault: NodeDrain, duration: 2m}]`
  const check = { nodes, steps, expect: `[{when: "!answers('web:80')", then: "answers('web:80')", within: 1m}]` }
  expect(outcomesOf(check, serverWithClaim(className))[0]).toMatch(words)
})

test('a taint that the Pod does not tolerate closes its zone too', () => {
  const node = "$(kubectl get pods -o jsonpath='{.items[0].spec.nodeName}')"
  const check = {
    nodes: '[{count: 2, zones: [a, b]}]',
    steps: JSON.stringify([{ run: `kubectl taint node ${node} retire=yes:NoExecute` }]),
    expect: '[{eventually: rolledOut()}]',
  }
  expect(outcomesOf(check, serverWithClaim('gp2'))[0]).toMatch(/^undecided the volume/)
})

test('waiting for a value to go away tests nothing if it was never there', () => {
  const conditions = [
    "pods.all(p, p.spec.containers.all(c, c.image != 'docker.io/acme/web:1'))",
    "!pods.exists(p, p.spec.containers.exists(c, c.image.endsWith(':1.0')))",
    "pods.all(p, p.spec.containers.all(c, c.image != 'acme/web:1'))",
    "pods.all(p, p.status.phase != 'Failed')",
    "rolledOut() && pods.all(p, p.spec.containers.all(c, !c.image.endsWith(':latest')))",
  ]
  const check = {
    steps: '[{run: kubectl set image deployment/web main=acme/web:2}]',
    expect: JSON.stringify(conditions.map((eventually) => ({ eventually }))),
  }
  const untested = expect.stringMatching(/^not reached c.image was never/)
  const partly = expect.stringMatching(/^held but c.image was never/)
  expect(outcomesOf(check, serverYaml('web', { replicas: 1 }))).toEqual([untested, untested, HELD, HELD, partly])
})

test.each([
  [{ run: 'kubectl create deployment web --image=acme/web:1', refused: 'already exists' }, /^held/],
  [{ run: 'kubectl delete configmap gone', mayFail: true }, /^not reached/],
])('a step that is meant to be refused may have tried to set the value: %j', (step, words) => {
  const check = {
    steps: JSON.stringify([{ run: 'kubectl rollout restart deployment/web' }, step]),
    expect: JSON.stringify([{ eventually: "pods.all(p, p.spec.containers.all(c, c.image != 'acme/web:latest'))" }]),
  }
  expect(outcomesOf(check, serverYaml('web', { replicas: 1 })).at(-1)).toMatch(words)
})

test('a ban on kills for lack of memory is undecided also beside a term that is false at first', () => {
  const isReleased = "pods.all(p, p.spec.containers[0].image == 'acme/web:2')"
  const stable = `${isReleased} && ${inEachStatus("c.?lastState.?terminated.?reason.orValue('') != 'OOMKilled'")}`
  const check = {
    steps: '[{run: kubectl set image deployment/web main=acme/web:2}]',
    expect: JSON.stringify([{ stable }]),
  }
  expect(outcomesOf(check, serverYaml('web', { replicas: 1 }))[0]).toMatch(/^undecided it depends on the memory/)
})

test.each([
  ['kubectl annotate pods -l app=worker note=x', /^not reached/],
  ['kubectl delete pods -l app=worker', /^held/],
])('as a test of isolation, "%s" is %s', (run, words) => {
  const check = { steps: JSON.stringify([{ run }]), expect: alwaysYaml("answers('web:80')") }
  expect(outcomesOf(check, serverYaml('web') + serverYaml('worker'))[0]).toMatch(words)
})
