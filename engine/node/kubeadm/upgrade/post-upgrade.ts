/**
 * The final upgrade phases: writing the kubelet configuration, which applies at the next kubelet restart, and upgrading
 * the addons.
 */
import { klogLine } from '../../../std/klog.ts'
import { EPOCH } from '../../../std/time.ts'
import { KUBELET_CONFIG } from '../../host/files.ts'
import { coredns, kubeProxy } from '../add-ons.ts'
import { valueAt } from '../config/cluster-configuration.ts'
import { clusterOptionsOf, configMapText, isControlPlane } from '../configuration.ts'
import { criEndpointOf } from '../cri-socket.ts'
import { API_SERVER_URL } from '../init-options.ts'
import {
  applyObjects,
  type KubeadmContext,
  machineName,
  type Step,
  type StepResult,
  textAt,
  writeFiles,
} from '../workflow.ts'
import { tempDirectory } from './static-pods.ts'
import { KUBE_SYSTEM_PATH, versionsOf } from './versions.ts'

export const configureKubelet: Step = (ctx) => {
  const directory = tempDirectory(ctx, 'kubeadm-kubelet-config')
  const warning = `Using temporary directory ${directory} for kubelet config. To override it set the environment variable KUBEADM_UPGRADE_DRYRUN_DIR`
  const text = configMapText(ctx, `${KUBE_SYSTEM_PATH}/configmaps/kubelet-config`, 'kubelet')
  const own = text.replace('containerRuntimeEndpoint: ""', `containerRuntimeEndpoint: ${criEndpointOf(ctx)}`)
  writeFiles(ctx, { [`${directory}/config.yaml`]: textAt(ctx, KUBELET_CONFIG) ?? '', [KUBELET_CONFIG]: own })
  return {
    err: klogLine('W', EPOCH + ctx.now, 'postupgrade.go:105', warning, 640),
    keeps: { directory },
  }
}

export const reportKubeletConfig: Step = ({ notes }) => ({
  out: [
    `[upgrade] Backing up kubelet config file to ${notes.directory}/config.yaml`,
    '[patches] Applied patch of type "application/strategic-merge-patch+json" to target "kubeletconfiguration"',
    `[kubelet-start] Writing kubelet configuration to file "${KUBELET_CONFIG}"`,
    '[upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!',
    '',
  ].join('\n'),
})

const ADD_ONS = ['coredns', 'kube-proxy'] as const

/** Addons are upgraded only after all control plane nodes are. */
export const upgradeAddOns: Step = (ctx): StepResult => {
  if (!isControlPlane(ctx))
    return {
      out: ADD_ONS.map((name) => `[upgrade/addon] Skipping the addon/${name} phase. Not a control plane node.\n`).join(
        '',
      ),
    }
  const servers = versionsOf(ctx, 'kube-apiserver')
  const own = servers.find(({ node }) => node === machineName(ctx))?.version
  const others = servers.filter(({ version }) => version !== own).map(({ node }) => node)
  const skipped = `[upgrade/addon] Skipping upgrade of addons because control plane instances [${others.join(' ')}] have not been upgraded\n`
  return others.length > 0 ? { out: ADD_ONS.map(() => skipped).join('') } : replaceAddOns(ctx)
}

function replaceAddOns(ctx: KubeadmContext): StepResult {
  const options = clusterOptionsOf(ctx)
  const proxySettings = configMapText(ctx, `${KUBE_SYSTEM_PATH}/configmaps/kube-proxy`, 'config.conf')
  const problem = applyObjects(ctx, [
    ...(valueAt(options.fields, 'dns.disabled') ? [] : coredns(options)),
    ...(valueAt(options.fields, 'proxy.disabled') ? [] : kubeProxy(options, API_SERVER_URL, proxySettings)),
  ])
  return problem
    ? { fails: `error execution phase addon/coredns: ${problem}` }
    : { out: '[addons] Applied essential addon: CoreDNS\n[addons] Applied essential addon: kube-proxy\n' }
}
