/** The edits that a cause calls for are tried, and written where that is safe. */
import { expect, test } from 'vitest'
import { breachesInFindings } from '../../../../tests/diagnosis/report-advice-laws.ts'
import { checkFiles, findingsText } from '../../../../tests/helpers/check-files.ts'
import { search, searchIn } from '../../../../tests/helpers/fix-search.ts'
import { serverYaml } from '../traffic/fixtures.ts'

const WEB = serverYaml('web', { container: 'readinessProbe: {tcpSocket: {port: 80}}' })
const UNREADY = WEB.replace('selector: {app', 'publishNotReadyAddresses: true, $&')
const SCALE = { run: 'kubectl scale deployment/web --replicas=3' }
const ANSWERS = { always: "answers('web:80')" }
const REMOVAL = 'Fix: Remove `publishNotReadyAddresses` from Service `web`.'

function filesOf(spec, web, others = {}) {
  const common = {
    manifests: ['web.yaml'],
    runs: 1,
    images: [{ match: 'acme/web', startup: '20s' }],
    expect: [ANSWERS],
  }
  const check = { apiVersion: 'kubefold/v1', kind: 'Check', metadata: { name: 'a' }, spec: { ...common, ...spec } }
  return { 'check.yaml': JSON.stringify(check, null, 1), 'web.yaml': web, ...others }
}

async function textOf(files) {
  const report = await checkFiles(files, 'check.yaml')
  expect(breachesInFindings(report.checks[0].findings, Object.values(files))).toEqual([])
  return findingsText(report, 'check-broken')
}

test('the text names the field at its line, and --fix removes it', async () => {
  const files = filesOf({ steps: [SCALE] }, UNREADY)
  const line = UNREADY.split('\n').findIndex((one) => one.includes('publishNotReady')) + 1
  const text = await textOf(files)
  expect(text).toMatch(new RegExp(`ause at web.yaml:${line}:.*publishNotReadyAddresses`))
  expect(text).toContain(REMOVAL)
  expect((await search(files)).text).toBe(WEB)
})

test('--fix also edits the file that a step applies', async () => {
  const next = UNREADY.replace('replicas: 2', 'replicas: 3')
  const files = filesOf({ steps: [{ run: 'kubectl apply -f next/web.yaml' }] }, UNREADY, { 'next/web.yaml': next })
  const { paths, text } = await search(files)
  expect(paths).toEqual(['web.yaml', 'next/web.yaml'])
  expect(text).not.toContain('publishNotReady')
})

test('a mistake that only the file of a step has is corrected there', async () => {
  const next = UNREADY.replace('replicas: 2', 'replicas: 3')
  const files = filesOf({ steps: [{ run: 'kubectl apply -f next/web.yaml' }] }, WEB, { 'next/web.yaml': next })
  const text = await textOf(files)
  expect(text).toContain('ause at next/web.yaml:')
  expect(text).toContain(REMOVAL)
  expect((await search(files)).paths).toEqual(['next/web.yaml'])
})

test('a change of a here-document is tried, and not written', async () => {
  const run = `kubectl apply -f - <<EOF\n${UNREADY.replace('replicas: 2', 'replicas: 3')}\nEOF`
  const files = filesOf({ steps: [{ run }] }, UNREADY)
  expect(await textOf(files)).toContain(`${REMOVAL} Do the same in the here-document`)
  expect(await search(files)).toMatchObject({ names: ['edit'], paths: [] })
})

test.each(['user:alice', 'group:dev'])('a new permission for %s is verified, and not written', async (subject) => {
  const files = filesOf({ expect: [{ always: `can('${subject}', 'list', 'pods')` }] }, WEB)
  const { fix, names, paths } = await search(files)
  expect([names, paths]).toEqual([['edit'], []])
  expect(fix.notWritable).toContain('your decision')
})

test('each of two independent mistakes has its tried fix, and the search combines them', async () => {
  const files = filesOf({ steps: [SCALE], expect: [ANSWERS, { always: "can('user:alice', 'list', 'pods')" }] }, UNREADY)
  expect((await textOf(files)).match(/Fix: .*this expectation holds/g)).toHaveLength(2)
  expect((await search(files)).names).toEqual(['edit', 'edit'])
})

