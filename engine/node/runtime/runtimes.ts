/**
 * The container runtimes that a kubelet can use, as far as they differ for a user: names, versions and CRI sockets.
 *
 * Upstream: containerd, Mirantis/cri-dockerd, cri-o/cri-o
 * Left out: Docker's and CRI-O's own wording of pull and start errors; containerd's is used for all three.
 */
import { KUBERNETES_SERIES } from '../../std/kubernetes-version.ts'

/** The name that a runtime reports. It is also the scheme of its container IDs. */
export type RuntimeName = 'containerd' | 'docker' | 'cri-o'

export interface Runtime {
  readonly version: string
  /** The CRI endpoint, as kubeadm writes it. */
  readonly endpoint: string
  /** The prefix of a container's systemd scope. */
  readonly scope: string
}

export const RUNTIMES: Readonly<Record<RuntimeName, Runtime>> = {
  containerd: { version: '2.4.2', endpoint: 'unix:///var/run/containerd/containerd.sock', scope: 'cri-containerd' },
  docker: { version: '28.2.2', endpoint: 'unix:///var/run/cri-dockerd.sock', scope: 'docker' },
  'cri-o': { version: `${KUBERNETES_SERIES}.0`, endpoint: 'unix:///var/run/crio/crio.sock', scope: 'crio' },
}

/** The runtime of a machine or a container. */
export const runtimeOf = ({ runtime }: { readonly runtime?: RuntimeName }): RuntimeName => runtime ?? 'containerd'

/** The version in a runtime's answer to the CRI's Version request. */
export const reportedVersion = (name: RuntimeName): string =>
  (name === 'containerd' ? 'v' : '') + RUNTIMES[name].version

/** gRPC's error for a runtime that does not listen at its endpoint. */
export const unavailableError = (endpoint: string): string =>
  `rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix ${endpoint.replace('unix://', '')}: connect: no such file or directory"`
