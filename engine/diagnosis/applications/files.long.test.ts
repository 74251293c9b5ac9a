import { describe, expect, test } from 'vitest'
import { expectCauses, expectProgramDiagnosis } from '../../../tests/diagnosis/expected-causes.ts'
import { claim, usingClaim, volume } from '../../../tests/diagnosis/faulty-cluster.ts'
import {
  configMap,
  env,
  mount,
  object,
  placed,
  pod,
  secret,
  secretKey,
  volumeFrom,
  withMetadata,
} from '../../../tests/diagnosis/manifests.ts'
import { ago } from '../../../tests/diagnosis/observed-objects.ts'
import { script } from '../../../tests/diagnosis/reports.ts'
import { containerIn, observed, simulated, stored } from '../../../tests/diagnosis/worlds.ts'
import { instantOf } from '../../std/time.ts'
import { changedAfter, configCause, mountCause, tokenCause, unknownSubPathAt } from './files.ts'
import { mountedVolumes, volumeAt } from './settings.ts'

const SETTINGS = configMap('settings', { 'app.ini': 'port=80\nmode=fast\n' })
const FROM_SETTINGS = volumeFrom({ configMap: { name: 'settings' } })
const EMPTY_DIR = volumeFrom({ emptyDir: {} })
const MOUNT = 'Pod/app spec.containers.0.volumeMounts.0'
const FILE = '/etc/app/app.ini'

const containerWith = (container, spec, others = [SETTINGS]) =>
  containerIn(stored([placed(pod('app', container, spec)), ...others]), 'app')

function causeOf(problem, container, spec, others?) {
  const subject = containerWith(container, spec, others)
  return mountCause(subject, problem, FILE, volumeAt(mountedVolumes(subject), FILE))
}

const TWO_MOUNTS = {
  volumeMounts: [
    { name: 'data', mountPath: '/etc/app' },
    { name: 'app', mountPath: '/config' },
  ],
}
const twoVolumes = (first, second) => ({
  volumes: [
    { name: 'data', ...first },
    { name: 'app', ...second },
  ],
})

test.each([
  [
    'a subPath that is no key',
    mount(FILE, { subPath: 'app.conf' }),
    FROM_SETTINGS,
    { type: 'app-sub-path-not-a-key', keys: ['app.ini'], at: `${MOUNT}.subPath` },
  ],
  ['nothing, if the file is mounted', mount('/etc/app'), FROM_SETTINGS, []],
  ['nothing, if the file is mounted by its subPath', mount(FILE, { subPath: 'app.ini' }), FROM_SETTINGS, []],
  [
    'a ConfigMap with that file at another path',
    mount('/config'),
    FROM_SETTINGS,
    { type: 'app-mounted-elsewhere', mountPath: '/config', at: `${MOUNT}.mountPath` },
  ],
  [
    'nothing, if the ConfigMap elsewhere has other files',
    mount('/config'),
    volumeFrom({ configMap: { name: 'settings', items: [{ key: 'app.ini', path: 'other' }] } }),
    [],
  ],
  [
    'a volume that gives the key another name',
    mount('/etc/app'),
    volumeFrom({ configMap: { name: 'settings', items: [{ key: 'app.ini', path: 'other' }] } }),
    { type: 'app-file-not-a-key', keys: ['other'], at: 'ConfigMap/settings data' },
  ],
  ['a misspelt mountPath', mount('/etc/ap'), EMPTY_DIR, 'app-mounted-elsewhere'],
  ['nothing, if the misspelt mount is projected', mount('/etc/ap'), volumeFrom({ projected: {} }), []],
  ['nothing, if the misspelt mount is of the downward API', mount('/etc/ap'), volumeFrom({ downwardAPI: {} }), []],
  [
    'a volume with the name of the directory',
    { volumeMounts: [{ name: 'app', mountPath: '/srv' }] },
    twoVolumes({ emptyDir: {} }, { emptyDir: {} }),
    { type: 'app-mounted-elsewhere', volume: 'app' },
  ],
  ['nothing, if an unrelated volume is mounted', mount('/cache'), EMPTY_DIR, []],
  ['nothing, if it would be in an emptyDir', mount('/etc/app'), EMPTY_DIR, []],
  [
    'nothing, if its directory has a volume and another only has a fitting name',
    TWO_MOUNTS,
    twoVolumes({ emptyDir: {} }, { emptyDir: {} }),
    [],
  ],
  [
    'a ConfigMap with that file, even if its directory has a volume',
    TWO_MOUNTS,
    twoVolumes({ emptyDir: {} }, { configMap: { name: 'settings' } }),
    { type: 'app-mounted-elsewhere', volume: 'app' },
  ],
  [
    'nothing, if the subPath is a directory of the volume',
    mount('/etc/app', { subPath: 'conf' }),
    volumeFrom({ configMap: { name: 'settings', items: [{ key: 'app.ini', path: 'conf/other' }] } }),
    [],
  ],
])('a missing file is blamed on %s', (_title, container, spec, expected) => {
  expectCauses(causeOf('missing', container, spec), expected)
})

