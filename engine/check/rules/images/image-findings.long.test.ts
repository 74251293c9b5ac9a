/** What a check does with the answers of `--fetch-images`. */
import { expect, test } from 'vitest'
import { parseFlags } from '../../../../cli/arguments/command.ts'
import { optionsOf } from '../../../../cli/check/run-options.ts'
import { check } from '../../../../cli/subcommands/check.ts'
import { findingsText } from '../../../../tests/helpers/check-files.ts'
import { nearestTag } from '../../../images/registry/nearest-tag.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { coverageOf } from '../../report/results/coverage.ts'
import { allFindings } from '../../report/results/findings.ts'
import { checkSources, imagesToFetch } from '../../run.ts'

function found(fields = {}, architectures = ['amd64', 'arm64']) {
  const config = { user: '1000', entrypoint: ['/app'], cmd: [], exposedPorts: [], env: [], ...fields }
  return {
    type: 'found',
    digest: 'sha256:0',
    platforms: architectures.map((architecture) => ({ os: 'linux', architecture, config })),
  }
}

const DIGEST = `sha256:${'a'.repeat(64)}`
const FACTS = {
  'r.example/good:1': found({ exposedPorts: ['8080/tcp'], env: ['ADMIN=:7000'] }),
  'r.example/gone:1.5': { type: 'missing', tags: ['1.3', '1.4', '2.0'] },
  [`r.example/gone:1@${DIGEST}`]: { type: 'missing', tags: [] },
  'r.example/godo:1': { type: 'missing', tags: [], lacksRepository: true },
  'r.example/root:1': found({ user: '' }),
  'r.example/named:1': found({ user: 'app:app' }),
  'r.example/empty:1': found({ entrypoint: [''] }),
  'r.example/cmd:1': found({ entrypoint: [], cmd: ['/app'] }),
  'r.example/no-config:1': { ...found(), platforms: [{ os: 'linux', architecture: 'amd64' }] },
  'r.example/no-platform:1': found({}, []),
  'r.example/arm:1': found({}, ['arm64']),
  'r.example/single:1': { ...found({}, ['arm64']), isSingleManifest: true },
  'r.example/acme-corp/x7k2-q9z4:1': { type: 'unknown', reason: 'it was not asked', hasSecret: true },
  'r.example/private:1': { type: 'unknown', reason: 'the login was refused' },
  'docker.io/library/nginx:1.27': { type: 'missing', tags: [] },
  'docker.io/library/redis:nope': found(),
}

const podSpec = (image, { pod = '', container = '', list = 'containers' } = {}) =>
  `{${pod} ${list}: [{name: main, ${container}\n  image: "${image}"}]}`
const deployment = (image, fields = {}, name = 'web') =>
  `{apiVersion: apps/v1, kind: Deployment, metadata: {name: ${name}}, spec: {selector: {matchLabels: {app: ${name}}}, template: {metadata: {labels: {app: ${name}}}, spec: ${podSpec(image, fields)}}}}\n`
const jobSpec = (image, pod) => `{template: {spec: ${podSpec(image, { pod: `restartPolicy: Never, ${pod}` })}}}`
const cronJob = (image, pod) =>
  `{apiVersion: batch/v1, kind: CronJob, metadata: {name: web}, spec: {schedule: "0 3 1 1 *", jobTemplate: {spec: ${jobSpec(image, pod)}}}}`
const chart = (folder, event, image, pod) => ({
  [`${folder}/Chart.yaml`]: 'apiVersion: v2\nname: web\nversion: 1.0.0',
  [`${folder}/templates/web.yaml`]: deployment('r.example/good:1'),
  [`${folder}/templates/hook.yaml`]: `{apiVersion: batch/v1, kind: Job, metadata: {name: hook, annotations: {helm.sh/hook: ${event}}}, spec: ${jobSpec(image, pod)}}`,
})
const config = (text) => ({ 'kubefold.yaml': `apiVersion: kubefold/v1\nkind: Config\n${text}` })
const app = (...documents) => ({ 'new/web.yaml': documents.join('\n---\n') })

