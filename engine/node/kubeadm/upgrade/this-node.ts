/**
 * The final upgrade phases: writing the kubelet configuration, which applies at the next kubelet restart, and upgrading
 * the addons.
 */
import { klogLine } from '../../../std/klog.ts'
import { EPOCH } from '../../../std/time.ts'
import { KUBELET_CONFIG } from '../../host/files.ts'
import { RUNTIME_ENDPOINT } from '../../host/kubelet-configuration.ts'
import { coredns, kubeProxy } from '../add-ons.ts'
import { configMapText, isControlPlane, wishesIn } from '../configuration.ts'
import { serverIn } from '../wishes.ts'
import { apply, type Desk, machineName, ownVersion, type Step, type Told, textAt, write } from '../workflow.ts'
import { SYSTEM, versionsOf } from './running.ts'
import { temporary } from './static-pods.ts'

export const configureKubelet: Step = (desk) => {
  const directory = temporary(desk, 'kubeadm-kubelet-config')
  const warning = `Using temporary directory ${directory} for kubelet config. To override it set the environment variable KUBEADM_UPGRADE_DRYRUN_DIR`
  const text = configMapText(desk, `${SYSTEM}/configmaps/kubelet-config`, 'kubelet')
  const own = text.replace('containerRuntimeEndpoint: ""', `containerRuntimeEndpoint: ${RUNTIME_ENDPOINT}`)
  write(desk, { [`${directory}/config.yaml`]: textAt(desk, KUBELET_CONFIG) ?? '', [KUBELET_CONFIG]: own })
  return {
    err: klogLine('W', EPOCH + desk.now, 'postupgrade.go:105', warning, 640),
    keeps: { directory },
  }
}

export const kubeletConfigured: Step = ({ notes }) => ({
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
export const upgradeAddOns: Step = (desk): Told => {
  if (!isControlPlane(desk))
    return {
      out: ADD_ONS.map((name) => `[upgrade/addon] Skipping the addon/${name} phase. Not a control plane node.\n`).join(
        '',
      ),
    }
  const servers = versionsOf(desk, 'kube-apiserver')
  const own = servers.find(({ node }) => node === machineName(desk))?.version
  const others = servers.filter(({ version }) => version !== own).map(({ node }) => node)
  const skipped = `[upgrade/addon] Skipping upgrade of addons because control plane instances [${others.join(' ')}] have not been upgraded\n`
  return others.length > 0 ? { out: ADD_ONS.map(() => skipped).join('') } : replaceAddOns(desk)
}

function replaceAddOns(desk: Desk): Told {
  const wishes = wishesIn(desk.notes.configuration ?? '')
  const version = desk.notes.target ?? ownVersion(desk)
  const problem = apply(desk, [...coredns(version), ...kubeProxy(version, serverIn(wishes), wishes.podSubnet)])
  return problem
    ? { fails: `error execution phase addon/coredns: ${problem}` }
    : { out: '[addons] Applied essential addon: CoreDNS\n[addons] Applied essential addon: kube-proxy\n' }
}
