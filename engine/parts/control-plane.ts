/** A control plane that runs on machines of its cluster: etcd with raft, several API servers, Leases that move. */
import * as controlPlane from '../cluster/control-plane/index.ts'
import { bringPart } from '../std/part.ts'
import './network.ts'

bringPart('control-plane', controlPlane)