async function run(files, ...args) {
  const findConfig = () => ('kubefold.yaml' in files ? 'kubefold.yaml' : undefined)
  const options = await optionsOf(parseFlags(check, ['new', ...args]), {
    files: memoryFiles(files, '/example'),
    findConfig,
  })
  const images = imagesToFetch(options.files, options)
  const asked = images.map(({ name }) => name)
  const imageFacts = Object.fromEntries(Object.entries(FACTS).filter(([name]) => asked.includes(name)))
  const report = checkSources(options.files, { ...options, imageFacts })
  const findings = allFindings(report).filter(({ isLint }) => !isLint)
  const summary = findings.map(({ severity, cause, place }) => `${severity} ${cause.type} ${place.line}`)
  return { images, asked, report, summary, text: findingsText(report) }
}

const NON_ROOT = 'securityContext: {runAsNonRoot: true},'
const ON_AMD64 = 'nodeSelector: {kubernetes.io/arch: amd64},'

/** The messages are those of a real node with containerd 2.4 and runc 1.1. */
const FAILURES = [
  ['r.example/gone:1.5', '', 'unpullable-image', 'The nearest tag is "1.4".'],
  [`r.example/gone:1@${DIGEST}`, '', 'unpullable-image', `r.example/gone@${DIGEST}: not found`],
  ['r.example/godo:1', '', 'unpullable-image', 'the registry has no repository "godo"'],
  ['nginx:1.27', '', 'unpullable-image', 'docker.io/library/nginx:1.27: not found'],
  ['r.example/root:1', NON_ROOT, 'image-user', 'image will run as root'],
  ['r.example/named:1', NON_ROOT, 'image-user', 'image has non-numeric user (app)'],
  ['r.example/empty:1', '', 'no-command', 'failed to generate spec: no command specified'],
  [
    'r.example/arm:1',
    ON_AMD64,
    'no-platform',
    'config descriptor: no match for platform in manifest sha256:0: not found',
  ],
  ['r.example/single:1', ON_AMD64, 'no-platform', 'exec /app: exec format error'],
]

test.each(FAILURES)('%s fails once, at the line of the image', async (image, pod, type, message) => {
  const files = app(deployment(image, { pod }))
  const init = { list: 'initContainers', pod: `${pod} containers: [{name: app, image: r.example/good:1}],` }
  const results = [
    await run(files),
    await run(files, '--static'),
    await run(app(deployment(image, init))),
    await run(app(cronJob(image, pod))),
    await run({ ...files, 'old/web.yaml': deployment('r.example/good:1') }, '--base', 'old'),
  ]
  expect(results[0].report.applications[0].assumptions.map(({ subject }) => subject)).not.toContain(image)
  expect(results[0].text).toContain(message)
  expect(results.map(({ summary }) => summary)).toEqual(results.map(() => [`error ${type} 2`]))
})

test.each(FAILURES)('%s fails in a hook', async (image, pod, _type, message) => {
  const upgrade = { ...chart('old', 'pre-upgrade', 'r.example/good:1', ''), ...chart('new', 'pre-upgrade', image, pod) }
  for (const { summary, text } of [
    await run(chart('new', 'pre-install', image, pod)),
    await run(upgrade, '--base', 'old'),
  ]) {
    expect(summary, text).toEqual([expect.stringMatching(/^error /)])
    expect(text).toContain(message)
  }
})

test.each([
  ['redis:nope', {}],
  ['r.example/good:1', { pod: NON_ROOT }],
  ['r.example/root:1', { pod: NON_ROOT, container: 'securityContext: {runAsUser: 7},' }],
  ['r.example/cmd:1', {}],
  ['r.example/no-config:1', { pod: NON_ROOT }],
  ['r.example/no-platform:1', {}],
  ['r.example/empty:1', { container: 'args: [/app],' }],
  ['r.example/arm:1', { pod: 'nodeSelector: {kubernetes.io/arch: arm64},' }],
])('%s starts with %j', async (image, fields) => {
  expect((await run(app(deployment(image, fields)))).summary).toEqual([])
})

