/** The UID under which the kubelet records Events about its Node. */
import { expect, test } from 'vitest'
import { cluster as newCluster } from '../../engine/index.ts'
import { output } from './fixtures.ts'

const uidOfEvent = (cluster, reason) =>
  output(cluster, `kubectl get events --field-selector reason=${reason} -o jsonpath='{.items[0].involvedObject.uid}'`)

test('a registered kubelet uses the UID of its Node', () => {
  const cluster = newCluster({ nodes: 1 })
  expect(uidOfEvent(cluster, 'NodeReady')).toBe(cluster.get('node', 'node-1').metadata.uid)
})

test('a kubelet of v1.36 does not', () => {
  expect(uidOfEvent(newCluster({ nodes: 1, version: 'v1.36.3' }), 'NodeReady')).toBe('node-1')
})

test('kubectl describe lists the Events from before and after the registration', () => {
  const events = output(newCluster({ nodes: 1 }), 'kubectl describe node node-1').split('\nEvents:')[1]
  expect(events).toContain('Starting kubelet.')
  expect(events).toContain('status is now: NodeReady')
})
