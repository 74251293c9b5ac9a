/** Which exec probes wait for a stand-in that starts slowly. */
import { expect, test } from 'vitest'
import { cluster as newCluster } from '../../engine/index.ts'
import { pod } from './fixtures.ts'

const IMAGE = 'registry.example/web:1'

function isReadyWhileStarting(command, settings = {}) {
  const cluster = newCluster({ nodes: 1, images: [{ match: 'registry.example/web', startup: '60s' }] })
  cluster.apply(pod('p', { container: { image: IMAGE, readinessProbe: { exec: { command }, ...settings } } }))
  cluster.advance('30s')
  const [{ state, ready }] = cluster.get('pod', 'p').status.containerStatuses
  expect(state).toHaveProperty('running')
  return ready
}

const inShell = (script) => [['sh', '-c', script]]

test.each([
  [['true']],
  [['/bin/true']],
  [['echo', 'ok']],
  [['ls']],
  inShell('date; exit 0'),
  inShell('echo ok > /dev/null 2>&1'),
  inShell('echo "$(healthcheck)"'),
  inShell('curl -f localhost || true'),
  inShell('curl -s localhost | grep ok || exit 0'),
  inShell('healthcheck; exit 0'),
  inShell('healthcheck && echo up || echo down'),
  inShell('healthcheck && exit; true'),
  inShell('true || exit 1'),
  inShell('exit 0; healthcheck'),
  inShell('set -e; healthcheck || true'),
  inShell('set -u; healthcheck; true'),
])('%j passes, because its result does not depend on the application', (command) =>
  expect(isReadyWhileStarting(command)).toBe(true),
)

test.each([
  [['healthcheck']],
  [['cat', '/tmp/ready']],
  [['ls', '/tmp/ready']],
  [['bash', '-c', 'echo > /dev/tcp/localhost/80']],
  [['sh', '-ec', 'healthcheck; exit 0']],
  inShell('set -e; healthcheck; echo ok'),
  inShell('echo probing; healthcheck'),
  inShell('echo ping | nc localhost 80'),
  inShell('healthcheck && echo ok'),
  inShell('healthcheck && exit 0'),
  inShell('healthcheck || exit 1; exit 0'),
  inShell('healthcheck || exit; exit 0'),
  inShell('healthcheck; exit $?'),
  inShell('exec healthcheck; true'),
  inShell('if ! healthcheck; then exit 1; fi; true'),
])('%j fails until the application has started', (command) => expect(isReadyWhileStarting(command)).toBe(false))

test.each([
  ['10', true],
  ['40', false],
])('a probe that sleeps for %s s passes only after that', (seconds, isReady) =>
  expect(isReadyWhileStarting(['sleep', seconds], { timeoutSeconds: 50 })).toBe(isReady),
)
