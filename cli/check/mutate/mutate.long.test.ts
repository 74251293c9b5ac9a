/** `kubefold check --mutate`, from the files to the exit code. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { checkYaml } from '../../../engine/check/checks/fixtures.ts'
import { runCommand } from '../../../tests/helpers/run-command.ts'
import { check } from '../../subcommands/check.ts'

const root = mkdtempSync(join(tmpdir(), 'kubefold-mutate-'))
afterAll(() => rmSync(root, { recursive: true }))

function folderWith(files: Record<string, string>): string {
  const folder = mkdtempSync(join(root, 'case-'))
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
  return folder
}

const WEB = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - {name: web, image: 'nginx:1.27', readinessProbe: {tcpSocket: {port: 80}}}
`

const atLeast = (count: number) => `"deployments.all(d, d.spec.replicas >= ${count})"`
const withWeb = (...specs: string[]) => ({
  'web.yaml': WEB,
  'check.yaml': specs.map((spec, index) => checkYaml(`manifests: [web.yaml], ${spec}`, `c${index}`)).join('---\n'),
})

async function mutate(files: Record<string, string>, ...flags: string[]) {
  const { text } = await runCommand(
    check,
    join(folderWith(files), 'check.yaml'),
    '--mutate',
    '--json',
    '--jobs=1',
    ...flags,
  )
  const report = JSON.parse(text)
  const statuses = report.checks.flatMap(({ expectations }) => expectations.map(({ status }) => status))
  return { ...report, statuses, ofType: (wanted) => report.mutants.find(({ type }) => type === wanted) }
}

test('an expectation that cannot fail is found, and one behind an earlier violation is not blamed', async () => {
  const later = `{eventually: ${atLeast(2)}}`
  const report = await mutate(withWeb(`expect: [{always: ${atLeast(2)}}, ${later}, {always: ${atLeast(0)}}]`))
  expect(report).toMatchObject({ exit: 1, notTried: 0, statuses: ['breakable', 'breakable', 'never broken'] })
  expect(report.mutants[0]).toMatchObject({ type: 'changed-replicas', outcome: 'caught', place: { line: 5 } })
  expect(report.ofType('omitted-setting')).toMatchObject({ outcome: 'missed', place: { line: 11 } })
  expect(report.ofType('changed-port').outcome).toBe('not deployed')
})

test('a broken wait hides no expectation, and neither does another Check', async () => {
  const waiting = `steps: [{wait: ${atLeast(2)}, within: 5s, name: w}], expect: [{always: ${atLeast(2)}, after: w}]`
  const report = await mutate(withWeb(waiting, `expect: [{always: ${atLeast(2)}}]`), '--stop-after=1')
  expect(report).toMatchObject({ exit: 0, statuses: ['breakable', 'breakable', 'breakable'] })
})

test('a run that is cut short claims only what it tried', async () => {
  const files = withWeb(`expect: [{always: ${atLeast(0)}}]`)
  expect(await mutate(files, '--stop-after=1')).toMatchObject({ exit: 4, statuses: ['undecided'] })
  expect(await mutate(files, '--time=1ms')).toMatchObject({ exit: 4, checks: [{ original: 'out of time' }] })
})

test.each([
  [`expect: [{always: ${atLeast(3)}}]`, 'failed', 1],
  ['expect: [{alwys: ready}]', 'failed', 1],
  ['expect: [{sometimes: "false"}]', 'inconclusive', 4],
])('a Check with %s gets no mutants', async (spec, original, exit) => {
  expect(await mutate(withWeb(spec))).toMatchObject({ exit, mutants: [], checks: [{ original }] })
})

test('a failed step is no catch', async () => {
  const step = `{run: "kubectl scale deploy/web --current-replicas=2 --replicas=3"}`
  const report = await mutate(withWeb(`steps: [${step}], expect: [{eventually: ${atLeast(3)}}]`), '--stop-after=1')
  expect(report).toMatchObject({ statuses: ['undecided'], mutants: [{ outcome: 'step failed' }] })
})

test.each([
  ['base/web.yaml', 'kubectl apply -f base/web.yaml', 'base/web.yaml'],
  ['prod', 'kubectl apply -k prod', 'base/web.yaml'],
  ['{chart: chart}', 'helm upgrade web ./chart', 'chart/templates/web.yaml'],
])('the mutant of %s survives %s', async (source, run, file) => {
  const spec = `manifests: [${source}], steps: [{name: again, run: ${run}}], expect: [{always: ${atLeast(2)}, after: again}]`
  const files = {
    'check.yaml': checkYaml(spec),
    'base/web.yaml': WEB,
    'base/kustomization.yaml': 'resources: [web.yaml]',
    'prod/kustomization.yaml': 'resources: [../base]\nnamePrefix: prod-',
    'chart/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
    'chart/templates/web.yaml': WEB,
  }
  const { mutants } = await mutate(files, '--stop-after=1')
  expect(mutants).toMatchObject([{ outcome: 'caught', place: { file: expect.stringContaining(file), line: 5 } }])
})

test('a mistake in a Secret does not disclose it', async () => {
  const secret = '{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: hunter2-hunter2}}'
  const spec = `expect: [{always: "secrets.size() == 1 || 'hunter2-hunter2' == ''"}]`
  const report = await mutate({ 'check.yaml': `${checkYaml(spec)}---\n${secret}` })
  expect(report.statuses).toEqual(['breakable'])
  expect(JSON.stringify(report)).not.toContain('hunter2')
})

test('input without a Check, and a flag of another mode, are usage errors', async () => {
  await expect(mutate({ 'check.yaml': WEB })).rejects.toThrow('the input has none')
  await expect(mutate({}, '--static')).rejects.toThrow('cannot be combined with --static')
})

test('the report is the same with two threads', async () => {
  const words = [join(folderWith(withWeb(`expect: [{always: ${atLeast(2)}}]`)), 'check.yaml'), '--mutate', '--verbose']
  const command = join(import.meta.dirname, '../../bin/kubefold.js')
  const threaded = spawnSync(process.execPath, [command, 'check', ...words, '--jobs=2'], { encoding: 'utf8' })
  expect(threaded.stdout.trim()).toBe((await runCommand(check, ...words, '--jobs=1')).text.trim())
})

test('an unrelated mistake gets only the required faults, unless --runs is set', async () => {
  const files = withWeb(`duration: 10s, faults: {kinds: [PodDeletion]}, expect: [{always: ${atLeast(2)}}]`)
  files['check.yaml'] = files['check.yaml'].replace('runs: 1', 'runs: 9')
  const lastMutant = async (...flags) => (await mutate(files, '--stop-after=4', ...flags)).mutants.at(-1)
  expect(await lastMutant()).toMatchObject({ outcome: 'missed', isShortened: true })
  expect(await lastMutant('--runs=9')).not.toHaveProperty('isShortened')
})

test('a setting of a kind whose status is expected gets the whole search, unlike one of its Pods', async () => {
  const files = withWeb(
    `duration: 10s, faults: {kinds: [PodDeletion]}, expect: [{always: "deployments.all(d, d.spec.replicas >= 2 && has(d.status))"}]`,
  )
  files['check.yaml'] = files['check.yaml'].replace('runs: 1', 'runs: 9')
  files['web.yaml'] += '  minReadySeconds: 1\n'
  const { mutants } = await mutate(files, '--stop-after=7')
  const missed = (name) => mutants.find(({ field, outcome }) => outcome === 'missed' && field?.endsWith(name))
  expect(missed('minReadySeconds').isShortened).toBeUndefined()
  expect(missed('privileged').isShortened).toBe(true)
})

test('generated objects and refused steps catch a missing policy', async () => {
  const namespace =
    '{apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {pod-security.kubernetes.io/enforce: baseline}}}'
  const step = '{run: kubectl run a -n shop --image=nginx --privileged, refused: PodSecurity}'
  const generated = '{generate: Pod, namespace: shop, where: "object.spec.?hostPID.orValue(false)", refused: true}'
  const spec = `steps: [${step}], expect: [${generated}, {always: "true"}]`
  const { statuses } = await mutate({ 'check.yaml': `${checkYaml(spec)}---\n${namespace}` })
  expect(statuses).toEqual(['breakable', 'never broken', 'breakable'])
})

test('the second round tries every value of a step, and credits no expectation that it leaves out', async () => {
  const steps = `[{forEach: workload, run: 'kubectl label $workload picked=yes'}]`
  const late = `"deployments.labelled('picked=yes').all(d, d.metadata.name != 'web' || d.spec.replicas >= 2)"`
  const spec = `steps: ${steps}, expect: [{always: ${atLeast(2)}}, {always: ${late}}, {sometimes: "true"}]`
  const files = { ...withWeb(spec), 'web.yaml': `${WEB.replaceAll('web', 'api')}---\n${WEB}` }
  const { statuses, checks } = await mutate(files)
  expect(statuses).toEqual(['breakable', 'breakable', 'exempt'])
  expect(checks[0].expectations.map(({ brokenBy }) => brokenBy.length)).toEqual([4, 1, 0])
})

test('a strict part does not cover for a loose one, and a guard is no part', async () => {
  const expectations = [
    '{always: "deployments.all(d, d.spec.replicas >= 2 && d.spec.replicas < 99)"}',
    '{forEach: deployments, never: "object.spec.replicas < 2 || object.spec.replicas > 3"}',
    `{when: "true", then: "deployments.all(d, d.spec.replicas >= 2) && pods.size() < 99", within: 1s}`,
    '{always: "deployments.all(d, has(d.spec.replicas) && d.spec.replicas >= 2)"}',
  ]
  const { exit, checks } = await mutate(withWeb(`expect: [${expectations}]`))
  expect(exit).toBe(1)
  expect(checks[0].expectations.map(({ parts }) => parts.map(({ status }) => status))).toEqual([
    ['breakable', 'never broken'],
    ['breakable', 'breakable'],
    ['breakable', 'never broken'],
    ['breakable'],
  ])
})

const anyContainer = (test) => `{never: "pods.exists(p, p.spec.containers.exists(c, ${test}))"}`

test('both halves of the usual rule for image tags catch a mistake', async () => {
  const pinned = anyContainer("!c.image.contains(':') || c.image.endsWith(':latest')")
  const other = anyContainer("c.name in ['web', 'nginx'] && c.image.contains('busybox')")
  const result = await mutate(withWeb(`expect: [${pinned}, ${other}]`))
  expect(result).toMatchObject({ exit: 0, statuses: ['breakable', 'exempt'] })
})

test('a ban on a mistake that no mutant makes is reported, and passes', async () => {
  const bans = [
    `{never: "pods.exists(p, p.metadata.name == 'debug')"}`,
    '{always: "secrets.size() == 0"}',
    '{always: "pods.all(p, !p.spec.?shareProcessNamespace.orValue(false))"}',
    '{never: {kind: Service, spec: {type: ExternalName}}}',
    `{never: "can('group:system:authenticated', 'get', 'secrets')"}`,
    anyContainer("c.image.contains('busybox')"),
  ]
  const { exit, checks } = await mutate(withWeb(`expect: [${bans}]`))
  expect(checks[0].expectations).toMatchObject(bans.map(() => ({ status: 'exempt', isOutOfReach: true })))
  expect(exit).toBe(0)
})

test.each([
  '{never: "pods.size() > 40"}',
  '{never: "deployments.exists(d, d.spec.replicas == 40)"}',
  '{never: "false"}',
  '{never: "pods.exists(p, has(p.spec.hostAliases) && false)"}',
  `{never: "pods.exists(p, p.spec.dnsPolicy == 'None' && p.spec.dnsPolicy == 'Default')"}`,
  '{never: {kind: Pod, status: {phase: Failed}}}',
  anyContainer("c.image.endsWith(':lastest')"),
  anyContainer('c.?securityContext.?privileged.orValue(false) && p.spec.?hostPID.orValue(false)'),
])('%s is too loose or is never put to the test, and fails', async (ban) => {
  expect(await mutate(withWeb(`expect: [${ban}]`))).toMatchObject({ exit: 1, statuses: ['never broken'] })
})

test('a connection that two policies block is out of the reach of one mistake', async () => {
  const policy = (name) =>
    `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: ${name}}, spec: {podSelector: {}}}`
  const service =
    '{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}'
  const files = withWeb(`expect: [{never: "reaches('app=api', 'web:80')"}]`)
  files['web.yaml'] = [WEB, WEB.replaceAll('web', 'api'), service, policy('a'), policy('b')].join('\n---\n')
  expect(await mutate(files)).toMatchObject({ exit: 0, statuses: ['exempt'] })
})

test('the misses that touch what the Check reads come first', async () => {
  const files = withWeb(`expect: [{always: "pods.labelled('app=web').ready().size() >= 2"}]`)
  files['web.yaml'] = `${WEB.replaceAll('web', 'api')}---\n${WEB}`
  const { text } = await runCommand(check, join(folderWith(files), 'check.yaml'), '--mutate', '--jobs=1')
  const [related, others] = text.split('Missed.')[1].split('These seem unrelated')
  expect(related).toContain('default/web has the strategy Recreate')
  expect(related).not.toMatch(/default\/api|privileged/)
  expect(others).toContain('default/api has the strategy Recreate')
})

test('the value at a step can be one part of a condition', async () => {
  const replaced = "pods.all(p, !(p.metadata.uid in at('restart', pods.map(q, q.metadata.uid))))"
  const steps = '[{name: restart, run: kubectl rollout restart deploy/web}]'
  const expected = `{eventually: "rolledOut() && ${replaced}", after: restart}`
  const { checks } = await mutate(withWeb(`steps: ${steps}, expect: [${expected}]`))
  expect(checks[0].expectations).toMatchObject([{ parts: [{ status: 'breakable' }, { status: 'breakable' }] }])
})
