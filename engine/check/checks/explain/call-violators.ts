/** Finds the objects that make `can` or `reaches` true under a ban: every binding that grants the access, and every client that gets through. */

import type { KubeObject } from '../../../api/object.ts'
import type { FieldPath } from '../../../api/pod-template.ts'
import type { Pod } from '../../../api/types.generated.ts'
import { allPods } from '../../../cluster/world.ts'
import {
  clientFilterOf,
  isUrl,
  parseDestination,
  testConnections,
} from '../../../conditions/connections/connections.ts'
import { openPathsIn } from '../../../conditions/connections/open-paths.ts'
import type { AccessQuery } from '../../../conditions/functions/access.ts'
import { grantedVariantsOf } from '../../../conditions/functions/banned-access.ts'
import { accessIn, selectionIn } from '../../../conditions/functions/library.ts'
import { isVisible, type Snapshot } from '../../../conditions/functions/objects.ts'
import { grantText, openPathText } from '../../../conditions/problems/ways-around-bans.ts'
import type { Selection } from '../../../conditions/selection.ts'
import { decisionsOf, type PolicyConnection } from '../../../diagnosis/requests/policies/denials.ts'
import type { Value } from '../../../lang/cel/values.ts'
import { explainSuccess } from './explain-traffic.ts'

/** An object that is to blame for a violation. */
export interface Violator {
  readonly object: KubeObject
  /** The field that decides, as far as it is known. */
  readonly path: FieldPath
  readonly message: string
  /** The condition has no value for this object, as when it lacks an optional field. */
  readonly isUnevaluated?: true
}

/** The last rule that lets the connection pass, which is on the side of the server if that has one. */
function allowingRuleOf(connection: PolicyConnection): Omit<Violator, 'message'> | undefined {
  const decision = decisionsOf(connection).at(-1)
  const [rule] = decision?.allowedBy ?? []
  return rule && { object: rule.policy, path: ['spec', decision!.direction.toLowerCase(), rule.index] }
}

function connectedClients(view: Snapshot, destination: string, selection: Selection): readonly Violator[] {
  const { world } = view
  const isClient = clientFilterOf(selection)
  const pods = isUrl(destination) ? [] : allPods(world).filter((pod) => isClient(pod) && isVisible(view, pod))
  const connected = pods.flatMap((pod) => {
    const isThisPod = Object.assign((other: Pod) => other === pod, { ...isClient })
    const success = explainSuccess(world, destination, testConnections(world, parseDestination(destination), isThisPod))
    return success ? { object: pod, path: [], message: success.message } : []
  })
  const untried = openPathsIn(view, destination, selection).paths.flatMap((open): readonly Violator[] => {
    const message = openPathText(destination, open)
    if (open.client.object) return [{ object: open.client.object, path: [], message }]
    const blamed = allowingRuleOf(open.connection) ?? (open.server && { object: open.server, path: [] })
    return blamed && connected.length === 0 ? [{ ...blamed, message }] : []
  })
  return [...connected, ...untried]
}

export function violatorsOfTrueCall(name: string, values: readonly Value[], snapshot: Snapshot): readonly Violator[] {
  const { world } = snapshot
  if (name === 'reaches') return connectedClients(snapshot, values[1] as string, selectionIn(values[0]!)!)
  if (name !== 'can') return []
  return grantedVariantsOf(world, accessIn(values) as AccessQuery).map((grant) => ({
    object: grant.binding,
    path: ['roleRef'],
    message: grantText(world, grant),
  }))
}
