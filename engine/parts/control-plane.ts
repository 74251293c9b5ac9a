/** A control plane hosted on the nodes of its cluster: etcd with Raft, several API servers and leader election. */
import * as controlPlane from '../cluster/control-plane/index.ts'
import * as presets from '../cluster/presets/kubeadm-presets.ts'
import { registerPart } from '../std/part.ts'
import './network.ts'

registerPart('control-plane', { ...controlPlane, ...presets })
