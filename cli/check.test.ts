import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { check } from './check.ts'
import { parseFlags, UsageProblem } from './command.ts'

let folder = ''

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'kubefold-check-'))
})

afterAll(() => rmSync(folder, { recursive: true }))

interface Checked {
  readonly code: number
  readonly text: string
}

async function checkTexts(files: Readonly<Record<string, string>>, ...flags: readonly string[]): Promise<Checked> {
  const paths = Object.entries(files).map(([name, text]) => {
    const path = join(folder, name)
    writeFileSync(path, text)
    return path
  })
  const log = vi.spyOn(console, 'log').mockImplementation(() => {})
  try {
    const code = await check.run(parseFlags(check, [...paths, '--nodes', '2', ...flags]))
    return {
      code,
      text: log.mock.calls
        .map(([line]) => String(line))
        .join('\n')
        .replaceAll(`${folder}/`, ''),
    }
  } finally {
    log.mockRestore()
  }
}

const pod = (container: string, name = 'web'): string => `apiVersion: v1
kind: Pod
metadata:
  name: ${name}
spec:
  containers:
  - name: main
${container.replace(/^/gm, '    ')}
`

test('what becomes ready is good', async () => {
  const { code, text } = await checkTexts({ 'pod.yaml': pod('image: nginx:1.27') })
  expect(text).toMatch(/^1 object applied from 1 file; all of it ready after \d+ s; 2 nodes, seed 1\.$/)
  expect(code).toBe(0)
})

test.each([
  [
    'an unknown field',
    pod('image: nginx\nimagePullPolice: Always'),
    'p.yaml:9:5: error: Pod default/web: unknown field "spec.containers[0].imagePullPolice"',
  ],
  [
    'a value out of range',
    pod('image: nginx\nports:\n- containerPort: 800000'),
    'p.yaml:10:7: error: Pod default/web: spec.containers[0].ports[0].containerPort: Invalid value: 800000: must be between 1 and 65535, inclusive',
  ],
  [
    'a wrong type',
    pod('image: 3'),
    'p.yaml:8:5: error: Pod default/web: cannot unmarshal number into Go struct field Container.spec.containers.image of type string',
  ],
  [
    'a missing field',
    pod('image: nginx').replace('name: main', 'tty: true'),
    'p.yaml:7:5: error: Pod default/web: spec.containers[0].name: Required value',
  ],
  ['what is no YAML', 'a: [b\nc: d\n', 'p.yaml:2:2: error: invalid YAML:'],
  ['a cycle of aliases', 'a: &a\n  b: *a\n', "p.yaml:2:6: error: invalid YAML: anchor 'a' value contains itself"],
  [
    'an unknown kind',
    'apiVersion: v1\nkind: Podd\nmetadata: {name: a}\n',
    'p.yaml:2:1: error: Podd a: Kubernetes v1.36 knows no kind "Podd" in the core group, version v1',
  ],
  [
    'a version that is gone',
    'apiVersion: extensions/v1beta1\nkind: Ingress\nmetadata: {name: a}\n',
    'p.yaml:1:1: error: Ingress a: Kubernetes v1.36 serves no Ingress as extensions/v1beta1; it serves networking.k8s.io/v1',
  ],
  ['what is no object', '- a\n', 'p.yaml:1:1: error: expected a Kubernetes object, found a list'],
  [
    'the same name twice',
    `${pod('image: nginx')}---\n${pod('image: nginx')}`,
    'p.yaml:13:3: error: Pod default/web: it is there already, from p.yaml:1:1',
  ],
])('%s is found, with its place', async (_what, text, message) => {
  const checked = await checkTexts({ 'p.yaml': text })
  expect(checked.text).toContain(message)
  expect(checked.code).toBe(1)
})

test('an image that nobody knows is explained as the cluster explains it', async () => {
  const { code, text } = await checkTexts({ 'p.yaml': pod('image: ngnix:1.27') }, '--timeout', '2m')
  expect(text).toContain('p.yaml:1:1: error: Pod default/web: it never became ready: its phase is Pending')
  expect(text).toMatch(/Pod web: container main: (ImagePullBackOff|ErrImagePull): .*ngnix:1\.27/)
  expect(code).toBe(1)
})

test('a Pod that fits nowhere is explained by the scheduler', async () => {
  const { text } = await checkTexts(
    { 'p.yaml': pod('image: nginx\nresources: {requests: {cpu: "64"}}') },
    '--timeout',
    '1m',
  )
  expect(text).toContain('Unschedulable: 0/2 nodes are available: 2 Insufficient cpu.')
})

test('a container that crashes is quoted', async () => {
  const { text } = await checkTexts(
    { 'p.yaml': pod('image: busybox\ncommand: [sh, -c, "echo no database; exit 3"]') },
    '--timeout',
    '1m',
  )
  expect(text).toContain('exit code 3')
  expect(text).toContain('it printed: no database')
})