test('an assumed architecture is listed, and causes no error', async () => {
  const neighbour = deployment('r.example/good:1', { pod: ON_AMD64 }, 'api')
  const { summary, report } = await run(app(deployment('r.example/arm:1'), neighbour))
  expect(summary).toEqual(['warning assumed-platform 2'])
  expect(report.applications[0].assumptions.map(({ subject }) => subject)).toContain('linux/amd64')
})

const pool = (architecture, more = '') => `{count: 1, labels: {kubernetes.io/arch: ${architecture}}, ${more}}`

test.each([
  [[pool('amd64')], [], ['error no-platform 2']],
  [['{count: 1}'], [], ['warning assumed-platform 2']],
  [[pool('arm64'), pool('amd64')], ['--static'], ['warning some-nodes 2']],
  [[pool('arm64'), pool('amd64', 'taints: [{key: x, effect: NoSchedule}]')], [], []],
])('an arm64 image on the nodes %j', async (pools, args, expected) => {
  const files = { ...app(deployment('r.example/arm:1')), ...config(`cluster: {nodes: [${pools}]}`) }
  expect((await run(files, ...args)).summary).toEqual(expected)
})

test.each([
  [80, '', true],
  ['http', 'ports: [{name: http, containerPort: 80}],', true],
  [8080, '', false],
  [7000, '', false],
  [80, 'args: ["--listen=:80"],', false],
  [80, 'command: [/other],', false],
  [81, 'envFrom: [{configMapRef: {name: web}}],', false],
  [80, 'envFrom: [{configMapRef: {name: web}}],', true],
  [80, 'envFrom: [{secretRef: {name: unknown, optional: true}}],', false],
  [9090, 'ports: [{containerPort: 8080}, {containerPort: 9090}],', false],
])('port %s with "%s" is a warning: %s', async (port, fields, warns) => {
  const { summary } = await run(
    app(
      deployment('r.example/good:1', { container: `${fields} readinessProbe: {tcpSocket: {port: ${port}}},` }),
      `{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 1, targetPort: ${port}}]}}`,
      '{apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {PORT: "81"}}',
    ),
  )
  expect(summary).toEqual(warns ? ['warning probe 1', 'warning service 5'] : [])
})

const MIXED_NODES = config(`cluster: {nodes: [${pool('arm64')}, ${pool('amd64')}]}`)

test.each([
  ['Deployment', 'nodeName: node-1,', []],
  ['Deployment', 'nodeName: node-2,', ['error no-platform 2']],
  ['Deployment', 'nodeSelector: {kubernetes.io/hostname: node-1},', []],
  ['DaemonSet', '', ['error no-platform 2']],
])('an arm64 image in a %s with "%s", on one arm64 and one amd64 node', async (kind, pod, expected) => {
  const files = { ...app(deployment('r.example/arm:1', { pod }).replace('Deployment', kind)), ...MIXED_NODES }
  expect((await run(files, '--static')).summary).toEqual(expected)
})

const PROBES_80 = 'readinessProbe: {tcpSocket: {port: 80}},'
const READS_SECRET = `${PROBES_80} envFrom: [{secretRef: {name: web}}],`
const secretWith = (fields) => `{apiVersion: v1, kind: Secret, metadata: {name: web}, ${fields}}`
const serviceWith = (spec) => `{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {${spec}}}`

