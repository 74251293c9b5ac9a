/**
 * The additional phases of `kubeadm join --control-plane`: download the shared certificates, write the static Pod
 * manifests, and join etcd.
 *
 * Upstream: cmd/kubeadm/app/cmd/phases/join
 */
import type { Answer, Ask } from '../host/api-client.ts'
import { PKI, type Wish, wishesFor } from './certificates.ts'
import { wishesIn } from './configuration.ts'
import {
  MANIFESTS_WRITTEN,
  makeCertificate,
  markControlPlane,
  placeOf,
  waitingForControlPlane,
  writeKubeconfig,
} from './control-plane-machine.ts'
import { announced, checkEtcd, joiningFailed, promote } from './etcd-member.ts'
import { manifestsFor, type Place } from './manifests.ts'
import type { ClusterWishes } from './objects.ts'
import { checking, FURTHER_MACHINE } from './preflight.ts'
import { pullingImages } from './pull.ts'
import { DOWNLOADING, downloaded, SECRET } from './upload-certs.ts'
import { serverIn } from './wishes.ts'
import { type Desk, ownVersion, type Step, saying, textAt, write } from './workflow.ts'

export const isLeading = ({ flags }: Desk): boolean => flags.on('control-plane')

const wishesOf = ({ notes }: Desk): ClusterWishes => wishesIn(notes.configuration ?? '')

const notReady = (why: string): string => `error execution phase preflight: 
One or more conditions for hosting a new control plane instance is not satisfied.

${why}

Please ensure that:
* The cluster has a stable controlPlaneEndpoint address.
* The certificates that must be shared among control plane instances are provided.

`

const UNSTABLE =
  "unable to add a new control plane instance to a cluster that doesn't have a stable controlPlaneEndpoint address"

/** The shared files that can be copied manually, with the names used in error messages. */
const BROUGHT: Readonly<Record<string, readonly [kind: string, whose: string]>> = {
  'ca.crt': ['certificate', 'CA'],
  'sa.key': ['key', 'service account'],
  'front-proxy-ca.crt': ['certificate', 'front-proxy CA'],
  'etcd/ca.crt': ['certificate', 'etcd CA'],
}

function lacking(desk: Desk): string | undefined {
  const lost = Object.entries(BROUGHT).flatMap(([name, [kind, whose]]) => {
    const path = `${PKI}/${name}`
    if (textAt(desk, path) !== undefined) return []
    const file = `${kind === 'key' ? 'private key' : kind} file ${path}`
    return [`failure loading ${kind} for ${whose}: couldn't load the ${file}: open ${path}: no such file or directory`]
  })
  return lost.length > 1 ? `[${lost.join(', ')}]` : lost[0]
}

const mayLead: Step = (desk) => {
  const why = wishesOf(desk).endpoint ? (desk.flags.text('certificate-key') ? undefined : lacking(desk)) : UNSTABLE
  return why === undefined ? {} : { fails: notReady(why) }
}

const bring =
  (askOf: (desk: Desk, ask: Ask) => Answer): Step =>
  (desk) => {
    const key = desk.flags.text('certificate-key')
    if (!key) return {}
    const texts = downloaded(askOf(desk, ['GET', SECRET]), key)
    if (typeof texts === 'string')
      return {
        out: DOWNLOADING,
        fails: `error execution phase control-plane-prepare/download-certs: error downloading certs: ${texts}`,
      }
    write(desk, texts)
    return { out: `${DOWNLOADING}[download-certs] Saving the certificates to the folder: "${PKI}"\n` }
  }

const ownCertificates = (place: Place): readonly Wish[] => wishesFor(place).filter(({ issuer }) => issuer !== undefined)

/** Generates a certificate unless one was provided. */
const certificate =
  (at: number): Step =>
  (desk) => {
    const wish = ownCertificates(placeOf(desk))[at]!
    return textAt(desk, `${PKI}/${wish.path}.crt`) === undefined
      ? makeCertificate(desk, wish)
      : { out: `[certs] Using the existing "${wish.path}" certificate and key\n` }
  }

const ETCD = '/etc/kubernetes/manifests/etcd.yaml'

function manifestsOf(desk: Desk, before: readonly Place[]) {
  const { podSubnet } = wishesOf(desk)
  const { [ETCD]: etcd = '', ...others } = manifestsFor(placeOf(desk), before, podSubnet, ownVersion(desk))
  return { etcd, others }
}

const manifests: Step = (desk) => {
  write(desk, manifestsOf(desk, []).others)
  return { out: MANIFESTS_WRITTEN }
}

const joinEtcd: Step = (desk) => {
  const before = announced(desk)
  if (typeof before === 'string') return { fails: joiningFailed(before) }
  write(desk, { [ETCD]: manifestsOf(desk, before).etcd })
  return {
    out: '[etcd] Announced new etcd member joining to the existing etcd cluster\n[etcd] Creating static Pod manifest for "etcd"\n',
  }
}

const kubeconfig =
  (name: string): Step =>
  (desk) =>
    writeKubeconfig(desk, name, serverIn(wishesOf(desk)))

/** Skips the steps on worker nodes. */
const leading = (steps: readonly Step[]): readonly Step[] =>
  steps.map((step) => (desk) => (isLeading(desk) ? step(desk) : {}))

/** `call` sends requests with the bootstrap token. */
export const preparing = (askOf: (desk: Desk, ask: Ask) => Answer): readonly Step[] =>
  leading([
    mayLead,
    saying('[preflight] Running pre-flight checks before initializing the new control plane instance'),
    checking(FURTHER_MACHINE),
    ...pullingImages('preflight', ownVersion),
    bring(askOf),
    saying(`[certs] Using certificateDir folder "${PKI}"`),
    ...ownCertificates({ name: '', address: '' }).map((_wish, at) => certificate(at)),
    saying(
      `[certs] Valid certificates and keys now exist in "${PKI}"`,
      '[certs] Using the existing "sa" key',
      '[kubeconfig] Generating kubeconfig files',
      '[kubeconfig] Using kubeconfig folder "/etc/kubernetes"',
    ),
    ...['admin', 'controller-manager', 'scheduler'].map(kubeconfig),
    manifests,
    checkEtcd,
  ])

export const JOINING_ETCD = leading([joinEtcd, promote])

export const TAKING_PART = leading([markControlPlane, ...waitingForControlPlane])

export const LEADS = `
This node has joined the cluster and a new control plane instance was created:

* Certificate signing request was sent to apiserver and approval was received.
* The Kubelet was informed of the new secure connection details.
* Control plane label and taint were applied to the new node.
* The Kubernetes control plane instances scaled up.
* A new etcd member was added to the local/stacked etcd cluster.

To start administering your cluster from this node, you need to run the following as a regular user:

	mkdir -p $HOME/.kube
	sudo cp -i /etc/kubernetes/admin.conf $HOME/.kube/config
	sudo chown $(id -u):$(id -g) $HOME/.kube/config

Run 'kubectl get nodes' to see this node join the cluster.

`
