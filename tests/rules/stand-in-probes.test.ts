/** Which exec probes wait for a stand-in that starts slowly. */
import { expect, test } from 'vitest'
import { cluster as newCluster } from '../../engine/index.ts'
import { pod } from './fixtures.ts'

const IMAGE = 'registry.example/web:1'

function statusAfter30s(command, { rule = { startup: '60s' }, ...settings } = {}) {
  const cluster = newCluster({ nodes: 1, images: [{ match: 'registry.example/web', ...rule }] })
  cluster.apply(pod('p', { container: { image: IMAGE, readinessProbe: { exec: { command }, ...settings } } }))
  cluster.advance('30s')
  const [{ state, ready }] = cluster.get('pod', 'p').status.containerStatuses
  expect(state).toHaveProperty('running')
  return ready ? 'ready' : 'not ready'
}

test.each([
  [['true'], 'ready'],
  [['sh', '-c', 'curl -f localhost || true'], 'ready'],
  [['healthcheck'], 'not ready'],
  [['sh', '-c', 'curl -f localhost || exit 1'], 'not ready'],
])('with %j, a Pod whose application is still starting is %s', (command, status) =>
  expect(statusAfter30s(command)).toBe(status),
)

test.each([
  ['healthcheck || true', 'ready'],
  ['healthcheck || exit 1', 'not ready'],
])('with `%s` it is %s too if an image rule describes that command', (script, status) => {
  const rule = { startup: '60s', commands: [{ match: 'healthcheck *', exitCode: 0 }] }
  expect(statusAfter30s(['sh', '-c', script], { rule })).toBe(status)
})

test.each([
  ['10', { timeoutSeconds: 50 }, 'ready'],
  ['40', { timeoutSeconds: 50 }, 'not ready'],
  ['5', { timeoutSeconds: 1, rule: {} }, 'not ready'],
  ['0.5', { timeoutSeconds: 1, rule: {} }, 'ready'],
])('a probe that sleeps for %s s, with %j, leaves it %s', (seconds, settings, status) =>
  expect(statusAfter30s(['sleep', seconds], settings)).toBe(status),
)