test.each([
  ['two probes on one port', `${PROBES_80} livenessProbe: {tcpSocket: {port: 80}},`, [], ['probe']],
  ['a probe of another host', 'readinessProbe: {tcpSocket: {host: db, port: 80}},', [], []],
  ['a probe of an undeclared name', 'readinessProbe: {tcpSocket: {port: http}},', [], []],
  ['a command that runs the program of the image', `${PROBES_80} command: [app],`, [], ['probe']],
  ['a Secret with another port', READS_SECRET, [secretWith(`data: {PORT: ${btoa('81')}}`)], ['probe']],
  ['a Secret with the port', READS_SECRET, [secretWith(`data: {PORT: ${btoa('80')}}`)], []],
  ['an encrypted Secret', READS_SECRET, [secretWith('stringData: {PORT: "ENC[AES256_GCM,data:eA==,type:str]"}')], []],
  ['a Secret that Flux has decrypted', READS_SECRET, [secretWith('stringData: {PORT: encrypted}')], []],
  ['a Service without a targetPort', '', [serviceWith('selector: {app: web}, ports: [{port: 80}]')], ['service']],
  ['a Service without a selector', '', [serviceWith('ports: [{port: 80}]')], []],
  ['a Service of other Pods', '', [serviceWith('selector: {app: api}, ports: [{port: 80}]')], []],
  [
    'an ExternalName Service',
    '',
    [serviceWith('type: ExternalName, externalName: a.example, selector: {app: web}, ports: [{port: 80}]')],
    [],
  ],
])('image-port with %s', async (_, container, documents, causes) => {
  const { report } = await run(app(deployment('r.example/good:1', { container }), ...documents), '--static')
  const findings = allFindings(report).filter(({ rule }) => rule === 'image-port')
  expect(findings.map(({ cause }) => cause.type)).toEqual(causes)
})

test('image-port accepts a port that an image rule lists', async () => {
  const files = app(deployment('r.example/good:1', { container: PROBES_80 }))
  const rule = config('images: [{match: r.example/good, listens: [80]}]')
  expect((await run({ ...files, ...rule }, '--static')).summary).toEqual([])
})

const changeOf = (image) => ({
  'old/web.yaml': deployment(image),
  'new/web.yaml': deployment(image, { container: 'args: [-v],' }),
  'old/api.yaml': deployment('r.example/good:1', {}, 'api'),
  'new/api.yaml': deployment('r.example/good:1', {}, 'api'),
})

test('no answer is a gap, even if the base has the same image', async () => {
  const { summary, report, asked } = await run(changeOf('r.example/private:1'), '--base', 'old')
  expect(asked).toEqual(['r.example/private:1'])
  expect(summary).toEqual(['note no-answer 2'])
  expect(coverageOf(report).leftOut).toMatchObject([{ unit: 'workload', count: 1 }])
})

test.each(['r.example/gone:1.5', 'r.example/empty:1'])('%s is not a new problem if the base has it', async (image) => {
  const files = { ...changeOf(image), ...app(deployment(image, { container: 'workingDir: /,' })) }
  expect((await run(files, '--base', 'old')).summary).toEqual([])
})

test('images that no registry should have are not asked about', async () => {
  const { asked } = await run({
    ...config('unbuiltImages: ["r.example/gone"]\nimages: [{match: r.example/broken, pull: fails}]'),
    ...app(
      deployment('r.example/gone:1.5'),
      deployment('r.example/local:1', { container: 'imagePullPolicy: Never,' }, 'local'),
      deployment(`r.example/web:\${TAG}`, {}, 'variable'),
      deployment('controller:latest', {}, 'placeholder'),
      deployment('kubefold/demo:1', {}, 'demo'),
      deployment('r.example/broken:1', {}, 'broken'),
      deployment('r.example/good:1', {}, 'good'),
    ),
  })
  expect(asked).toEqual(['r.example/good:1'])
})

const withSecret = (data, image = 'r.example/acme-corp/x7k2-q9z4:1') =>
  app(deployment(image), `{apiVersion: v1, kind: Secret, metadata: {name: web}, stringData: {${data}}}`)

test.each(['project: x7k2-q9z4', 'config: "token: x7k2-q9z4"'])(
  'a secret in an image is withheld and masked: %s',
  async (data) => {
    const { images, summary, text } = await run(withSecret(data), '--static')
    expect(images).toMatchObject([{ hasSecret: true }])
    expect(summary).toEqual(['note secret-in-name 2'])
    expect(text).toContain('r.example/acme-corp/***:1')
    expect(text).not.toContain('x7k2-q9z4')
  },
)

test.each(['server: r.example', 'username: acme-corp', 'values: "repository: acme-corp/x7k2-q9z4"'])(
  'an image is asked about although a Secret has %s',
  async (data) => {
    expect((await run(withSecret(data), '--static')).images).toMatchObject([{ hasSecret: false }])
  },
)