test('what was only not ready in time, with nothing wrong, is undecided', async () => {
  const slow = pod('image: nginx').replace(
    'containers:',
    'readinessGates: [{conditionType: example.com/late}]\n  containers:',
  )
  const { code } = await checkTexts({ 'p.yaml': slow }, '--timeout', '30s')
  expect(code).toBe(4)
  expect((await checkTexts({ 'p.yaml': slow }, '--timeout', '30s', '--allow-inconclusive')).code).toBe(0)
})

test('a namespace that is not among the manifests is taken to be there, and that is said', async () => {
  const { code, text } = await checkTexts({
    'p.yaml': pod('image: nginx').replace('name: web', 'name: web\n  namespace: team'),
  })
  expect(text).toContain(
    'p.yaml:5:3: note: Pod team/web: namespace "team" is not among the manifests; it is taken to be there',
  )
  expect(code).toBe(0)
})

test('programs get the same as JSON', async () => {
  const { text } = await checkTexts({ 'p.yaml': pod('image: nginx\nx: 1') }, '--json')
  expect(JSON.parse(text)).toMatchObject({
    exit: 1,
    nodes: 2,
    findings: [
      { file: 'p.yaml', line: 9, column: 5, severity: 'error', message: 'unknown field "spec.containers[0].x"' },
    ],
  })
})

test('the same is written for other programs', async () => {
  const reports = ['sarif', 'xml', 'md', 'json'].map((ending) => join(folder, `report.${ending}`))
  const files = {
    'a.yaml': checkOf('never: pods.size() == 1') + pod('image: nginx'),
    'b.yaml': pod('image: nginx\nx: <1>'),
  }
  await checkTexts(files, '--report', reports.join(','))
  const [sarif = '', junit = '', markdown = '', json = ''] = reports.map((path) => readFileSync(path, 'utf8'))
  const [result] = JSON.parse(sarif).runs[0].results
  expect(result).toMatchObject({
    ruleId: 'manifest',
    level: 'error',
    locations: [{ physicalLocation: { region: { startLine: 9 } } }],
  })
  expect(junit).toContain(
    '<testcase name="Pod default/web"><failure message="Pod default/web: unknown field &quot;spec.containers[0].x&quot;"/>',
  )
  expect(junit).toMatch(
    /<testsuite name="a" tests="1" failures="1">\n {4}<testcase name="never pods.size\(\) == 1"><failure/,
  )
  expect(markdown).toContain('- broken: `never pods.size() == 1`')
  expect(JSON.parse(json).exit).toBe(1)
  await expect(checkTexts(files, '--report', 'a.pdf')).rejects.toThrow('--report wants files that end with')
})

test('what needs an add-on that a new cluster does not have is told apart', async () => {
  const policy = 'apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: a}\nspec: {podSelector: {}}\n'
  const { code, text } = await checkTexts({ 'p.yaml': policy })
  expect(text).toContain('p.yaml:1:1: note: NetworkPolicy default/a: nothing enforces it: Flannel does not')
  expect(code).toBe(0)
})

const BOOKS = `apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: books}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: shelf}
spec:
  containers: [{name: web, image: 'nginx:1.27', volumeMounts: [{name: books, mountPath: /books}]}]
  volumes: [{name: books, persistentVolumeClaim: {claimName: books}}]
`

test('claims get a volume, as in most clusters', async () => {
  const { code, text } = await checkTexts({ 'books.yaml': BOOKS })
  expect(text).toContain('2 objects applied from 1 file; all of it ready')
  expect(code).toBe(0)
})

test('files that cannot be read and flags that make no sense are usage problems', async () => {
  const run = async (...argv: readonly string[]) => check.run(parseFlags(check, argv))
  await expect(run('/no/such/file')).rejects.toThrow(UsageProblem)
  await expect(run()).rejects.toThrow('name the files or folders')
  await expect(run(folder, '--nodes', '0')).rejects.toThrow('--nodes wants a whole number from 1 to 5000, not "0"')
  await expect(run(folder, '--timeout', 'soon')).rejects.toThrow('--timeout wants a time')
  await expect(run(folder, '--runs', 'many')).rejects.toThrow('--runs wants a whole number')
  await expect(run(folder, '--nope')).rejects.toThrow('--nope')
  writeFileSync(join(folder, 'big.yaml'), 'x'.repeat(9 * 1024 * 1024))
  await expect(run(join(folder, 'big.yaml'))).rejects.toThrow(/has 9 MiB; more than 8 MiB is not read/)
  rmSync(join(folder, 'big.yaml'))
})

function checkOf(expectation: string): string {
  return `apiVersion: kubefold/v1\nkind: Check\nmetadata: {name: a}\nspec:\n  runs: 1\n  expect:\n  - ${expectation}\n---\n`
}

