import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { readConfig } from '../../engine/check/config/read.ts'
import { parseFlags, type Subcommand } from '../arguments/command.ts'
import { check } from './check.ts'
import { init } from './init.ts'

const WEB = `apiVersion: v1
kind: Pod
metadata: {name: web, labels: {team: '\${TEAM}'}}
spec:
  nodeSelector: {spot: 'true'}
  containers:
  - name: web
    image: registry.example.com:5000/acme/web:1.4
    envFrom: [{secretRef: {name: db}}]
    resources: {requests: {cpu: 6}}
  - {name: proxy, image: 'nginx:1.27'}
`

const FILES = {
  'web app/pod.yaml': WEB,
  'chart/Chart.yaml': 'apiVersion: v2\nname: settings\nversion: 1.0.0\n',
  'chart/templates/settings.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n',
}

function repository(files: Readonly<Record<string, string>> = FILES): string {
  const folder = mkdtempSync(join(tmpdir(), 'kubefold-init-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  return folder
}

async function outputOf(command: Subcommand, ...argv: readonly string[]): Promise<string> {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {})
  try {
    await command.run(parseFlags(command, argv))
    return log.mock.calls.join('\n')
  } finally {
    log.mockRestore()
  }
}

const SHOP = `apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}}
spec:
  imagePullSecrets: [{name: registry}]
  containers:
  - name: web
    image: acme/web:1
    ports: [{containerPort: 8080}]
    readinessProbe: {httpGet: {port: 8080}}
    env: [{name: ASSISTANT_URL, value: 'http://assistant'}]
    envFrom: [{secretRef: {name: db-login}}]
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: v1
kind: Service
metadata: {name: legacy}
spec: {selector: {system: mainframe}, ports: [{port: 23}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`

test.each([
  ['acme/web:1', 'acme/web:2', 0],
  ['port: 80,', 'port: 81,', 0],
  ['db-login', 'queue', 1],
  ['name: registry', 'name: mirror', 1],
  ['//assistant', '//search', 1],
  ['targetPort: 8080', 'targetPort: 8081', 1],
  ['{port: 8080}', '{port: 8081}', 1],
  ['fast', 'slow', 1],
  ['{name: web}', '{name: web, namespace: kube-system}', 1],
  ['  containers:', '  nodeSelector: {kubernetes.io/os: Linux}\n  containers:', 1],
  ['  containers:', '  nodeSelector: {kubernetes.io/arch: s390x}\n  containers:', 0],
  ['  containers:', '  nodeSelector: {kubernetes.io/os: linux}\n  containers:', 0],
  ['  containers:', '  nodeSelector: {disk: ssd}\n  containers:', 1],
  ['port: 80,', 'port: 80, protocol: UDP,', 1],
  ['{port: 80,', '{name: quic, port: 80, protocol: UDP, targetPort: 8080}, {name: http, port: 80,', 0],
])('after init, a change from %j to %j exits with %i', async (old, changed, exit) => {
  const folder = repository({ 'shop.yaml': SHOP })
  expect(await outputOf(init, folder)).toContain('5 objects from your cluster.\nWith it, the check passes.')
  writeFileSync(join(folder, 'shop.yaml'), SHOP.replace(old, changed))
  const report = JSON.parse(await outputOf(check, folder, '--json'))
  expect(report.exit).toBe(exit)
  expect(JSON.stringify(report.assumptions)).toContain('runs as a stand-in')
})

test.each([
  ['8080', '9000', 0],
  ['containerPort: 8080', 'containerPort: 9000', 0],
  ["'8080'", "'9000'", 1],
  ['targetPort: 8080', 'targetPort: 9000', 1],
  ['{port: 8080}', '{port: 9000}', 1],
])('if a variable sets the port, a change from %j to %j after init exits with %i', async (old, changed, exit) => {
  const shop = SHOP.replace('env: [', "env: [{name: PORT, value: '8080'}, ")
  const folder = repository({ 'shop.yaml': shop })
  await outputOf(init, folder)
  writeFileSync(join(folder, 'shop.yaml'), shop.replaceAll(old, changed))
  expect(JSON.parse(await outputOf(check, folder, '--json')).exit).toBe(exit)
})

async function reportAfterInit(before: string, after = before): Promise<string> {
  const folder = repository({ 'shop.yaml': before })
  expect(await outputOf(init, folder)).toContain('the check passes')
  writeFileSync(join(folder, 'shop.yaml'), after)
  return outputOf(check, folder, '--json')
}

const withField = (field: string): string => SHOP.replace('    env:', `    ${field}\n    env:`)

const WITH_DATABASE = `${SHOP.replace('http://assistant', 'postgres://postgres:first-word@db:5432/postgres')}---
apiVersion: v1
kind: Pod
metadata: {name: db, labels: {app: db}}
spec:
  nodeSelector: {pool: data}
  containers: [{name: db, image: 'postgres:16', env: [{name: POSTGRES_PASSWORD, value: first-word}]}]
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {selector: {app: db}, ports: [{port: 5432}]}
`.replace(/ {4}envFrom.*\n|storageClassName: fast, /g, '')

test.each([
  ['first-word', 'other-word', 0],
  ['value: first-word', 'value: other-word', 1],
  [':first-word@', ':{password}@', 0],
  ['@db:', '@localhost:', 1],
  ['pool: data', 'pool: date', 1],
  ['accessModes', 'storageClassName: fast, accessModes', 1],
  ['accessModes', 'storageClassName: standard, accessModes', 1],
])('with a database, a change from %j to %j after init exits with %i', async (old, changed, exit) => {
  expect(JSON.parse(await reportAfterInit(WITH_DATABASE, WITH_DATABASE.replaceAll(old, changed))).exit).toBe(exit)
})

test.each([
  ['args: [--host=127.0.0.1]', 'loopback-listener'],
  ['args: [--port=9000]', 'configured-port-mismatch'],
])('%s stays a warning, whether it is written before or after init', async (field, rule) => {
  for (const before of [SHOP, withField(field)]) {
    const report = await reportAfterInit(before, withField(field))
    expect(report).toContain(rule)
    expect(JSON.parse(report).exit).toBe(0)
  }
})

test('init exempts only the rule of a malfunction that the files already have', async () => {
  const shop = WITH_DATABASE.replace('@db:', '@localhost:')
  const text = await outputOf(init, repository({ 'shop.yaml': shop }), '--stdout')
  expect(text.match(/\S+: default|malfunctions.*/g)).toEqual(['malfunctions: error', 'unserved-loopback-port: default'])
  expect(await reportAfterInit(shop)).toContain('unserved-loopback-port')
  expect(await outputOf(init, repository({ 'shop.yaml': shop }))).toMatch(
    /exempts 1 finding.*\n.*shop\.yaml:\d+.*unserved-loopback-port.*passes only because of these exemptions/s,
  )
})

test('a Pod that requires a new node label is told where to list it', async () => {
  const changed = SHOP.replace('  containers:', '  nodeSelector: {disk: ssd}\n  containers:')
  expect(await reportAfterInit(SHOP, changed)).toContain('add it to cluster.nodeLabels')
})

const withSecondPort = (shop: string, protocol: string): string =>
  shop
    .replace('containerPort: 8080}', 'containerPort: 8080}, {containerPort: 8125}')
    .replace('{port: 80,', `{name: other, port: 8125, protocol: ${protocol}}, {name: http, port: 80,`)

test('a UDP port that is declared without its protocol gets no warning', async () => {
  expect(await reportAfterInit(withSecondPort(SHOP, 'UDP'))).not.toContain('forwards only UDP')
})

test('the flag for a second port does not excuse a wrong main port', async () => {
  const shop = withSecondPort(withField('args: [--port=8080, --grpc-port=8125]'), 'TCP')
  expect(JSON.parse(await reportAfterInit(shop, shop.replace('=8080', '=8081'))).exit).toBe(1)
})

const OVERLAYS = {
  '.git/HEAD': '',
  'other/kustomization.yaml': 'configMapGenerator: [{name: other}]',
  'shop/kustomization.yaml': 'resources: [parts/shop.yaml, parts/rbac.yaml]',
  'shop/parts/shop.yaml': SHOP.replace('port: 80, targetPort: 8080', 'name: http, port: 8080'),
  'shop/parts/rbac.yaml': `apiVersion: v1
kind: ServiceAccount
metadata: {name: reader}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: reader}
rules: [{apiGroups: [''], resources: [nodes], verbs: [list]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: reader}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: reader}
subjects: [{kind: ServiceAccount, name: reader, namespace: default}]`,
}

test.each([
  ['shop/parts/shop.yaml', 'http, port: 8080', 'http, port: 8081', 'closed-target-port'],
  ['shop/parts/shop.yaml', '{port: 8080}', '{port: 8081}', 'not-ready'],
  ['shop/parts/rbac.yaml', 'default', 'kube-system', 'missing-subject'],
  ['shop/parts/rbac.yaml', 'nodes', 'node', 'unknown-resource'],
  ['shop/kustomization.yaml', ', parts/rbac.yaml', '', 'unlisted-file'],
] as const)(
  'after init on several applications, a change of %s from %j to %j fails with %s',
  async (file, old, changed, rule) => {
    const folder = repository(OVERLAYS)
    expect(await outputOf(init, folder)).toContain('the check passes')
    writeFileSync(join(folder, file), OVERLAYS[file].replace(old, changed))
    expect(await outputOf(check, folder)).toMatch(new RegExp(`: error: .*\\[${rule}]`))
  },
)

test('init does not confirm an application that would fail', async () => {
  const folder = repository({ ...OVERLAYS, 'shop/parts/shop.yaml': SHOP.replace('port: 23', 'port: 99999') })
  expect(await outputOf(init, folder, '--stdout')).toContain('confirm: [other]')
})

function editConfig(folder: string, edit: (text: string) => string): void {
  const file = join(folder, 'kubefold.yaml')
  writeFileSync(file, edit(readFileSync(file, 'utf8')))
}

test('without the severities of init, a class that is not listed only gets a warning', async () => {
  const folder = repository({
    'claim.yaml': SHOP.split('---').at(-1)!,
    'kubefold.yaml': 'cluster: {selfContained: true, assume: [StorageClass slow]}',
  })
  const output = await outputOf(check, folder, '--json')
  expect(output).toContain('StorageClass fast is not in the input')
  expect(JSON.parse(output).exit).toBe(0)
})

test('an image rule below that of init gets a warning', async () => {
  const folder = repository({ 'shop.yaml': SHOP })
  await outputOf(init, folder)
  editConfig(folder, (text) => `${text}  - {match: acme/web, startup: 20s}\n`)
  expect(await outputOf(check, folder)).toContain('warning: the image rule for "acme/web" has no effect')
})

test('the nodes that init proposes for a large Pod make the check pass', async () => {
  const folder = repository({ 'pod.yaml': WEB.replace('cpu: 6', 'cpu: 24, memory: 100Gi') })
  const [result, lines] = (await outputOf(init, folder)).split('add this under "cluster":')
  expect(result).toContain('the check fails with 1 error')
  editConfig(folder, (text) => text.replace('cluster:', `cluster:${lines}`))
  expect(JSON.parse(await outputOf(check, folder, '--json')).exit).toBe(0)
})

test.each([
  ['{name: db}', 'the check passes', true],
  ['{name: db, namespace: default}', 'the check fails', false],
])('init on a chart with a Pod in a fixed namespace and the ConfigMap %s: %s', async (metadata, result, isMoved) => {
  const folder = repository({
    'chart/Chart.yaml': FILES['chart/Chart.yaml'],
    'chart/values.yaml': 'debug: false',
    'chart/templates/pod.yaml': WEB.replace(/labels: .*/, 'namespace: shop}').replace('secretRef', 'configMapRef'),
    'chart/templates/db.yaml': `apiVersion: v1\nkind: ConfigMap\nmetadata: ${metadata}`,
  })
  expect(await outputOf(init, folder)).toContain(result)
  expect(readFileSync(join(folder, 'kubefold.yaml'), 'utf8').includes('{chart: chart, namespace: shop}')).toBe(isMoved)
})

test('init does not expect a Service that the files have in another namespace', async () => {
  const assistant =
    'apiVersion: v1\nkind: Service\nmetadata: {name: assistant, namespace: other}\nspec: {ports: [{port: 80}]}'
  const folder = repository({ 'shop.yaml': `${SHOP}---\n${assistant}` })
  expect(await outputOf(init, folder, '--stdout')).not.toMatch(/Service \S+assistant/)
})

test('a mistyped name does not become an expectation', async () => {
  const folder = repository({ 'shop.yaml': `${SHOP}---\napiVersion: v1\nkind: Secret\nmetadata: {name: db-logni}` })
  expect(await outputOf(init, folder)).toContain('the check fails with 1 error')
  expect(readFileSync(join(folder, 'kubefold.yaml'), 'utf8')).not.toContain('db-login')
})

test('a Secret in the wrong namespace does not become an expectation', async () => {
  const secret = 'apiVersion: v1\nkind: Secret\nmetadata: {name: db-login, namespace: other}'
  const shop = SHOP.replaceAll('metadata: {', 'metadata: {namespace: shop, ')
  expect(await outputOf(init, repository({ 'a.yaml': shop, 'b.yaml': secret }), '--stdout')).not.toContain('db-login')
})

test('only an address that the application can do without is expected in any namespace', async () => {
  const configFor = (shop: string) => outputOf(init, repository({ 'shop.yaml': shop }), '--stdout')
  expect(await configFor(SHOP)).toContain('Service */assistant')
  expect(await configFor(SHOP.replace('http://assistant', 'postgres://db:5432'))).toContain('Service default/db')
})

test('ports on which a Service and its Pod disagree are not stated', async () => {
  const folder = repository({ 'shop.yaml': SHOP.replace('targetPort: 8080', 'targetPort: 8081') })
  expect(await outputOf(init, folder, '--stdout')).not.toContain('listens')
})

test('a probe on a stray port is still reported after init', async () => {
  const folder = repository({
    'shop.yaml': SHOP.replace('    env:', '    livenessProbe: {httpGet: {port: 8099}}\n    env:'),
  })
  await outputOf(init, folder)
  expect(await outputOf(check, folder, '--json')).toContain('uses port 8099')
})

test('a variable that sets a stray port is still reported after init', async () => {
  const folder = repository({ 'shop.yaml': SHOP.replace('env: [', "env: [{name: PORT, value: '9000'}, ") })
  await outputOf(init, folder)
  expect(await outputOf(check, folder, '--json')).toContain('sets the port 9000')
})

test('after init, a release with new ports is told to update its image rule', async () => {
  const folder = repository({ 'shop.yaml': SHOP })
  await outputOf(init, folder)
  writeFileSync(join(folder, 'shop.yaml'), SHOP.replaceAll('8080', '9000').replace('web:1', 'web:2'))
  expect(await outputOf(check, folder)).toMatch(/update\s+"listens"/)
})

test('containers of one image keep their own ports, and an image with a model gets no rule', async () => {
  const others = `
  - {name: admin, image: 'acme/web:1', ports: [{containerPort: 9000}]}
  - {name: cache, image: 'redis:7', ports: [{containerPort: 6379}]}
---`
  const text = await outputOf(init, repository({ 'shop.yaml': SHOP.replace('\n---', others) }), '--stdout')
  const images = [
    { container: 'web', listens: [8080] },
    { container: 'admin', listens: [9000] },
  ]
  expect(readConfig(text)).toMatchObject({ config: { images } })
})

test('--stdout prints the Config, and writes nothing', () => {
  const folder = repository()
  // In a process of its own, the command must load the parts of the engine itself.
  const argv = [join(import.meta.dirname, '../main.ts'), 'init', '--stdout']
  const text = execFileSync(process.execPath, argv, { cwd: folder, encoding: 'utf8' })
  expect(existsSync(join(folder, 'kubefold.yaml'))).toBe(false)
  expect(readConfig(text)).toMatchObject({
    config: { isSelfContained: true, assumed: [{ kind: 'Secret', namespace: 'default', name: 'db' }] },
  })
})

test.each([
  ['an empty folder', {}],
  [
    'invalid manifests',
    { 'a.yaml': WEB.replace("{spot: 'true'}", '[1]').replace('cpu: 6', 'cpu: lots'), 'b.yaml': 'kind: [' },
  ],
])('%s gives a valid file', async (_name, files) => {
  const text = await outputOf(init, repository(files), '--stdout')
  expect(readConfig(text)).toHaveProperty('config')
})

test('an existing Config is neither overwritten nor hidden without --force', async () => {
  const folder = repository({ ...FILES, 'kubefold.yml': 'exclude: [mine]' })
  const content = (): string => readFileSync(join(folder, 'kubefold.yml'), 'utf8')
  await expect(outputOf(init, folder)).rejects.toThrow('kubefold.yml already exists')
  await expect(outputOf(init, join(folder, 'chart'))).rejects.toThrow('already applies to this folder')
  expect(content()).toBe('exclude: [mine]')
  await outputOf(init, folder, '--force')
  expect(content()).toContain('kind: Config')
})

test('the argument must be a folder', async () => {
  await expect(outputOf(init, join(repository(), 'web app/pod.yaml'))).rejects.toThrow('is not a folder')
})

const web = (replicas: number, container = 'lifecycle: {preStop: {sleep: {seconds: 5}}}') => `apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: default}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - {name: web, image: 'acme/web:1', ports: [{containerPort: 80}], readinessProbe: {httpGet: {port: 80}}, ${container}}
`

const service = (name: string, spec: string) =>
  `apiVersion: v1\nkind: Service\nmetadata: {name: "${name}"}\nspec: {selector: {app: web}, ${spec}}\n`

const budget = (minAvailable: number) =>
  `apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: web}\nspec: {minAvailable: ${minAvailable}, selector: {matchLabels: {app: web}}}\n`

const budgetWith = (limit: string) => budget(0).replace('minAvailable: 0, ', limit)

const JOB = `apiVersion: batch/v1
kind: Job
metadata: {name: migrate}
spec: {template: {metadata: {labels: {app: web}}, spec: {restartPolicy: Never, containers: [{name: a, image: 'acme/a:1'}]}}}
`

const CALLS_DB = 'lifecycle: {preStop: {sleep: {seconds: 5}}}, env: [{name: DB_HOST, value: db}]'
const DB = [web(1, ''), service('web', 'ports: [{port: 80}]')].map((text) => text.replaceAll('web', 'db'))

const INGRESS = `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web}
spec:
  rules:
  - host: shop.example
    http: {paths: [{path: /cart, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}
`

const application = (...documents: readonly string[]) => repository({ 'my app/all.yaml': documents.join('---\n') })

async function verdictsOfFirstCheck(folder: string): Promise<string> {
  await outputOf(init, '--check', folder)
  return outputOf(check, join(folder, 'checks/my-app.yaml'), '--runs', '12')
}

test('--check writes a Check that holds for a sound application, outside its folder', async () => {
  const unused = budgetWith('maxUnavailable: 1, ').replaceAll('web', 'gone')
  const folder = application(web(2), service('web', 'ports: [{port: 80}]'), budget(1), unused, INGRESS)
  expect(await verdictsOfFirstCheck(folder)).toContain('Check my-app: 4 held')
  expect(readFileSync(join(folder, 'checks/my-app.yaml'), 'utf8')).toContain('url: "http://shop.example/cart"')
  await expect(outputOf(init, '--check', folder)).rejects.toThrow('already exists. Use --force')
}, 60_000)

test.each([
  ['has no preStop hook', [web(2, ''), service('web', 'ports: [{port: 80}]')], 'broken: always failedRequests'],
  ['blocks drains', [web(2), budget(2)], 'broken: eventually poddisruptionbudgets'],
  ['has a budget without a limit', [web(2), budgetWith('')], 'broken: eventually poddisruptionbudgets'],
  [
    'has a budget that selects a Job',
    [web(2), budgetWith('maxUnavailable: 1, '), JOB],
    'broken: eventually poddisruptionbudgets',
  ],
  [
    'calls a single database',
    [web(2, CALLS_DB), service('web', 'ports: [{port: 80}]'), ...DB],
    'broken: always failedRequests',
  ],
])(
  'the first Check is broken if the application %s',
  async (_, documents, verdict) => {
    expect(await verdictsOfFirstCheck(application(...documents))).toContain(verdict)
  },
  60_000,
)

test('--check sends no traffic to metrics, or to a headless Service beside another, and --stdout writes nothing', async () => {
  const folder = application(
    web(2, ''),
    service('peers', 'clusterIP: None, ports: [{port: 80}]'),
    service('no', 'ports: [{name: metrics, port: 8080, targetPort: 80}, {name: redis, port: 6379, targetPort: 80}]'),
  )
  const notes = vi.spyOn(console, 'error').mockImplementation(() => {})
  onTestFinished(() => notes.mockRestore())
  const text = await outputOf(init, '--check', '--stdout', folder)
  expect(text.split('\n').filter((line) => line.includes('url:'))).toEqual([
    '  - {name: "no", url: "no:6379", rate: 10/s}',
  ])
  expect(existsSync(join(folder, 'checks'))).toBe(false)
}, 60_000)

test('--check names the other applications, and needs at least one', async () => {
  const folder = repository({ ...FILES, 'web app/web.yaml': web(1), 'chart/templates/web.yaml': web(1) })
  expect(await outputOf(init, '--check', folder)).toContain(`kubefold init --check ${join(folder, 'chart')}`)
  await expect(outputOf(init, '--check', repository({ 'a.txt': '' }))).rejects.toThrow('has no workload')
}, 60_000)

test('the command that --check prints names the manifests, so that --fix may write them', async () => {
  expect(await outputOf(init, '--check', application(web(2)))).toMatch(
    /Run it: kubefold check \S+my-app.yaml'? '.*my app/,
  )
}, 60_000)

test('--check opens no folder that holds others, unless the user has named it', async () => {
  const folder = repository({ 'app/web.yaml': web(1), 'private/notes.txt': '' })
  const cwd = process.cwd()
  process.chdir(folder)
  onTestFinished(() => process.chdir(cwd))
  expect(await outputOf(init, '--check', 'app')).toContain('Run it: kubefold check checks/app.yaml app --allow-path .')
  expect(existsSync('kubefold.yaml')).toBe(false)
}, 60_000)

test("the entries follow the repository's commands, and do not replace them", async () => {
  const folder = repository({ ...FILES, '.git/HEAD': '', 'deploy.sh': 'kubectl apply -n shop -f "web app"' })
  const read = readConfig(await outputOf(init, folder, '--stdout'))
  const assumed = [
    { kind: 'Namespace', name: 'shop' },
    { kind: 'Secret', namespace: 'shop', name: 'db' },
  ]
  expect(read).toMatchObject({ config: { assumed } })
  expect(read).not.toHaveProperty('config.sources.0')
})

const withImage = (image: string, policy = 'IfNotPresent'): string =>
  SHOP.replace('image: acme/web:1', `image: ${image}\n    imagePullPolicy: ${policy}`)

test.each([
  ['storefront:v1', 'storefront:v2', 0],
  ['storefront:v1', 'storefrnot:v1', 1],
  ['targetPort: 8080', 'targetPort: 8081', 1],
])('init lists an image that is loaded by hand, and a change from %j to %j exits with %i', async (old, next, exit) => {
  const manifests = withImage('storefront:v1')
  const folder = repository({ 'shop.yaml': manifests })
  expect(await outputOf(init, folder)).toContain('With it, the check passes.')
  writeFileSync(join(folder, 'shop.yaml'), manifests.replace(old, next))
  expect(JSON.parse(await outputOf(check, folder, '--json')).exit).toBe(exit)
})

test.each([
  ['storefront:v1', 'IfNotPresent', true],
  ['ngnix:1.27', 'IfNotPresent', false],
  ['redis:nope', 'IfNotPresent', false],
  ['storefront:v1', 'Always', false],
  ['storefront:v1', 'Never', false],
  ['storefront:dev', 'IfNotPresent', false],
  ['controller:latest', 'IfNotPresent', false],
])('whether init lists %s with the pull policy %s as loaded by hand: %s', async (image, policy, isListed) => {
  const text = await outputOf(init, repository({ 'shop.yaml': withImage(image, policy) }), '--stdout')
  expect(text.includes('No registry has these images')).toBe(isListed)
})

test.each([
  ['acme/db:1', '3307', 1],
  ['acme/db:1', '3306', 0],
  ['redis:7', '6380', 1],
])('after init, a call to a headless Service of %s on port %s exits with %i', async (image, called, exit) => {
  const port = image === 'redis:7' ? '6379' : '3306'
  const manifests = (value: string): string => `apiVersion: v1
kind: Pod
metadata: {name: web}
spec: {containers: [{name: web, image: 'acme/web:1', env: [{name: DB_HOST, value: db}, {name: DB_PORT, value: '${value}'}]}]}
---
apiVersion: v1
kind: Pod
metadata: {name: db, labels: {app: db}}
spec: {containers: [{name: db, image: '${image}', ports: [{containerPort: ${port}}]}]}
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {clusterIP: None, selector: {app: db}, ports: [{port: ${port}}]}
`
  const folder = repository({ 'shop.yaml': manifests(port) })
  expect(await outputOf(init, folder)).toContain('With it, the check passes.')
  writeFileSync(join(folder, 'shop.yaml'), manifests(called))
  expect(JSON.parse(await outputOf(check, folder, '--json')).exit).toBe(exit)
})