test.each([
  ['password: postgres', 'postgres', false],
  ['password: postgres', `postgres:16@${DIGEST}`, false],
  ['DB_TYPE: postgresql', 'bitnami/postgresql:16', false],
  ['NODE_ENV: production', 'r.example/shop:production', false],
  ['RELEASE: v1.20.3', 'r.example/shop:v1.20.3', false],
  ['AWS_REGION: eu-west-1', 'ecr.eu-west-1.example/shop:1', false],
  ['password: correcthorse', 'r.example/correcthorse:1', true],
])('with %s in a Secret, %s is withheld: %s', async (data, image, hasSecret) => {
  expect((await run(withSecret(data, image), '--static')).images).toMatchObject([{ hasSecret }])
})

const SIMILAR_IMAGES = [
  'docker.io/library/registry:2',
  'r.example/docker-registry/web:staging',
  'registry.example.org/pause:3',
]

test.each([
  [`tag: "\${WEB_TAG}"`, 'r.example/web:{{ .Values.tag }}'],
  [`tag: "\${TAG}"`, 'r.example/web:v{{ .Values.tag }}-alpine'],
  [`registry: "\${REGISTRY}"`, '{{ .Values.registry }}/web:1'],
  [`registry: "\${REGISTRY}.example.com"`, '{{ .Values.registry }}/web:1'],
  [`repository: "\${REGISTRY}/web"`, '{{ .Values.repository }}:1'],
])('an unknown Flux variable in the value %s hides only the image that it is a part of', async (value, image) => {
  const source = 'sourceRef: {kind: GitRepository, name: flux-system}'
  const metadata = 'metadata: {name: web, namespace: flux-system}'
  const { asked } = await run({
    '.git/HEAD': '',
    'new/sync.yaml': `apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\n${metadata}\nspec: {interval: 1m, prune: true, path: ./apps, ${source}, postBuild: {substituteFrom: [{kind: Secret, name: settings}]}}`,
    'apps/web.yaml': `apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\n${metadata}\nspec: {interval: 1m, chart: {spec: {chart: ./chart, ${source}}}, values: {${value}}}`,
    ...chart('chart', 'pre-install', image, ''),
    'chart/templates/web.yaml': SIMILAR_IMAGES.map((one, index) => deployment(one, {}, `web-${index}`)).join('---\n'),
  })
  expect(asked.sort()).toEqual(SIMILAR_IMAGES)
})

test.each([
  ['1.2.3', ['1.2.2', 'v1.2.3'], 'v1.2.3'],
  ['1.27.99-alpine', ['1.27.9', '1.27.5-alpine', '1.28.0-alpine'], '1.27.5-alpine'],
  ['2.0.0', ['1.9.0', '2.0.1'], '2.0.1'],
  ['lastest', ['1.0', 'latest'], 'latest'],
  ['main', ['1.0'], undefined],
])('the nearest tag to %s among %j is %s', (tag, tags, expected) => {
  expect(nearestTag(tag, tags)).toBe(expected)
})

test('only the first of many long tags are compared by spelling', () => {
  const tag = 'a'.repeat(128)
  const similar = 'a'.repeat(127)
  const others = Array.from({ length: 100 }, (_, index) => String(index).padEnd(128, 'z'))
  expect(nearestTag(tag, [similar, ...others])).toBe(similar)
  expect(nearestTag(tag, [...others, similar])).toBeUndefined()
})

test.each(['5', 'null', '{name: web}'])('the image %s is an error, and is not asked about', async (value) => {
  const { asked, summary } = await run(app(deployment('IMAGE').replace('"IMAGE"', value)))
  expect(asked).toEqual([])
  expect(summary).toEqual([expect.stringMatching(/^error/)])
})

test.each([[[]], [['--static']]])('a null in a security context is no value, with %j', async (flags) => {
  const container = 'securityContext: {runAsUser: null, runAsNonRoot: null},'
  const { summary } = await run(app(deployment('r.example/root:1', { pod: NON_ROOT, container })), ...flags)
  expect(summary).toEqual(['error image-user 2'])
})
