/** Mounts and commands at which a container fails. The outcomes of the mounts were recorded with a real kubelet, containerd and runc. */

import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { isUnconfirmed } from '../../engine/check/model/findings/grade.ts'
import { allFindings } from '../../engine/check/report/results/findings.ts'
import { isCommandLine, plainlyFails } from '../../engine/images/stand-in/failing-command.ts'
import { cluster, clusterFrom } from '../../engine/index.ts'
import { checkFiles, findingsText } from '../helpers/check-files.ts'

const object = (kind: string, name: string, rest: object) => ({ apiVersion: 'v1', kind, metadata: { name }, ...rest })

const SOURCES = [object('Secret', 's', { stringData: { k: 'v' } }), object('ConfigMap', 'c', { data: { k: 'v' } })]

const VOLUMES = [
  { name: 'empty', emptyDir: {} },
  { name: 'secret', secret: { secretName: 's' } },
  { name: 'config', configMap: { name: 'c' } },
  { name: 'host', hostPath: { path: '/proc' } },
  { name: 'absent', secret: { secretName: 'absent' } },
]

/** Each word of `mounts` is `VOLUME:PATH[:SUBPATH[:ro]]`. */
const mountsIn = (mounts: string) =>
  mounts.split(' ').map((word) => {
    const [name, mountPath, subPath, readOnly] = word.split(':')
    return { name, mountPath, subPath, readOnly: Boolean(readOnly) }
  })

function podWith(mounts: string, container: object = {}, spec: object = {}) {
  const containers = [{ name: 'main', image: 'alpine:3', volumeMounts: mountsIn(mounts), ...container }]
  return object('Pod', 'p', { spec: { containers, volumes: VOLUMES, ...spec } })
}

function outcomeOf(mounts: string, container: object = {}, spec: object = {}): string {
  const { apply, advance, run } = cluster({ nodes: 1 })
  for (const one of [...SOURCES, podWith(mounts, container, { restartPolicy: 'Never', ...spec })]) apply(one)
  advance('30s')
  return run("kubectl get pod p -o jsonpath='{.status.containerStatuses[0].state}'").out
}

async function checked(objects: readonly object[], ...flags: readonly string[]): Promise<string> {
  const text = [...SOURCES, ...objects].map((one) => JSON.stringify(one)).join('\n---\n')
  const report = await checkFiles({ 'app.yaml': text }, 'app.yaml', ...flags)
  return findingsText(report, 'not-ready', 'unmountable-volume', 'data-directory-not-empty', 'lint-failed')
}

const STAND_IN = { image: 'registry.example.com/shop:1' }

