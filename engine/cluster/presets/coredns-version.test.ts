/** A preset runs the CoreDNS that the kubeadm of its version installs, unless stored sessions depend on another. */
import { expect, test } from 'vitest'
import { getObject } from '../../etcd/store.ts'
import { componentVersionsOf } from '../../images/registry/releases.ts'
import '../../parts/index.ts'
import { KUBERNETES_VERSION } from '../../std/kubernetes-version.ts'
import { storeOf, type World } from '../world.ts'
import { newCluster } from './cluster.ts'
import { stackedCluster } from './kubeadm.ts'

function corednsTagIn(world: World): string {
  const deployment = getObject(storeOf(world), 'deployments.apps', 'kube-system/coredns')
  return deployment.spec.template.spec.containers[0].image.split(':')[1]
}

test('a new cluster has the CoreDNS of the simulated version', () =>
  expect(corednsTagIn(newCluster())).toBe(componentVersionsOf(KUBERNETES_VERSION).coredns))

test('a cluster that is waiting for its upgrade has that of the installed release', () =>
  expect(corednsTagIn(stackedCluster({ controlPlanes: 1, workers: 1, version: 'v1.36.3' }))).toBe('v1.14.2'))

test.each(['v1.36.3', 'v1.34.10'])('a world of v1.36 keeps its CoreDNS if %s is installed', (installedVersion) =>
  expect(corednsTagIn(newCluster({ kubernetesVersion: 'v1.36.3', installedVersion }))).toBe('v1.13.1'),
)
