/** Which Pods the rolling update of a Parallel StatefulSet replaces. The new Pods never become ready, so the update stops after its first step. */
import { describe, expect, test } from 'vitest'
import { cluster as newCluster } from '../../engine/index.ts'
import { output, script, workload } from './fixtures.ts'

const CONTAINER = {
  ...script('test -z "$IS_NEW" && touch /tmp/ready; sleep 3600'),
  readinessProbe: { exec: { command: ['cat', '/tmp/ready'] }, periodSeconds: 1 },
}

/** The names of the replaced Pods among four. */
function replacedPods(version, updateStrategy, unready?) {
  const cluster = newCluster({ nodes: 1, version })
  const spec = { replicas: 4, serviceName: 'web', podManagementPolicy: 'Parallel', updateStrategy }
  cluster.apply(workload('StatefulSet', 'web', spec, { container: CONTAINER }))
  cluster.advance('30s')
  if (unready) output(cluster, `kubectl exec ${unready} -- rm /tmp/ready`)
  cluster.advance('10s')
  output(cluster, 'kubectl set env statefulset/web IS_NEW=yes')
  cluster.advance('60s')
  const { items } = JSON.parse(output(cluster, 'kubectl get pods -o json'))
  return items.filter(({ spec }) => spec.containers[0].env).map(({ metadata }) => metadata.name)
}

describe.each(['v1.36.3', 'v1.37.3'])('in %s', (version) => {
  test.each([
    ['one Pod at a time, from the highest ordinal', {}, ['web-3']],
    ['no Pod below the partition', { rollingUpdate: { partition: 4 } }, []],
    ['no Pod with OnDelete', { type: 'OnDelete' }, []],
  ])('it replaces %s', (_, strategy, expected) => expect(replacedPods(version, strategy)).toEqual(expected))
})

test('v1.36 replaces a Pod although one with a lower ordinal is down', () =>
  expect(replacedPods('v1.36.3', {}, 'web-0')).toEqual(['web-3']))

test.each([
  ['only the Pod that is down, which uses up the limit', {}, ['web-0']],
  ['that Pod, and as many others as the limit leaves', { maxUnavailable: 3 }, ['web-0', 'web-2', 'web-3']],
  ['not that Pod if it is below the partition', { maxUnavailable: 2, partition: 1 }, ['web-3']],
])('v1.37 replaces %s', (_, rollingUpdate, expected) =>
  expect(replacedPods('v1.37.3', { rollingUpdate }, 'web-0')).toEqual(expected),
)
