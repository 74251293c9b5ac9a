/**
 * Access to a node and its diagnosis: shells, system services, the container runtime, tools such as ip and ps, and the HTTP
 * endpoints of components. Loaded at the first login, or when a container runs such a tool.
 */

import * as componentEndpoints from '../cluster/component-endpoints/index.ts'
import * as host from '../node/host/host.ts'
import * as editedNodeStatus from '../node/kubelet/status/edited-node-status.ts'
import * as tools from '../node/programs/tools/index.ts'
import { registerLazyPart } from '../std/part.ts'

registerLazyPart('host', () => [host, tools, componentEndpoints, editedNodeStatus])