describe('mount paths', () => {
  test.each([
    ['empty:/', 'is on the top of rootfs'],
    ['empty:/dev', '/dev/null: no such file'],
    ['empty:/proc', 'is not of type proc'],
    ['empty:/proc/x', 'is inside /proc'],
    ['config:/proc/version:k', 'is inside /proc'],
    ['secret:/etc', '/rootfs/etc/hosts: read-only file system'],
    ['secret:/run', '/rootfs/run/secrets: read-only file system'],
    ['secret:/run/secrets', '/rootfs/run/secrets/kubernetes.io: read-only file system'],
    ['empty:/run/secrets::ro', '/rootfs/run/secrets/kubernetes.io: read-only file system'],
    ['empty:/a::ro secret:/a/b', '/rootfs/a/b: read-only file system'],
    ['config:/a secret:/a/f:k', 'not a directory'],
    ['config:/bin:k', 'not a directory'],
    ['config:/etc/passwd', 'not a directory'],
  ])('%s fails', (mounts, message) => expect(outcomeOf(mounts)).toContain(message))

  test.each([
    'config:/proc/meminfo:k',
    'host:/proc',
    'empty:/sys',
    'empty:/dev/shm',
    'empty:/etc',
    'empty:/run/secrets',
    'secret:/var/run/secrets',
    'secret:/run/secrets/k:k',
    'secret:/run empty:/run/secrets',
    'config:/a empty:/a/b secret:/a/b/f:k',
    'config:/a config:/a/k:k',
    'config:/a secret:/a/f:gone',
  ])('%s works, beside an unused volume without a source', (mounts) => expect(outcomeOf(mounts)).toContain('Completed'))

  test('/run/secrets works without the token, or without the link', () => {
    expect(outcomeOf('secret:/run/secrets', {}, { automountServiceAccountToken: false })).toContain('Completed')
    expect(outcomeOf('secret:/run/secrets', { image: 'busybox' })).toContain('Completed')
  })

  test.each(['empty:/', 'empty:/dev', 'host:/proc/sys', 'secret:/etc', 'config:/a secret:/a/f:k'])(
    'a check reports %s once',
    async (mounts) => {
      const pod = podWith(mounts, STAND_IN)
      expect((await checked([pod])).match(/(?:error|warning)(?=:.*the mount of volume)/g)).toEqual(['error'])
      expect(await checked([pod], '--static')).toMatch(/warning:.*the mount of volume/)
    },
  )

  test.each([STAND_IN, { image: 'nginx:1.27' }])('a check only warns about /run/secrets with %j', async (image) => {
    const text = await checked([podWith('secret:/run/secrets', image)])
    expect(text).toMatch(/warning:.*is read-only/)
    expect(text).not.toContain('error:')
    expect(await checked([podWith('secret:/var/run/secrets', image)])).toBe('')
  })

  test('a directory cannot replace the configuration file of nginx', async () =>
    expect(await checked([podWith('config:/etc/nginx/nginx.conf', { image: 'nginx:1.27' })])).toMatch(
      /error:.*the mount of volume/,
    ))

  test('the keys of an assumed Secret cause no error', async () =>
    expect(await checked([podWith('config:/a absent:/a/f:k', STAND_IN)])).toBe(''))
})

describe('the mounts of an init container', () => {
  const initWith = (mounts: string) => ({
    initContainers: [{ name: 'init', image: 'alpine:3', volumeMounts: mountsIn(mounts) }],
  })

  test('a missing source blocks the Pod', () => {
    const { apply, run } = cluster({ nodes: 1 })
    apply(podWith('empty:/a', {}, initWith('absent:/a')))
    expect(run('sleep 30; kubectl events').out).toMatch(/FailedMount.*secret "absent" not found/)
  })

  test.each([
    ['config:/a empty:/a/b', 'empty:/a'],
    ['empty:/a secret:/a/b', 'empty:/a::ro secret:/a/b'],
  ])('%s creates its mount points', (init, main) => expect(outcomeOf(main, {}, initWith(init))).toContain('Completed'))
})