test('a check is told with its place, and what no run could break is not held to be true', async () => {
  const held = await checkTexts({ 'a.yaml': checkOf('always: ready') + pod('image: nginx') })
  expect(held).toMatchObject({ code: 0, text: expect.stringContaining('Check a: 1 held; 1 run.') })
  const broken = await checkTexts({ 'a.yaml': checkOf('never: pods.size() == 1') + pod('image: nginx') })
  expect(broken.text).toContain('a.yaml:7:5: error: Check a: this is broken: never pods.size() == 1')
  expect(broken.code).toBe(1)
  const silent = await checkTexts({ 'a.yaml': checkOf('sometimes: pods.size() == 2') + pod('image: nginx') })
  expect(silent.text).toContain('a.yaml:7:5: warning: Check a: no run gave an occasion for this')
  expect(silent.code).toBe(4)
  const idle = await checkTexts({ 'a.yaml': checkOf('always: ready') + pod('image: nginxx') }, '--timeout', '1m')
  expect(idle.text).toContain('Check a: it was not tried, because not everything that it needs became ready')
})

const scaler = (target: string): string => `apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: a}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: ${target}}
  maxReplicas: 3
`

const deploymentOf = (podSpec: string): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: ${podSpec}
`

const scalable = `${deploymentOf("{containers: [{name: main, image: 'nginx:1.27'}]}")}---\n`

test('an autoscaler needs a target, and Pods that say what they need', async () => {
  const lost = await checkTexts({ 'lost.yaml': scaler('nobody') })
  expect(lost.text).toContain('deployments.apps "nobody" not found')
  const silent = await checkTexts({ 'silent.yaml': scalable + scaler('web') })
  expect(silent.text).toContain('missing request for cpu in container main of Pod web-')
  const requests = scalable.replace("'nginx:1.27'", "'nginx:1.27', resources: {requests: {cpu: 100m}}")
  const blind = await checkTexts({ 'blind.yaml': requests + scaler('web') })
  expect(blind.text).toContain('a new cluster has no metrics server')
  expect([lost.code, silent.code, blind.code]).toEqual([1, 1, 0])
})

const CARELESS = deploymentOf(`
      hostPID: true
      containers:
      - {name: main, image: nginx}`)

const IGNORING = CARELESS.replace(
  '{name: web}',
  '{name: web, annotations: {ignore.kubefold/host-namespace: it watches}}',
)

test('lints are told with their place and their name, and fail only when warnings do', async () => {
  const { code, text } = await checkTexts({ 'a.yaml': CARELESS })
  expect(text).toContain(
    'a.yaml:9:7: warning: Deployment default/web: the Pod sets hostPID, so it shares a namespace with its node [host-namespace]',
  )
  expect(text).toContain(
    'a.yaml:11:29: warning: Deployment default/web: container "main" uses the mutable tag "latest"',
  )
  expect(text).toContain('; 2 warnings; all of it ready after')
  expect([code, (await checkTexts({ 'a.yaml': CARELESS }, '--strict')).code]).toEqual([0, 1])
})

test('lints are switched on and off by name, in groups, and by who says why', async () => {
  const lintsIn = async (text: string, ...flags: readonly string[]) => {
    const checked = await checkTexts({ 'a.yaml': text }, '--json', ...flags)
    return (JSON.parse(checked.text).findings as readonly { lint?: string }[]).map((one) => one.lint)
  }
  expect(await lintsIn(CARELESS, '--lint', 'latest-tag=off')).toEqual(['host-namespace'])
  expect(await lintsIn(CARELESS, '--lint', 'all=off,latest-tag')).toEqual(['latest-tag'])
  expect(await lintsIn(CARELESS, '--lint', 'all=off,images')).toEqual(['latest-tag', 'no-digest'])
  expect(await lintsIn(IGNORING)).toEqual(['latest-tag'])
  const check = checkOf('always: ready').replace('runs: 1', 'runs: 1\n  lints: {latest-tag: off}')
  expect(await lintsIn(check + CARELESS)).toEqual(['host-namespace'])
  await expect(lintsIn(CARELESS, '--lint', 'tidy')).rejects.toThrow('--lint: there is no lint "tidy"')
})

test('what ignores nothing is told', async () => {
  const silent = IGNORING.replace('it watches', "''")
  expect((await checkTexts({ 'a.yaml': silent })).text).toContain('has no effect, because its value is empty')
  const unknown = IGNORING.replace('host-namespace', 'host')
  expect((await checkTexts({ 'a.yaml': unknown })).text).toContain(
    'a.yaml:3:37: warning: Deployment default/web: annotation "ignore.kubefold/host" has no effect, because there is no lint "host"',
  )
})

test('a check that names manifests says which lints are looked for in them', async () => {
  const check = checkOf('always: ready').replace(
    'runs: 1',
    'runs: 1\n  manifests: [careless.yaml]\n  lints: {all: off}',
  )
  const { text } = await checkTexts({ 'careless.yaml': CARELESS, 'check.yaml': check.replace('---\n', '') })
  expect(text).not.toContain('warning')
})

test('there is a list of lints', async () => {
  const { text, code } = await checkTexts({}, '--list-lints')
  expect(text).toMatch(/^ {2}\* latest-tag +images: A container image has the tag "latest" or no tag\.$/m)
  expect(code).toBe(0)
})
