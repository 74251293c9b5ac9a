/** Says whether a cluster matches an allow list. A comparison is costly, so it is repeated only if its inputs have changed. */

import { storeOf } from '../../cluster/world.ts'
import { POLICIES } from '../../diagnosis/requests/policies/denials.ts'
import { collectionOf } from '../../etcd/store.ts'
import { boundedCache } from '../../std/cache.ts'
import { isSameList } from '../../std/lists.ts'
import { AUTHORIZATION_INPUTS } from '../functions/access.ts'
import { unknownRoleFor } from '../functions/assumed-values.ts'
import type { Snapshot } from '../functions/objects.ts'
import { type EvaluationContext, unenforcedPolicy } from '../questions.ts'
import type { AllowList } from './allow-list.ts'
import { podClassesIn, wrongListedConnection } from './connections.ts'
import { wrongPermissionsOf } from './permissions.ts'

/** A comparison of connections also reads Pods and workloads. */
const POLICY_INPUTS: readonly string[] = [POLICIES, 'namespaces', 'services']

type Outcome = 'matches' | 'excess' | 'missing' | 'too-complex'

function outcomeOf(snapshot: Snapshot, list: AllowList): Outcome {
  if ('subject' in list) {
    const wrong = wrongPermissionsOf(snapshot.world, list)
    if (wrong === 'too-complex') return wrong
    if (wrong.length === 0) return 'matches'
    return wrong[0]!.binding ? 'excess' : 'missing'
  }
  const wrong = wrongListedConnection(snapshot, list)
  if (typeof wrong !== 'object') return wrong ?? 'matches'
  return wrong.isOpen ? 'excess' : 'missing'
}

export function createAllowListMatcher(): (context: EvaluationContext, list: AllowList) => boolean {
  const known = boundedCache<string, { readonly inputs: readonly unknown[]; readonly outcome: Outcome }>(256)
  return (context, list) => {
    const { snapshot } = context
    const classes = 'subject' in list ? [] : podClassesIn(snapshot, list.selection)
    const key = [JSON.stringify(list), ...classes.map((podClass) => podClass.key)].join()
    const resources = 'subject' in list ? AUTHORIZATION_INPUTS : POLICY_INPUTS
    const store = storeOf(snapshot.world)
    const inputs = [store.coverage, ...resources.map((resource) => collectionOf(store, resource))]
    const cached = known.get(key)
    const outcome = cached && isSameList(cached.inputs, inputs) ? cached.outcome : outcomeOf(snapshot, list)
    known.set(key, { inputs, outcome })
    // Neither a further role nor a lack of enforcement could remove an excess.
    if (outcome === 'excess') return false
    if (outcome === 'too-complex') context.unmodelled ??= { type: 'too-many-rules' }
    context.unmodelled ??=
      'subject' in list
        ? unknownRoleFor(
            snapshot,
            { subject: list.subject, verb: '*', group: '*', resource: '*', subresource: '' },
            true,
          )
        : unenforcedPolicy(snapshot.world)
    return outcome === 'matches'
  }
}