describe('lost+found', () => {
  const claim = object('PersistentVolumeClaim', 'disk', {
    spec: { storageClassName: 'disk', accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  })
  const volumes = [{ name: 'disk', persistentVolumeClaim: { claimName: 'disk' } }]
  const env = ['POSTGRES_PASSWORD', 'MYSQL_ROOT_PASSWORD'].map((name) => ({ name, value: 'x' }))

  test.each([
    ['rancher.io/local-path', 'disk', 'db', []],
    ['rancher.io/local-path', 'disk', 'storage', []],
    ['ebs.csi.aws.com', 'disk', 'db', [false]],
    ['ebs.csi.aws.com', 'other', 'db', [true]],
  ])('%s as the class %s in the application %s', async (provisioner, name, folder, unconfirmed) => {
    const pod = podWith('disk:/var/lib/postgresql/data', { image: 'postgres:16', env }, { volumes })
    const storageClass = object('StorageClass', name, { apiVersion: 'storage.k8s.io/v1', provisioner })
    const files = {
      'db/pod.yaml': JSON.stringify(pod),
      'db/claim.yaml': JSON.stringify(claim),
      'db/kustomization.yaml': `resources: [pod.yaml, claim.yaml${folder === 'db' ? ', class.yaml' : ''}]`,
      ...(folder === 'storage' && { 'storage/kustomization.yaml': 'resources: [class.yaml]' }),
      [`${folder}/class.yaml`]: JSON.stringify(storageClass),
    }
    const found = allFindings(await checkFiles(files, '.')).filter(({ rule }) => rule === 'data-directory-not-empty')
    expect(found.map(isUnconfirmed)).toEqual(unconfirmed)
  })

  test.each([
    ['disk:/var/lib/postgresql/data', { image: 'postgres:16' }, 'It contains a lost+found directory'],
    ['disk:/var/lib/postgresql/data:pg', { image: 'postgres:16' }, ''],
    ['disk:/var/lib/mysql', { image: 'mysql:5.7' }, 'the data directory has files in it'],
    ['disk:/var/lib/mysql', { image: 'mysql:5.7', args: ['--ignore-db-dir=lost+found'] }, ''],
    ['disk:/var/lib/mysql', { image: 'mysql:8.4' }, ''],
  ])('%s with %j', async (mount, container, failure) => {
    const objects = [claim, podWith(mount, { ...container, env }, { volumes })]
    const { apply, advance, run } = cluster({ nodes: 1 })
    apply(readFileSync('engine/cluster/presets/manifests/add-ons/disk-driver.yaml', 'utf8'))
    for (const one of objects) apply(one)
    advance('2m')
    expect(run('kubectl logs p').out).toContain(failure || 'ready')
    expect((await checked(objects)).match(/(?:error|warning):/g)).toEqual(failure ? ['warning:'] : null)
  })
})

describe('the command of a stand-in', () => {
  test.each([
    [['/bin/false'], 1],
    [['sh', '-c', 'if [ -f /x ]; then /app/run'], 2],
    [['sh', '-c', 'set -e\necho "start\nserve\n'], 2],
    [['sh', '-c', 'exit 1'], 1],
    [['sh', '-c', 'set -e; set -u; false; serve'], 1],
    [['/bin/bash', '-ec', 'echo "no $HOME" >&2 && exit 3'], 3],
    [['sh', '-c', 'echo starting; sleep 2; exit 4'], 4],
  ])('%j fails', async (command, code) =>
    expect(await checked([podWith('empty:/a', { ...STAND_IN, command })])).toContain(`fails with exit code ${code}`),
  )

  test.each([STAND_IN.image, 'node:22'])('a command line in one word fails in %s', async (image) =>
    expect(await checked([podWith('empty:/a', { image, command: ['npm run start'] })])).toMatch(
      /error:.*executable file not found/s,
    ),
  )

  test('a path may contain a space', () => expect(isCommandLine('/opt/My App/run')).toBe(false))

  test('an init container fails after its program', async () => {
    const initContainers = [{ name: 'init', ...STAND_IN, command: ['sh', '-c'], args: ['migrate up; exit 5'] }]
    expect(await checked([podWith('empty:/a', STAND_IN, { initContainers })])).toContain('fails with exit code 5')
  })

  test.each([
    'migrate || exit 1',
    'probe && exit 1; serve',
    'exec serve; exit 1',
    'if probe; then exit 0; fi; exit 1',
    'false || true',
    'set -e; false && echo no; serve',
    'set -e; set +e; false; serve',
    'set -- -e; false; serve',
    'echo exit 1',
    'exec serve\nif true; then',
    'cat <<EOF\ntext',
    'serve \\',
    'exit $CODE',
  ])('%s may succeed', (script) => expect(plainlyFails(['sh', '-c', script], true)).toBe(false))

  test('a server may never end', () => expect(plainlyFails(['sh', '-c', 'serve; exit 1'], false)).toBe(false))
})

test('a session before version 8 replays with the former mounts', () => {
  const world = cluster({ nodes: 1 }).world()
  const upgradedAt = { 8: world.now + 600_000 }
  const { apply, advance, run } = clusterFrom({ ...world, server: { ...world.server, upgradedAt } })
  for (const one of [...SOURCES, podWith('empty:/proc/x', {}, { restartPolicy: 'Never' })]) apply(one)
  advance('30s')
  expect(run('kubectl events').out).toContain('secret "absent" not found')
  apply(object('Secret', 'absent', {}))
  advance('3m')
  expect(run('kubectl get pod p').out).toContain('Completed')
})
