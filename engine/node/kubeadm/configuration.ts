/** Reads the ClusterConfiguration from the kubeadm-config ConfigMap, and detects control plane nodes. */
import type { ConfigMap } from '../../api/types.generated.ts'
import { treeAt } from '../../std/tree.ts'
import { parseYaml } from '../../std/yaml.ts'
import type { Answer } from '../host/api-client.ts'
import { KUBECONFIG } from '../host/files.ts'
import type { ClusterWishes } from './objects.ts'
import { SYSTEM } from './upgrade/running.ts'
import { ADMIN, askAs, connectionFrom, type Desk, type Step, type Told } from './workflow.ts'

export const CONFIGURATION = `${SYSTEM}/configmaps/kubeadm-config`

/** Sends a GET with admin.conf on control plane nodes, and with kubelet.conf elsewhere. */
const ask = (desk: Desk, path: string): Answer =>
  askAs(desk, connectionFrom(desk, ADMIN) ?? connectionFrom(desk, KUBECONFIG) ?? { server: '' }, ['GET', path])

export const configMapText = (desk: Desk, path: string, field: string): string =>
  (ask(desk, path).body as Partial<ConfigMap>).data?.[field] ?? ''

export function wishesIn(text: string): ClusterWishes {
  const parsed = parseYaml(text)
  const at = (...path: readonly string[]) => (parsed.ok ? String(treeAt(parsed.value, ...path) ?? '') : '')
  const [endpoint, podSubnet] = [at('controlPlaneEndpoint'), at('networking', 'podSubnet')]
  return {
    version: at('kubernetesVersion'),
    ...(endpoint && { endpoint }),
    ...(podSubnet && { podSubnet }),
  }
}

/** `prefix` is the phase name in the output. */
export const reading =
  (prefix: string): Step =>
  (desk): Told => {
    const out = [
      `[${prefix}] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...`,
      `[${prefix}] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.`,
      '',
    ].join('\n')
    const { code, message } = ask(desk, CONFIGURATION)
    if (code !== 200) return { out, fails: `failed to get config map: ${message}` }
    return { out, keeps: { configuration: configMapText(desk, CONFIGURATION, 'ClusterConfiguration') } }
  }

/** Fails unless admin.conf is present. */
export const needsAdmin: Step = (desk) =>
  connectionFrom(desk, ADMIN)
    ? {}
    : {
        fails: `couldn't create a Kubernetes client from file "${ADMIN}": failed to load admin kubeconfig: open ${ADMIN}: no such file or directory`,
      }

export const isControlPlane = ({ files }: Desk): boolean =>
  files.stat('/etc/kubernetes/manifests/kube-apiserver.yaml') !== undefined
