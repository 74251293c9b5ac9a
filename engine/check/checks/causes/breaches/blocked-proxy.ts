/**
 * Names the NetworkPolicy that drops the connections of an Ingress or Gateway controller which is not in the user's files. For example, a
 * policy lets only the Pods of its own namespace reach `web`, so every request through the Ingress of `web` fails.
 *
 * `engine/diagnosis/` cannot find this cause, because it follows a request only through controllers that run as Pods. The cause proposes no
 * change to the manifests, because the controller's namespace is not known.
 */
import type { World } from '../../../../cluster/world.ts'
import { blockedBackendOf } from '../../../../conditions/connections/isolated-backends.ts'
import type { TrafficSource } from '../../../../traffic/settings.ts'
import { fieldOf } from '../words/causes.ts'
import { type DetectedCause, detected } from '../words/detected-cause.ts'
import { objectsTitled } from '../words/requests.ts'

export function blockedProxyCause(world: World, sources: readonly TrafficSource[]): DetectedCause | undefined {
  const backend = sources.map((source) => blockedBackendOf(world, source)).find(Boolean)
  if (!backend) return undefined
  const [stored] = objectsTitled(world, backend.policies)
  return detected(
    { type: 'policy-blocks-proxy', policy: backend.policies[0]!, proxy: backend.proxy, server: backend.workload },
    stored && fieldOf(stored, 'spec', 'ingress'),
  )
}
