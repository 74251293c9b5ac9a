/** A control plane hosted on the nodes of its cluster: etcd with Raft, several API servers and leader election. Also node pools, and the less common faults. */

import { validateImagePolicy } from '../apiserver/admission/image-policy.ts'
import * as adoptedNodes from '../cluster/adopted-nodes.ts'
import * as scheduler from '../cluster/control-plane/configured-scheduler.ts'
import * as controlPlane from '../cluster/control-plane/control-plane.ts'
import { reviewImages } from '../cluster/control-plane/image-review.ts'
import * as queries from '../cluster/control-plane/index.ts'
import * as staleApiServer from '../cluster/control-plane/stale-api-server.ts'
import * as lazyFaults from '../cluster/faults/lazy-faults.ts'
import { onLeaseRenewalsDue } from '../cluster/lease-renewals.ts'
import { onNodePoolFact } from '../cluster/node-pools/node-pools.ts'
import * as presets from '../cluster/presets/kubeadm-presets.ts'
import { loadAdmissionConfig } from '../images/admission-config.ts'
import * as knownFlags from '../node/programs/known-flags.ts'
import { registerLazyPart } from '../std/part.ts'
import './network.ts'

registerLazyPart('control-plane', () => [
  adoptedNodes,
  controlPlane,
  queries,
  scheduler,
  presets,
  knownFlags,
  staleApiServer,
  lazyFaults,
  { loadAdmissionConfig, onNodePoolFact, onLeaseRenewalsDue, reviewImages, validateImagePolicy },
])