test('a subPath may name a key of the binaryData', () => {
  const binary = { ...SETTINGS, binaryData: { 'app.bin': 'AA==' } }
  expectCauses(causeOf('missing', mount(FILE, { subPath: 'app.bin' }), FROM_SETTINGS, [binary]), [])
})

test('only the mount at the given path is examined for its subPath', () => {
  const subject = containerWith(mount(FILE, { subPath: 'app.conf' }), FROM_SETTINGS)
  expectCauses(unknownSubPathAt(subject, FILE), 'app-sub-path-not-a-key')
  expectCauses(unknownSubPathAt(subject, '/etc/other'), [])
})

test.each([
  [
    'a ConfigMap that is mounted at its path',
    mount(FILE),
    FROM_SETTINGS,
    { type: 'app-volume-in-place-of-file', at: `${MOUNT}.mountPath` },
  ],
  ['a subPath that is no key', mount(FILE, { subPath: 'app.conf' }), FROM_SETTINGS, 'app-sub-path-not-a-key'],
  ['nothing, if the subPath is a key', mount(FILE, { subPath: 'app.ini' }), FROM_SETTINGS, []],
  ['nothing, if the ConfigMap is mounted above it', mount('/etc/app'), FROM_SETTINGS, []],
  ['nothing, if an emptyDir is mounted there', mount(FILE), EMPTY_DIR, []],
])('a file that is a directory is blamed on %s', (_title, container, spec, expected) => {
  expectCauses(causeOf('is-directory', container, spec), expected)
})

test.each([
  [
    'the root file system',
    { securityContext: { readOnlyRootFilesystem: true } },
    {},
    { type: 'app-read-only-root', path: FILE },
  ],
  ['nothing, if the root file system is writable', {}, {}, []],
  ['the mount of a ConfigMap', mount('/etc/app'), FROM_SETTINGS, { isAlwaysReadOnly: true, at: `${MOUNT}.mountPath` }],
  [
    'a mount with readOnly',
    mount('/etc/app', { readOnly: true }),
    EMPTY_DIR,
    { isAlwaysReadOnly: false, at: `${MOUNT}.readOnly` },
  ],
  ['nothing, if the mount is writable', mount('/etc/app'), EMPTY_DIR, []],
])('a read-only file is blamed on %s', (_title, container, spec, expected) => {
  expectCauses(causeOf('read-only', container, spec), expected)
})

const account = (automountServiceAccountToken) => object('ServiceAccount', 'default', { automountServiceAccountToken })
const NO_TOKEN = { automountServiceAccountToken: false }

test.each([
  [
    'the Pod',
    {},
    NO_TOKEN,
    account(true),
    { type: 'app-token-not-mounted', at: 'Pod/app spec.automountServiceAccountToken' },
  ],
  ['its ServiceAccount', {}, {}, account(false), { at: 'ServiceAccount/default automountServiceAccountToken' }],
  ['nothing, if both allow it', {}, {}, account(true), []],
  [
    'nothing, if the Pod mounts one by hand',
    mount('/var/run/secrets/kubernetes.io/serviceaccount'),
    { ...NO_TOKEN, ...volumeFrom({ projected: {} }) },
    account(true),
    [],
  ],
])('a missing token is blamed on %s', (_title, container, spec, serviceAccount, expected) => {
  expectCauses(tokenCause(containerWith(container, spec, [serviceAccount]), { words: 'token' }), expected)
})

