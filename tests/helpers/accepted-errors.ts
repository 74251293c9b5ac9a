/** Inputs with an error that the user accepts (a blocker), and another failure behind it. */
import { checkFiles } from './check-files.ts'

const configMap = (data) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings' }, data })
const keyOf = (source) => ({ env: [{ name: 'MODE', valueFrom: { [source]: { name: 'settings', key: 'mode' } } }] })

/** `goesOn`: the simulation can supply what is missing. */
export const BLOCKERS = {
  'a missing ConfigMap': {
    rule: 'missing-object',
    goesOn: true,
    container: { envFrom: [{ configMapRef: { name: 'runtime' } }] },
    config: { cluster: { existing: [] } },
  },
  'a missing ConfigMap in a volume': {
    rule: 'missing-object',
    goesOn: true,
    container: { volumeMounts: [{ name: 'runtime', mountPath: '/runtime' }] },
    pod: { volumes: [{ name: 'runtime', configMap: { name: 'runtime' } }] },
    config: { cluster: { existing: [] } },
  },
  'a missing key of a ConfigMap': {
    rule: 'missing-key',
    goesOn: true,
    container: keyOf('configMapKeyRef'),
    objects: [configMap({ colour: 'red' })],
  },
  'a missing key of a Secret': {
    rule: 'missing-key',
    goesOn: true,
    container: keyOf('secretKeyRef'),
    objects: [{ ...configMap({ colour: 'cmVk' }), kind: 'Secret' }],
  },
  'a ServiceAccount that the described cluster lacks': {
    rule: 'missing-object',
    goesOn: true,
    pod: { serviceAccountName: 'runner' },
    config: { cluster: { existing: [] } },
  },
  'an unknown field': { rule: 'unknown-field', pod: { colour: 'red' } },
  'an invalid field': { rule: 'invalid-manifest', pod: { dnsPolicy: 'Sometimes' } },
  'an invalid ConfigMap': {
    rule: 'invalid-manifest',
    container: { envFrom: [{ configMapRef: { name: 'settings' } }] },
    objects: [configMap({ 'a b': 'c' })],
  },
  'an image that does not exist': {
    rule: 'not-ready',
    pod: { initContainers: [{ name: 'setup', image: 'ngnix:1.27' }] },
  },
}

const SURVIVES_POD_DELETION = {
  apiVersion: 'kubefold/v1',
  kind: 'Check',
  metadata: { name: 'survives' },
  spec: {
    manifests: ['app.yaml'],
    faults: { kinds: ['PodDeletion'] },
    runs: 4,
    expect: [{ always: "pods.labelled('app=api').ready().size() >= 1" }],
  },
}

/** `container`, `spec` and `check` are only in the broken input. */
export const FAILURES = {
  'an OOM kill': { rule: 'not-ready', container: { resources: { limits: { memory: '100Mi' } } } },
  'a crash': { rule: 'not-ready', container: { command: ['sh', '-c', 'exit 3'] } },
  'a probe on a closed port': { rule: 'not-ready', container: { readinessProbe: { tcpSocket: { port: 81 } } } },
  'an outage in a rollout': {
    rule: 'scenario-rollout',
    spec: { strategy: { type: 'Recreate' } },
    flags: ['--scenarios', 'rollout', '--strict'],
  },
  'a broken Check': { rule: 'check-broken', spec: { replicas: 1 }, check: SURVIVES_POD_DELETION },
}

export const ACCEPTORS = ['baseline', 'ignore', 'annotation', 'severity off', 'severity warning', 'base']

function filesOf(folder, blocker, failure, acceptor) {
  const annotations = acceptor === 'annotation' ? { [`ignore.kubefold/${blocker.rule}`]: 'known' } : {}
  const container = { name: 'main', image: 'example.com/api:1', ...blocker.container, ...failure.container }
  const template = { metadata: { labels: { app: 'api' } }, spec: { containers: [container], ...blocker.pod } }
  const spec = { replicas: 2, selector: { matchLabels: { app: 'api' } }, template, ...failure.spec }
  const deployment = { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'api' }, spec }
  const objects = [deployment, ...(blocker.objects ?? [])].map((one) => ({
    ...one,
    metadata: { ...one.metadata, annotations },
  }))
  return {
    [`${folder}/app.yaml`]: objects.map((one) => JSON.stringify(one, null, 1)).join('\n---\n'),
    ...(failure.check && { [`${folder}/check.yaml`]: JSON.stringify(failure.check) }),
  }
}

function configOf(blocker, acceptor) {
  return JSON.stringify({
    apiVersion: 'kubefold/v1',
    kind: 'Config',
    images: [{ match: 'example.com/api:*', memory: '300Mi', listens: [80] }],
    lints: { all: 'off' },
    ...blocker.config,
    ...(acceptor === 'ignore' && { ignore: [{ rule: blocker.rule, reason: 'known' }] }),
    ...(acceptor?.startsWith('severity') && { severity: { [blocker.rule]: acceptor.split(' ')[1] } }),
  })
}

/** Checks the input with the blocker and the failure. The baseline and the base have only the blocker. */
export async function checkBehind(blocker, failure, acceptor, ...moreFlags) {
  const config = { 'kubefold.yaml': configOf(blocker, acceptor) }
  const flags = ['app', ...(failure.flags ?? []), ...moreFlags]
  const files = { ...config, ...filesOf('app', blocker, failure, acceptor) }
  if (acceptor === 'base') return checkFiles({ ...files, ...filesOf('old', blocker, {}) }, ...flags, '--base', 'old')
  if (acceptor !== 'baseline') return checkFiles(files, ...flags)
  const { baseline } = await checkFiles(
    { ...config, ...filesOf('app', blocker, {}) },
    'app',
    '--write-baseline',
    'known.json',
  )
  return checkFiles({ ...files, 'known.json': baseline }, ...flags, '--baseline', 'known.json')
}
