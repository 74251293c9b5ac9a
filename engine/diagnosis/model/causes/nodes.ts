/** What is wrong with a node, its machine, or a component of the control plane. */

import type { KubeconfigFault } from '../../../node/host/client-config.ts'

interface OnNode {
  readonly node: string
}

/** A component, such as `kube-scheduler`, on a control plane node. */
interface OfComponent extends OnNode {
  readonly component: string
}

interface InManifest extends OfComponent {
  readonly path: string
}

export type NodeCause =
  | { readonly type: 'node-not-ready' }
  | { readonly type: 'node-starting' }
  | { readonly type: 'node-without-machine' }
  | { readonly type: 'machine-powered-off' }
  | (OnNode & { readonly type: 'node-service-stopped'; readonly service: string; readonly isEnabled: boolean })
  | (OnNode & { readonly type: 'node-service-failing'; readonly service: string; readonly error: string })
  | { readonly type: 'kubelet-crashed' }
  | { readonly type: 'cri-plugin-disabled' }
  | { readonly type: 'kubelet-wrong-server'; readonly error: string }
  | { readonly type: 'kubelet-awaits-certificate'; readonly request: string }
  | { readonly type: 'kubelet-cut-off'; readonly error: string; readonly isPartitioned: boolean }
  | { readonly type: 'cni-config-missing' }
  | { readonly type: 'no-network-add-on' }
  | { readonly type: 'node-under-pressure'; readonly condition: string }
  | { readonly type: 'node-pressure-ending'; readonly condition: string }
  | (OnNode & { readonly type: 'pod-fills-node'; readonly resource: 'memory' | 'disk'; readonly percent: number })
  | { readonly type: 'file-fills-disk'; readonly path: string; readonly percent: number }
  | (OnNode & { readonly type: 'ip-forwarding-off'; readonly file: string | undefined })
  | { readonly type: 'kube-proxy-not-running' }

export type ControlPlaneCause =
  | { readonly type: 'component-down'; readonly component: string; readonly node: string | undefined }
  | (OfComponent & { readonly type: 'component-starting' })
  | (OfComponent & { readonly type: 'component-awaits-restart'; readonly file: string; readonly seconds: number })
  | (InManifest & { readonly type: 'static-pod-manifest-missing'; readonly foundAt: string | undefined })
  | (InManifest & { readonly type: 'static-pod-manifest-invalid'; readonly problem: string })
  | (InManifest & { readonly type: 'component-unknown-flag'; readonly flag: string })
  | (InManifest & { readonly type: 'component-file-missing'; readonly flag: string; readonly file: string })
  | (InManifest & { readonly type: 'component-fails'; readonly error: string })
  | (InManifest & { readonly type: 'wrong-etcd-address'; readonly servers: string; readonly listening: string })
  | (OnNode &
      KubeconfigFault & { readonly type: 'kubeconfig-mistake'; readonly program: string; readonly file: string })
  | (OfComponent & { readonly type: 'component-kubeconfig-unusable'; readonly file: string })
  | (OnNode & { readonly type: 'control-plane-certificate-expired'; readonly file: string })
  | { readonly type: 'etcd-without-quorum'; readonly running: number; readonly members: number }
  | { readonly type: 'etcd-out-of-space' }