test.each([
  ['its data was written later', 9, { 'f:data': {}, 'f:metadata': {} }, true],
  ['a manager without fields wrote later', 9, undefined, true],
  ['only its metadata was written later', 9, { 'f:metadata': {} }, false],
  ['it was written in the same second', 10, { 'f:data': {} }, false],
])('an object counts as changed only by a later write of its content: %s', (_title, age, fieldsV1, expected) => {
  const changed = withMetadata(SETTINGS, { managedFields: [{ time: ago(age), fieldsV1 }] })
  expect(changedAfter(changed, instantOf(ago(10)))).toBe(expected)
})

describe('a configuration file that the program rejects', () => {
  const ERROR = `${FILE}:2: invalid value`

  test.each([
    [
      'is quoted with its line',
      stored,
      ERROR,
      {
        type: 'app-config-invalid',
        line: 2,
        message: ERROR,
        at: 'ConfigMap/settings data.app.ini',
        shows: [ERROR, 'mode=fast'],
      },
    ],
    ['is not quoted from a real cluster', observed, ERROR, { line: 2, shows: [ERROR, 'app.ini'] }],
    ['has no line if the error names none', observed, `${FILE} is invalid`, { line: undefined }],
    ['is not blamed for an error in another file', observed, '/etc/other.ini:2: invalid value', []],
  ])('%s', (_title, worldOf, line, expected) => {
    const world =
      worldOf === stored
        ? simulated([SETTINGS, pod('app', mount('/etc/app'), FROM_SETTINGS)], 20)
        : observed([SETTINGS, placed(pod('app', mount('/etc/app'), FROM_SETTINGS))])
    expectCauses(configCause(containerIn(world, 'app'), [line], world.now), expected)
  })

  test('is never quoted from a Secret', () => {
    const app = pod('app', mount('/etc/app'), volumeFrom({ secret: { secretName: 'settings' } }))
    const world = simulated([secret('settings', SETTINGS.data), app], 20)
    expectCauses(configCause(containerIn(world, 'app'), [ERROR], world.now), {
      line: 2,
      message: undefined,
      shows: ['app.ini'],
    })
  })

  test('is not blamed once it has been changed', () => {
    const world = simulated(
      [SETTINGS, pod('app', mount('/etc/app'), FROM_SETTINGS)],
      20,
      configMap('settings', { 'app.ini': '' }),
    )
    expectCauses(configCause(containerIn(world, 'app'), [ERROR], world.now - 10_000), 'app-config-changed-since-exit')
  })
})

const asUser = (line) => ({ ...script(line), securityContext: { runAsUser: 1000 } })
const withoutCapability = (line, name) => ({ ...script(line), securityContext: { capabilities: { drop: [name] } } })
const failsWith = (line) => `echo "${line}"; exit 1`
const HOST_PATH = volumeFrom({ hostPath: { path: '/mnt/data', type: 'DirectoryOrCreate' } })

