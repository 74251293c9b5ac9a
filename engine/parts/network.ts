/** Packets and names: routes, kube-proxy's rules, CoreDNS. Needed when the first program speaks to another. */
import * as network from '../cluster/traffic.ts'
import { bringPart } from '../std/part.ts'

bringPart('network', network)