test('a wrong targetPort of a release is corrected', async () => {
  const next = WEB.replace('replicas: 2', 'replicas: 3').replace(
    /ports: \[\{port: 80[^}]*/,
    'ports: [{port: 80, targetPort: 8080',
  )
  const files = filesOf({ steps: [{ run: 'kubectl apply -f next/web.yaml' }] }, WEB, { 'next/web.yaml': next })
  expect(await textOf(files)).toMatch(/Fix: Set .*targetPort: 80`/)
})

test('a fix for files outside the checked paths is verified, and not written', async () => {
  const next = UNREADY.replace('replicas: 2', 'replicas: 3')
  const files = filesOf({ steps: [{ run: 'kubectl apply -f next/web.yaml' }] }, UNREADY, { 'next/web.yaml': next })
  expect(await searchIn('check.yaml', files, 'web.yaml')).toMatchObject({ names: ['edit'], paths: [] })
})

test('a slow probe changes only in its timing', async () => {
  const web = serverYaml('web', { replicas: 1, container: 'livenessProbe: {httpGet: {port: 80}, periodSeconds: 300}' })
  const spec = {
    images: [{ match: 'acme/web' }],
    steps: [{ fault: 'ContainerHang', target: 'app=web', duration: '10m' }],
    expect: [{ stable: "answers('http://web/')", after: 'deployed', within: '2m' }],
  }
  expect(await textOf(filesOf(spec, web))).toContain(
    'Fix: Set `livenessProbe.periodSeconds: 3` in Deployment `web`. With',
  )
})

test('an autoscaler gets a target that its Pods can reach', async () => {
  const web = `${serverYaml('web', { container: 'resources: {limits: {cpu: 500m}}' })}---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
  minReplicas: 2
  maxReplicas: 8
  metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 150}}}]
`
  const spec = {
    images: [{ match: 'acme/web', request: { cpu: '10ms' } }],
    duration: '6m',
    traffic: [{ name: 'users', url: 'http://web/', rate: '30/s' }],
    steps: [{ traffic: 'users', rate: '160/s', over: '5m' }],
    expect: [{ always: "failedRequests('users') == 0" }],
  }
  expect(await textOf(filesOf(spec, web))).toMatch(/Fix: Set .*averageUtilization: 70`/)
})

test('an edit that has failed is not suggested again as the cure of its cause', async () => {
  const spec = {
    steps: [
      { run: 'kubectl rollout restart deployment/web' },
      { after: '2m', run: 'kubectl scale deployment/web --replicas=4' },
    ],
    expect: [{ always: 'pods.size() <= 3' }],
  }
  const text = await textOf(filesOf(spec, WEB.replace('replicas: 2', 'replicas: 3')))
  expect(text).toMatch(/Tried, but the run still fails: .*Recreate/)
  expect(text).not.toContain('Suggestion')
})

const STORE = `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: 'acme/web:1', volumeMounts: [{name: files, mountPath: /srv}]}]}
  volumeClaimTemplates:
  - {metadata: {name: files}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
`
const keeping = (...directories) => ({
  steps: [{ fault: 'PodDeletion', target: 'app=web' }],
  expect: directories.map((directory) => ({ never: `lostData('statefulset/web', 'web', '${directory}')` })),
})

test('a claim at the wrong path is moved', async () => {
  const text = await textOf(filesOf(keeping('/data'), STORE))
  expect(text).toMatch(/Fix: Set .*mountPath: "\/data"`.* no longer keeps `\/srv`/)
  expect(text).not.toContain('immutable')
})

test('if both paths are needed, the fix adds a claim, and says that an update cannot do that', async () => {
  const text = await textOf(filesOf(keeping('/data', '/srv'), STORE))
  expect(text).toMatch(/Fix: Add .*`volumeClaimTemplates`.* immutable field, so if StatefulSet `web` already exists/)
})

test('an edit with which `when` is never true is suggested, and not said to fail', async () => {
  const web = serverYaml('web', {
    pod: 'nodeSelector: {disk: ssd}',
    container: 'readinessProbe: {tcpSocket: {port: 80}}, lifecycle: {preStop: {sleep: {seconds: 5}}}',
  })
  const spec = {
    images: [{ match: 'acme/web' }],
    nodes: [{ count: 1, labels: { disk: 'ssd' } }, { count: 2 }],
    steps: [{ fault: 'NodeDrain', target: 'disk=ssd', duration: '10m' }],
    // biome-ignore lint/suspicious/noThenProperty: It is a field of a Check.
    expect: [{ when: "!answers('web:80')", then: "answers('web:80')", within: '2m' }],
  }
  const text = await textOf(filesOf(spec, web))
  expect(text).toContain('Suggestion (not tried): Remove `nodeSelector`')
  expect(text).not.toMatch(/still fails.*nodeSelector/)
})

test('a value that the manifest has already is not proposed', async () => {
  const run = `kubectl patch service web -p '{"spec":{"selector":{"app":"wbe"}}}'`
  const text = await textOf(filesOf({ steps: [{ run }] }, WEB))
  expect(text).toContain('A step has changed that field.')
  expect(text).not.toContain('Set `selector')
})
