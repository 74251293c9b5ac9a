/** Routing, kube-proxy rules and CoreDNS. Loaded at the first connection between programs. */
import * as network from '../cluster/traffic.ts'
import { registerPart } from '../std/part.ts'

registerPart('network', network)
