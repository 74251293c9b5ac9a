/** The lint for a mount path that the container runtime refuses. */
import { manifests, testRule } from '../../../../tests/helpers/rule-cases.ts'
import { configMap, deployment, mounting } from '../fixtures.ts'

function configAt(mountPath, fields = {}, spec = {}) {
  const { main, podSpec } = mounting({ configMap: { name: 'settings' } }, { mountPath })
  return manifests(
    deployment({ main: { ...main, ...fields }, podSpec: { ...podSpec, ...spec } }),
    configMap({ a: 'b' }),
  )
}

testRule('unmountable-volume', [
  ['a directory of its own', configAt('/etc/app')],
  ['the root directory', configAt('/'), 'warning at mountPath'],
  ['a parent of the token, in which the kubelet creates the mount point', configAt('/var/run/secrets')],
  ['a parent of the token if /var/run is a link', configAt('/run/secrets'), 'warning at mountPath'],
  ['the same in BusyBox, which has no such link', configAt('/run/secrets', { image: 'busybox:1.37' })],
  ['a Pod without a token', configAt('/run/secrets', {}, { automountServiceAccountToken: false })],
])
