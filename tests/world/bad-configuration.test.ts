/** A mistake in the configuration or the data of a modelled program is reported, and is never an internal error. */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { basePathOn, helperPodSpec } from '../../engine/controllers/csi/local-path-config.ts'
import { parseAuditPolicy, parseEncryptionConfig } from '../../engine/images/apiserver-config.ts'
import { parseSchedulerConfig } from '../../engine/images/scheduler-config.ts'
import { cluster } from '../../engine/index.ts'
import { profilesOf } from '../../engine/scheduler/configured/profiles.ts'

const pod = (name, container, spec = {}) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name },
  spec: { containers: [{ name: 'c', ...container }], ...spec },
})

describe('local-path-provisioner', () => {
  test('reports a typo on the claim, and provisions once it is fixed', () => {
    const { run, apply, advance, list } = cluster({ nodes: 1 })
    const configure = (text) =>
      run(
        `kubectl -n local-path-storage patch cm local-path-config -p '${JSON.stringify({ data: { 'config.json': text } })}'`,
      )
    apply(readFileSync('engine/cluster/presets/manifests/add-ons/local-path-storage.yaml', 'utf8'))
    configure('{"nodePathMap": [,]}')
    const spec = {
      storageClassName: 'local-path',
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '1Gi' } },
    }
    apply({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'data' }, spec })
    apply(pod('p', { image: 'nginx' }, { volumes: [{ name: 'd', persistentVolumeClaim: { claimName: 'data' } }] }))
    advance('1m')
    expect(run('kubectl events').out).toContain(
      "config.json in ConfigMap local-path-config is invalid: invalid character ','",
    )
    configure('{"nodePathMap": [{"node": "DEFAULT_PATH_FOR_NON_LISTED_NODES", "paths": ["/data"]}]}')
    advance('10m')
    expect(list('persistentvolumeclaims', 'default')[0].status.phase).toBe('Bound')
  })

  test.each([
    ['[]', 'must be a list of objects'],
    ['{"nodePathMap": {"node": "n"}}', 'must be a list of objects'],
    ['{"nodePathMap": [null]}', 'must be a list of objects'],
    ['{"nodePathMap": [{"node": "n", "paths": "/a"}]}', '"paths" a list'],
    ['{"nodePathMap": [{"node": "n", "path": ["/a"]}]}', 'no local path available on node n'],
    ['{"nodePathMap": [{"node": "n", "paths": ["a"]}]}', 'path must start with /'],
    ['null', "config doesn't contain node n"],
  ])('rejects the config.json %s', (text, problem) => {
    expect(basePathOn('n', text)).toContain(problem)
  })

  test.each(['spec: {container: []}', 'spec: [', 'spec: {containers: {name: a}}'])(
    'rejects the helperPod.yaml %s',
    (text) => {
      expect(helperPodSpec(text)).toContain('helperPod.yaml in ConfigMap local-path-config is invalid')
    },
  )
})

const scheduler = (text) =>
  parseSchedulerConfig(
    `apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\nclientConnection: {kubeconfig: /a}\n${text}`,
  )

test.each([
  ['profiles: {schedulerName: a}', 'cannot unmarshal object into Go struct field profiles', scheduler],
  [
    'profiles: [{plugins: {score: {disabled: [ImageLocality]}}}]',
    'field profiles[0].plugins.score.disabled[0]',
    scheduler,
  ],
  ['profiles: [{pluginConfig: {name: NodeAffinity}}]', 'field profiles[0].pluginConfig', scheduler],
  [
    'profiles: [{pluginConfig: [{name: NodeResourcesFit, args: {scoringStrategy: {type: RequestedToCapacityRatio}}}]}]',
    'requestedToCapacityRatio.shape: Required value',
    scheduler,
  ],
  ['extenders: [{filterVerb: f}]', 'extenders[0].urlPrefix: Required value', scheduler],
  ['rules: [null]', 'rules[0].level: Unsupported value: ""', parseAuditPolicy],
  ['rules: [{level: Metadata, resources: {group: ""}}]', 'field rules[0].resources', parseAuditPolicy],
  ['rules: [{level: Metadata, userGroups: admins}]', 'field rules[0].userGroups', parseAuditPolicy],
  ['rules: [', 'failed decoding: yaml:', parseAuditPolicy],
  ['resources: [{resources: [secrets]}]', 'resources[0].providers: Required value', parseEncryptionConfig],
  ['resources: [{providers: {identity: {}}}]', 'field resources[0].providers', parseEncryptionConfig],
  ['resources: [{providers: [{aescbc: {}}]}]', 'aescbc.keys: Required value', parseEncryptionConfig],
])('the control plane rejects %s', (text, problem, parse) => {
  expect(parse(text).problem).toContain(problem)
})

test('an empty field of the scheduler configuration has its default', () => {
  const { found } = scheduler('extenders:\nprofiles:\n- plugins:\n    score:\n  pluginConfig:\n')
  expect([...profilesOf(found).keys()]).toEqual(['default-scheduler'])
})

test('a database with a damaged data file exits with a message', () => {
  const { run, apply, advance } = cluster({ nodes: 1 })
  const env = [
    { name: 'POSTGRES_PASSWORD', value: 'a' },
    { name: 'PGDATA', value: '/data' },
  ]
  const volumeMounts = [{ name: 'd', mountPath: '/data' }]
  const livenessProbe = { exec: { command: ['test', '!', '-e', '/tmp/stop'] }, periodSeconds: 1, failureThreshold: 1 }
  apply(pod('p', { image: 'postgres', env, volumeMounts, livenessProbe }, { volumes: [{ name: 'd', emptyDir: {} }] }))
  advance('1m')
  expect(
    run("kubectl exec p -- sh -c 'for f in $(find /data -type f); do echo x > $f; done; touch /tmp/stop'").code,
  ).toBe(0)
  advance('2m')
  expect(run('kubectl logs p').out).toMatch(/the data file \S+ is corrupt/)
})

test('a client that reaches another kind of server says so', () => {
  const { run, apply, advance } = cluster({ nodes: 1 })
  const containers = ['nginx', 'postgres'].map((image) => ({
    name: image,
    image,
    ...(image === 'postgres' && { command: ['sleep', '1d'] }),
  }))
  apply(pod('p', {}, { containers }))
  advance('1m')
  const { err, code } = run("kubectl exec p -c postgres -- psql -h 127.0.0.1 -p 80 -c 'select 1'")
  expect(err).toContain('the server at 127.0.0.1:80 is not a database server')
  expect(code).toBe(1)
})

test('a pull secret with a malformed entry is ignored', () => {
  const { apply, advance, list } = cluster({ nodes: 1 })
  const stringData = { '.dockerconfigjson': '{"auths": {"docker.io": null, "index.docker.io": {"auth": 1}}}' }
  apply({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 's' }, stringData })
  apply(pod('p', { image: 'nginx' }, { imagePullSecrets: [{ name: 's' }] }))
  advance('1m')
  expect(list('pods', 'default')[0].status.phase).toBe('Running')
})

test('kubectl ignores a damaged discovery cache and an invalid escape in a raw URL', () => {
  const { run } = cluster({ nodes: 1 })
  run('kubectl get nodes')
  expect(run('for f in $(find ~/.kube/cache -type f); do echo "{" > $f; echo $f; done').out).not.toBe('')
  expect(run('kubectl get nodes')).toMatchObject({ err: '', code: 0 })
  expect(run('kubectl get --raw "/api/v1/nodes?a=%zz"')).toMatchObject({ err: '', code: 0 })
})
