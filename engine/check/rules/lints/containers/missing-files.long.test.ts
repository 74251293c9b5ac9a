/** The lint for a path at which the mounts of a container put no file. */

import { expect, test } from 'vitest'
import { checkFiles, findingsText } from '../../../../../tests/helpers/check-files.ts'
import { env, execProbe, FROM_SETTINGS } from '../../../../../tests/helpers/container-cases.ts'
import { manifests, testRule } from '../../../../../tests/helpers/rule-cases.ts'
import { annotated, configMap, container, customResource, mounting, object, pod, secret } from '../../fixtures.ts'

const SETTINGS = { configMap: { name: 'settings' } }
const FILES = configMap({ 'shop.yaml': 'a: 1', 'log.xml': '<a/>' })

/** The volume is at /data. */
function mounted(main, source = SETTINGS, mount = {}, others = [FILES]) {
  const { main: mounts, podSpec } = mounting(source, mount)
  return manifests(pod({ ...mounts, ...main }, podSpec), ...others)
}

const WRONG = { args: ['--config=/data/config.yaml'] }
const args = (...words) => mounted({ args: words })
const script = (text) => mounted({ command: ['sh', '-c', text] })
const TLS = { secret: { secretName: 'tls' } }
const certificate = (spec = {}) => [
  object('cert-manager.io/v1', 'Certificate', 'tls', {
    spec: { secretName: 'tls', issuerRef: { name: 'ca' }, ...spec },
  }),
]
const PROJECTED = {
  projected: {
    sources: [
      SETTINGS,
      { serviceAccountToken: { path: 'token' } },
      { downwardAPI: { items: [{ path: 'name', fieldRef: { fieldPath: 'metadata.name' } }] } },
    ],
  },
}

function withSecondMount(main, mountPath) {
  const { main: mounts, podSpec } = mounting(SETTINGS)
  const volumeMounts = [...mounts.volumeMounts, { name: 'work', mountPath }]
  return manifests(
    pod({ ...main, volumeMounts }, { volumes: [...podSpec.volumes, { name: 'work', emptyDir: {} }] }),
    FILES,
  )
}

testRule('missing-mounted-file', [
  ['a flag with its value', mounted(WRONG), 'warning at config'],
  ['a value after its flag', args('--config', '/data/config.yaml'), 'warning at data/config.yaml'],
  ['a file that exists', args('--config=/data/shop.yaml')],
  ['the directory of the mount', args('--config=/data/')],
  ['a path through ..data', args('--config=/data/..data/shop.yaml')],
  ['a pattern', args('--config=/data/*.json')],
  ['a directory that a program may do without', args('--consoles=/data/consoles')],
  ['a file that an entrypoint may write to /tmp', args('--config=/tmp/shop.yaml')],
  ['a path that the program writes', args('--output=/data/out.json')],
  [
    'a path from a variable',
    mounted({ ...env({ DIR: '/data' }), args: ['--config=$(DIR)/a.yaml'] }),
    'warning at config',
  ],
  ['a path from the working directory', mounted({ workingDir: '/data', args: ['./a.yaml'] }), 'warning at a.yaml'],
  ['a variable', mounted(env({ PASSWORD_FILE: '/data/password' })), 'warning at value'],
  [
    'an option in a variable',
    mounted(env({ JAVA_OPTS: '-Xmx1g -Dlog.config=file:/data/log4j.xml' })),
    'warning at value',
  ],
  [
    'a key that only this container loads',
    mounted(FROM_SETTINGS, SETTINGS, {}, [configMap({ RULES: '/data/rules.json' })]),
    'warning at RULES',
  ],
  [
    'a path that a Secret holds',
    mounted({ envFrom: [{ secretRef: { name: 'login' } }] }, SETTINGS, {}, [FILES, secret({ CONFIG: '/data/a.yaml' })]),
  ],
  ['a program that the mount hides', mounted({ command: ['/data/server'] }), 'warning at data/server'],
  ['a probe', mounted(execProbe('sh', '/data/live.sh')), 'warning at data/live.sh'],
  ['a script', script('migrate && exec shop --config /data/a.yaml'), 'warning at migrate'],
  ['a script that tests for the file', script('if [ -f /data/a.yaml ]; then shop /data/a.yaml; fi')],
  [
    'a key that items rename',
    mounted(
      { args: ['/data/shop.yaml'] },
      { configMap: { name: 'settings', items: [{ key: 'shop.yaml', path: 'main.yaml' }] } },
    ),
    'warning at data/shop.yaml',
  ],
  ['a projected volume', mounted(WRONG, PROJECTED), 'warning at config'],
  [
    'the token and the fields of a projected volume',
    mounted({ args: ['--token-file=/data/token', '--name-file=/data/name'] }, PROJECTED),
  ],
  ['a Secret of cert-manager', mounted({ args: ['--cert=/data/cert.pem'] }, TLS, {}, certificate()), 'warning at cert'],
  ['a key that cert-manager writes', mounted({ args: ['--cert=/data/tls.crt'] }, TLS, {}, certificate())],
  ['a Secret whose keys are unknown', mounted(WRONG, { secret: { secretName: 'tls', optional: true } })],
  [
    'a ConfigMap that a controller adds keys to',
    mounted(WRONG, SETTINGS, {}, [annotated({ 'example.com/inject-bundle': 'true' }, FILES)]),
  ],
  ['a writable volume', mounted(WRONG, { emptyDir: {} })],
  ['a writable volume below the mount', withSecondMount({ args: ['/data/work/a.yaml'] }, '/data/work')],
  [
    'a subPath that makes the directory a file',
    mounted({ args: ['/data/shop.yaml'] }, SETTINGS, { subPath: 'shop.yaml' }),
    'warning at data/shop.yaml',
  ],
  ['a file beside a subPath', mounted(WRONG, SETTINGS, { mountPath: '/data/shop.yaml', subPath: 'shop.yaml' })],
  [
    'the path of a file without a subPath',
    mounted({}, SETTINGS, { mountPath: '/etc/shop.yaml' }),
    'warning at mountPath',
  ],
  [
    'such a directory that is meant',
    mounted({ args: ['/etc/shop.yaml/shop.yaml'] }, SETTINGS, { mountPath: '/etc/shop.yaml' }),
  ],
  ['a file that is mounted elsewhere', args('--config=/etc/shop/shop.yaml'), 'warning at config'],
  ['a file that a script copies there', script('cp /data/* /etc/shop; shop --config=/etc/shop/shop.yaml')],
  ['a file of the image', args('--config=/etc/shop/defaults.yaml')],
  [
    'an init container',
    manifests(
      pod(
        {},
        {
          ...mounting(SETTINGS).podSpec,
          initContainers: [container({ name: 'init', ...mounting(SETTINGS).main, ...WRONG })],
        },
      ),
      FILES,
    ),
    'warning at config',
  ],
])

test('a custom resource whose Pod template has fields of any type is linted', async () => {
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
  const definition = object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'brokers.example.com', {
    spec: {
      group: 'example.com',
      scope: 'Namespaced',
      names: { kind: 'Broker', plural: 'brokers' },
      versions: [{ name: 'v1', served: true, storage: true, schema }],
    },
  })
  const { main, podSpec } = mounting(SETTINGS)
  const containers = [container({ ...main, ...WRONG }), container({ name: 'second', volumeMounts: null })]
  const { files, args } = manifests(
    definition,
    customResource('queue', { template: { spec: { ...podSpec, containers } } }),
    FILES,
  )
  expect(findingsText(await checkFiles(files, ...args), 'missing-mounted-file')).toContain('names /data/config.yaml')
})
