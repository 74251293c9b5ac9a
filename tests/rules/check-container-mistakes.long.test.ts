/** What `kubefold check` reports for loopback listeners, hidden volumes, low memory limits and Windows line endings. */

import { expect, test } from 'vitest'
import { isUnconfirmed } from '../../engine/check/model/findings/grade.ts'
import { allFindings } from '../../engine/check/report/results/findings.ts'
import { configMap, container, deployment, type Fields, service } from '../../engine/check/rules/fixtures.ts'
import { checkFiles } from '../helpers/check-files.ts'

const RULES = /loopback-listener|data-not-on-volume|memory-limit-too-low|crlf-script|closed-target-port|lint-failed/

/** Each error and each finding of these rules, with the text of the line that it points at. */
async function findingsFor(objects: readonly Fields[], ...args: readonly string[]): Promise<readonly string[]> {
  const text = objects.map((object) => JSON.stringify(object, null, 1)).join('\n---\n')
  return allFindings(await checkFiles({ 'app.yaml': text }, 'app.yaml', ...args))
    .filter(({ rule, severity }) => severity === 'error' || RULES.test(rule))
    .map((finding) => {
      const { rule, severity, cause, place } = finding
      const line = text
        .split('\n')
        [place!.line! - 1]!.replaceAll(/[",{[]|#!.*/g, '')
        .trim()
      const name = severity === 'error' ? `error ${cause?.type}` : rule
      return `${isUnconfirmed(finding) ? 'unconfirmed ' : ''}${name} at ${line}`
    })
}

const ENV = ['POSTGRES_PASSWORD', 'MYSQL_ROOT_PASSWORD'].map((name) => ({ name, value: 'x' }))

const app = (main: object, podSpec: object = {}): Fields => deployment({ main: { env: ENV, ...main }, podSpec })

const withFile = (main: object, mountPath: string, data: object): readonly Fields[] => [
  configMap(data),
  app(
    { ...main, volumeMounts: [{ name: 'c', mountPath }] },
    { volumes: [{ name: 'c', configMap: { name: 'settings', defaultMode: 0o755 } }] },
  ),
]

const nginx = (listen: string, main: object = {}): readonly Fields[] =>
  withFile({ image: 'nginx:1.27', ...main }, '/etc/nginx/conf.d', { 'a.conf': `server { ${listen}; }` })

const withDisk = (
  image: string,
  mountPath: string,
  main: object = {},
  source: object = { hostPath: { path: '/mnt/a' } },
): Fields => app({ image, volumeMounts: [{ name: 'd', mountPath }], ...main }, { volumes: [{ name: 'd', ...source }] })

const withScript = (command: readonly string[], body = 'sleep 1d', main: object = {}): readonly Fields[] =>
  withFile({ command, ...main }, '/s', { 'a.sh': `#!/bin/sh\r\n${body}\r\n` })

const limit = (memory: string): object => ({ resources: { limits: { memory } } })
const pgdata = (value: string): object => ({ env: [...ENV, { name: 'PGDATA', value }] })
const REDIS = { image: 'redis:7.4', args: ['--port', '80', '--bind', '127.0.0.1'] }
const PROBE = { tcpSocket: { port: 80 } }
const GUNICORN = { args: ['gunicorn', '-b', '127.0.0.1:80'] }

test.each<[string, readonly Fields[], ...string[]]>([
  ['a loopback listener behind a Service', [app(REDIS), service()], 'loopback-listener at 127.0.0.1'],
  [
    'a refused readiness probe',
    [app({ ...REDIS, readinessProbe: PROBE })],
    'error probe-refused-by-bind-address at 127.0.0.1',
  ],
  [
    'a refused liveness probe',
    [app({ ...REDIS, livenessProbe: PROBE })],
    'error probe-refused-by-bind-address at 127.0.0.1',
  ],
  [
    'an address in a ConfigMap',
    nginx('listen localhost:80', { readinessProbe: PROBE }),
    'error probe-refused-by-bind-address at readinessProbe:',
    'loopback-listener at a.conf: server  listen localhost:80; }',
  ],
  ['an option of an unknown image', [app(GUNICORN), service()], 'unconfirmed loopback-listener at 127.0.0.1:80'],
  [
    'a variable of an unknown image',
    [app({ env: [{ name: 'HOST', value: '127.0.0.1' }], readinessProbe: PROBE })],
    'unconfirmed loopback-listener at value: 127.0.0.1',
  ],
  [
    'a disk above the VOLUME',
    [withDisk('postgres:16', '/var/lib/postgresql')],
    'data-not-on-volume at mountPath: /var/lib/postgresql',
  ],
  ['a disk above that of a stand-in', [withDisk('mongo:7', '/data')], 'data-not-on-volume at mountPath: /data'],
  [
    'the former directory in PostgreSQL 18',
    [withDisk('postgres:18', '/var/lib/postgresql/data')],
    'error container-crashes at image: postgres:18',
    'data-not-on-volume at mountPath: /var/lib/postgresql/data',
  ],
  ['millibytes', [app(limit('256m'))], 'error container-memory-limit-too-small at memory: 256m'],
  [
    'bytes in one of two containers',
    [app({}, { containers: [container(), container({ name: 'b', ...REDIS, ...limit('512') })] })],
    'error container-memory-limit-too-small at memory: 512',
  ],
  [
    'too little for MySQL',
    [app({ image: 'mysql:8.4', ...limit('128Mi') })],
    'error container-exceeds-memory-limit at memory: 128Mi',
  ],
  ['too little for MongoDB', [app({ image: 'mongo:8', ...limit('16Mi') })], 'memory-limit-too-low at memory: 16Mi'],
  [
    'a CRLF script in a modelled image',
    withScript(['/s/a.sh'], 'true', { image: 'busybox:1.37' }),
    'error app-interpreter-missing at a.sh:',
  ],
  ['a CRLF script in a command line', withScript(['sh', '-c', 'migrate && exec /s/a.sh']), 'crlf-script at a.sh:'],
  ['a CRLF script that a shell rejects', withScript(['bash', '/s/a.sh'], 'set -e'), 'crlf-script at a.sh:'],
])('reports %s', async (_, objects, ...expected) => {
  expect((await findingsFor(objects)).toSorted()).toEqual(expected.toSorted())
})

test.each<[readonly Fields[], string]>([
  [[app(limit('256m'))], 'memory-limit-too-low at memory: 256m'],
  [[app({ image: 'mysql:8.4', ...limit('16Mi') })], 'memory-limit-too-low at memory: 16Mi'],
  [[app(REDIS), service()], 'unconfirmed loopback-listener at 127.0.0.1'],
])('--static reports case %#', async (objects, expected) => {
  expect(await findingsFor(objects, '--static')).toEqual([expected])
})

test.each<[string, readonly Fields[]]>([
  ['a loopback listener that nothing connects to', [app(REDIS)]],
  ['a status port on loopback', [...nginx('listen 80; listen 127.0.0.1:81'), service()]],
  ['the same port at every address too', [...nginx('listen 80; listen 127.0.0.1:80'), service()]],
  ['an IPv6 socket, which the real cluster may reach', nginx('listen [::]:80', { readinessProbe: PROBE })],
  ['a proxy in the Pod', [app({}, { containers: [container(GUNICORN), container({ name: 'proxy' })] }), service()]],
  [
    'a probe of the loopback address of the node',
    [app({ ...REDIS, readinessProbe: { tcpSocket: { host: '127.0.0.1', port: 80 } } }, { hostNetwork: true })],
  ],
  [
    'the address of another server',
    [app({ args: ['--db-host=127.0.0.1'], env: [{ name: 'DB_HOST', value: '127.0.0.1' }] }), service()],
  ],
  [
    "a client's option in a script",
    [app({ command: ['sh', '-c', 'serve & mysql --host=127.0.0.1; wait'] }), service()],
  ],
  ['a comment', [...withFile({}, '/c', { 'a.conf': '# bind 127.0.0.1' }), service()]],
  ['a disk at the VOLUME', [withDisk('postgres:16', '/var/lib/postgresql/data/')]],
  ['a release that is newer than the model', [withDisk('postgres:17.12', '/var/lib/postgresql/data')]],
  ['an unknown version', [withDisk(`postgres@sha256:${'a'.repeat(64)}`, '/var/lib/postgresql/data')]],
  ['the new directory in PostgreSQL 18', [withDisk('postgres:18', '/var/lib/postgresql')]],
  [
    'PostgreSQL 18 with PGDATA',
    [withDisk('postgres:18', '/var/lib/postgresql/data', pgdata('/var/lib/postgresql/data/a'))],
  ],
  ['PGDATA beside the VOLUME', [withDisk('postgres:16', '/var/lib/postgresql', pgdata('/var/lib/postgresql/pgdata'))]],
  ['another dbpath', [withDisk('mongo:7', '/data', { args: ['--dbpath=/data'] })]],
  ['an emptyDir above the VOLUME', [withDisk('mongo:7', '/data', {}, { emptyDir: {} })]],
  [
    'a shell in the image of a database',
    [withDisk('mongo:7', '/data', { command: ['sleep', '1d'], ...limit('16Mi') })],
  ],
  ['a large limit in millibytes', [app(limit('1288490188800m'))]],
  ['a small limit for an unknown image', [app(limit('8Mi'))]],
  ['a tuned MySQL', [app({ image: 'mysql:8.4', args: ['--performance-schema=0'], ...limit('256Mi') })]],
  [
    'a CRLF script that is converted first',
    withScript(['sh', '-c', 'tr -d "\\r" < /s/a.sh > /tmp/a.sh; sh /tmp/a.sh'], 'set -e'),
  ],
  ['a CRLF script for another interpreter', withScript(['python', '/s/a.sh'])],
])('is quiet about %s', async (_, objects) => {
  expect(await findingsFor(objects)).toEqual([])
  expect(await findingsFor(objects, '--static')).toEqual([])
})
