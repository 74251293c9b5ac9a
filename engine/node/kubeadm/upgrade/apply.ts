/**
 * `kubeadm upgrade apply`, which upgrades the first control plane node and the cluster configuration, and `kubeadm
 * upgrade node`, which upgrades each remaining node.
 *
 * Upstream: cmd/kubeadm/app/cmd/upgrade/{apply,node}.go, cmd/kubeadm/app/cmd/phases/upgrade
 * Left out: the confirmation prompt; --yes is required instead.
 */
import { isControlPlane, needsAdmin, reading, wishesIn } from '../configuration.ts'
import { RULES } from '../init.ts'
import { configMap, JOINING_RULES } from '../objects.ts'
import { checking, UPGRADED_MACHINE } from '../preflight.ts'
import { pullingImages } from '../pull.ts'
import { creating, type Desk, ownVersion, type Step, saying } from '../workflow.ts'
import { healthy } from './health.ts'
import { judgeVersions } from './policy.ts'
import { kubeletsOf, serverVersionOf } from './running.ts'
import { REPLACING } from './static-pods.ts'
import { configureKubelet, kubeletConfigured, upgradeAddOns } from './this-node.ts'

const VERSION = /^v?\d+\.\d+\.\d+$/

const needsVersion: Step = ({ words }) =>
  words.length === 1 ? {} : { fails: 'missing one or more required arguments. Required arguments: [version]' }

const choose: Step = (desk) => {
  const [word = ''] = desk.words
  if (!VERSION.test(word))
    return {
      fails: `error execution phase preflight: version "${word}" doesn't match patterns for neither semantic version nor labels (stable, latest, ...)`,
    }
  const wanted = `v${word.replace('v', '')}`
  const [cluster, kubeadm] = [serverVersionOf(desk), ownVersion(desk)]
  const chosen = [
    `[upgrade/preflight] You have chosen to upgrade the cluster version to "${wanted}"`,
    `[upgrade/versions] Cluster version: ${cluster}`,
    `[upgrade/versions] kubeadm version: ${kubeadm}`,
    '',
  ].join('\n')
  const versions = { wanted, cluster, kubeadm, kubelets: kubeletsOf(desk) }
  const { out = '', fails } = judgeVersions(versions, desk.flags.on('force'))
  return { out: chosen + out, keeps: { target: wanted }, ...(fails && { fails }) }
}

const confirmed: Step = ({ flags, words }) =>
  flags.on('yes') || flags.on('force')
    ? {}
    : { fails: `kubefold does not prompt for confirmation; run kubeadm upgrade apply ${words[0]} --yes` }

const targetOf = ({ notes }: Desk): string => notes.target ?? ''

const replacing: Step = (desk) => ({
  out: `[upgrade/control-plane] Upgrading your static Pod-hosted control plane to version "${targetOf(desk)}" (timeout: 5m0s)...\n`,
})

/** Updates only kubernetesVersion, preserving other edits to the ClusterConfiguration. */
const newConfiguration = ({ notes }: Desk) => {
  const text = (notes.configuration ?? '').replace(/^kubernetesVersion: .*$/m, `kubernetesVersion: ${notes.target}`)
  return [configMap('kube-system', 'kubeadm-config', { ClusterConfiguration: text })]
}

const done: Step = (desk) => ({
  out: `\n[upgrade] SUCCESS! A control plane node of your cluster was upgraded to "${targetOf(desk)}".\n\n[upgrade] Now please proceed with upgrading the rest of the nodes by following the right order.\n`,
})

const kubeconfigs = saying('[upgrade/kubeconfig] The kubeconfig files for this node were successfully upgraded!')

export const APPLY_STEPS: readonly Step[] = [
  needsVersion,
  needsAdmin,
  reading('upgrade'),
  saying('[upgrade/preflight] Running preflight checks'),
  checking(UPGRADED_MACHINE),
  ...healthy('error execution phase preflight: '),
  choose,
  confirmed,
  ...pullingImages('upgrade/preflight', targetOf),
  replacing,
  ...REPLACING,
  creating(
    'upload-config/kubeadm',
    newConfiguration,
    '[upload-config] Storing the configuration used in ConfigMap "kubeadm-config" in the "kube-system" Namespace',
    '[kubelet] Creating a ConfigMap "kubelet-config" in namespace kube-system with the configuration for the kubelets in the cluster',
  ),
  kubeconfigs,
  configureKubelet,
  kubeletConfigured,
  creating(
    'bootstrap-token',
    () => JOINING_RULES,
    '[upgrade/bootstrap-token] Configuring bootstrap token and cluster-info RBAC rules',
    ...RULES,
  ),
  upgradeAddOns,
  done,
]

/** The target is the version in the ClusterConfiguration. */
const follow: Step = ({ notes }) => ({ keeps: { target: wishesIn(notes.configuration ?? '').version ?? '' } })

const onControlPlane = (steps: readonly Step[], instead: string): readonly Step[] => [
  ...steps.map(
    (step): Step =>
      (desk) =>
        isControlPlane(desk) ? step(desk) : {},
  ),
  (desk) => (isControlPlane(desk) ? {} : { out: `${instead} Not a control plane node.\n` }),
]

const following: Step = (desk) => ({
  out: `[upgrade/control-plane] Upgrading your Static Pod-hosted control plane instance to version "${targetOf(desk)}"...\n`,
})

export const NODE_STEPS: readonly Step[] = [
  reading('upgrade'),
  follow,
  saying('[upgrade/preflight] Running pre-flight checks'),
  checking(UPGRADED_MACHINE),
  ...onControlPlane(pullingImages('upgrade/preflight', targetOf), '[upgrade/preflight] Skipping prepull.'),
  ...onControlPlane([following, ...REPLACING], '[upgrade/control-plane] Skipping phase.'),
  ...onControlPlane([kubeconfigs], '[upgrade/kubeconfig] Skipping phase.'),
  configureKubelet,
  kubeletConfigured,
  upgradeAddOns,
]