test.each([
  [
    'a user without access',
    asUser('touch /etc/lock'),
    {},
    {
      type: 'app-file-permission',
      uid: 1000,
      path: '/etc/lock',
      volume: undefined,
      at: 'Pod/app spec.containers.0.securityContext',
    },
  ],
  [
    'a hostPath that root owns',
    { ...asUser('touch /data/lock'), ...mount('/data') },
    HOST_PATH,
    { type: 'app-file-permission', hostPath: '/mnt/data', at: 'Pod/app spec.containers.0.securityContext' },
  ],
  [
    'the only volume that it cannot write to, if it names no path',
    { ...asUser(failsWith('mkdir db: permission denied')), ...mount('/data') },
    HOST_PATH,
    { path: '/data', volume: 'data' },
  ],
  [
    'nothing, if it names no path and is not about a file',
    { ...asUser(failsWith('bind: permission denied')), ...mount('/data') },
    HOST_PATH,
    [],
  ],
  [
    'nothing, if it names no path and the volume is read-only',
    { ...asUser(failsWith('mkdir db: permission denied')), ...mount('/data', { readOnly: true }) },
    HOST_PATH,
    [],
  ],
  [
    'nothing, if it names no path and runs as root',
    { ...script(failsWith('mkdir db: permission denied')), ...mount('/data') },
    HOST_PATH,
    [],
  ],
  [
    'nothing, if it names no path and has an emptyDir',
    { ...asUser(failsWith('mkdir db: permission denied')), ...mount('/data') },
    EMPTY_DIR,
    [],
  ],
  [
    'only the user, if the operation needs the owner',
    { ...asUser(failsWith('chmod /data: Operation not permitted')), ...mount('/data') },
    HOST_PATH,
    { type: 'app-file-permission', volume: undefined },
  ],
  [
    'only the user, if a subPath is mounted',
    { ...asUser('touch /data/lock'), ...mount('/data', { subPath: 'app' }) },
    HOST_PATH,
    { type: 'app-file-permission', volume: undefined },
  ],
  [
    'a capability that root has dropped',
    withoutCapability(failsWith('chown: /var/cache: Operation not permitted'), 'CHOWN'),
    {},
    { type: 'app-capability-dropped', path: '/var/cache' },
  ],
  [
    'nothing, if the capability is not about files',
    withoutCapability(failsWith('chown: /var/cache: Operation not permitted'), 'NET_RAW'),
    {},
    [],
  ],
  [
    'nothing, if root runs a file of a ConfigMap',
    { ...withoutCapability(FILE, 'ALL'), ...mount('/etc/app') },
    FROM_SETTINGS,
    [],
  ],
  [
    'the mount in its command, if it reads a directory',
    { ...script(`cat ${FILE}`), ...mount(FILE) },
    FROM_SETTINGS,
    { type: 'app-volume-in-place-of-file', path: FILE },
  ],
  ['nothing, if that directory is not in its command', { ...script('cat /etc'), ...mount(FILE) }, FROM_SETTINGS, []],
  [
    'nothing, if it names no missing file',
    { ...script(`ls /config; ${failsWith('No such file or directory')}`), ...mount('/config') },
    FROM_SETTINGS,
    [],
  ],
  ['a missing key', { ...script('cat /etc/app/app.conf'), ...mount('/etc/app') }, FROM_SETTINGS, 'app-file-not-a-key'],
])('the complaint of a program about a file leads to %s', (_title, container, spec, expected) => {
  expectProgramDiagnosis(simulated(SETTINGS, pod('app', container, spec), 15), 'app', expected)
})

test.each([
  ['a Secret is not shown', secretKey('paths', 'file'), []],
  ['the manifest is shown', '/etc/app/private', 'app-file-not-a-key'],
])('a path from %s', (_title, value, expected) => {
  const container = {
    ...script('cat $FILE'),
    ...env({ FILE: value, OTHER: secretKey('paths', 'other') }),
    ...mount('/etc/app'),
  }
  const paths = secret('paths', { file: '/etc/app/private', other: 'tea-leaves' })
  expectProgramDiagnosis(simulated(SETTINGS, paths, pod('app', container, FROM_SETTINGS), 15), 'app', expected)
})

test.each([
  ['#!/bin/sh\r\nsleep 9\r\n', true],
  ['#!/bin/bash\nsleep 9\n', false],
])('the script %j lacks its interpreter', (text, hasCarriageReturn) => {
  const container = { image: 'busybox:1.36', command: ['/scripts/run.sh'], ...mount('/scripts') }
  const app = pod('app', container, volumeFrom({ configMap: { name: 'scripts', defaultMode: 0o755 } }))
  const world = simulated([configMap('scripts', { 'a.txt': '', 'run.sh': text }), app], 15)
  expectProgramDiagnosis(world, 'app', {
    type: 'app-interpreter-missing',
    hasCarriageReturn,
    at: 'ConfigMap/scripts data.run.sh',
  })
})

test.each([['names fsGroup', {}, { volume: 'data', at: 'Pod/app spec.securityContext.fsGroup' }]])(
  'a local volume that root owns %s',
  (_title, spec, expected) => {
    const onNode = { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['node-1'] }] }
    const disk = volume('disk', {
      hostPath: undefined,
      local: { path: '/mnt/disk' },
      nodeAffinity: { required: { nodeSelectorTerms: [onNode] } },
    })
    const app = pod('app', { ...asUser('touch /data/lock'), ...mount('/data') }, { ...usingClaim('data'), ...spec })
    const world = simulated(
      'ssh node-1 mkdir -p /mnt/disk',
      [disk, claim('data', { storageClassName: 'manual' }), app],
      40,
    )
    expectProgramDiagnosis(world, 'app', expected)
  },
)
