/** Which exec probes wait for a stand-in that starts slowly. */
import { expect, test } from 'vitest'
import { cluster as newCluster } from '../../engine/index.ts'
import { pod } from './fixtures.ts'

const IMAGE = 'registry.example/web:1'

function isReadyWhileStarting(command) {
  const cluster = newCluster({ nodes: 1, images: [{ match: 'registry.example/web', startup: '60s' }] })
  cluster.apply(pod('p', { container: { image: IMAGE, readinessProbe: { exec: { command } } } }))
  cluster.advance('30s')
  const [{ state, ready }] = cluster.get('pod', 'p').status.containerStatuses
  expect(state).toHaveProperty('running')
  return ready
}

test.each([[['true']], [['/bin/true']], [['echo', 'ok']], [['sh', '-c', 'date; exit 0']]])(
  '%j passes, because it asks nothing of the application',
  (command) => expect(isReadyWhileStarting(command)).toBe(true),
)

test.each([
  [['healthcheck']],
  [['cat', '/tmp/ready']],
  [['sh', '-c', 'echo probing; healthcheck']],
  [['sh', '-c', 'echo ping | nc localhost 80']],
  [['sh', '-c', 'echo "$(healthcheck)"']],
  [['bash', '-c', 'echo > /dev/tcp/localhost/80']],
])('%j fails until the application has started', (command) => expect(isReadyWhileStarting(command)).toBe(false))
