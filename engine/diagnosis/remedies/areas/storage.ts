/** Proposals for a claim that is not bound. None gives a claim the data of another. */

import { keyFor } from '../../../api/object.ts'
import type { PersistentVolumeClaim } from '../../../api/types.generated.ts'
import { HOSTNAME_LABEL } from '../../../api/well-known-names.ts'
import { storeOf } from '../../../cluster/world.ts'
import { listObjects } from '../../../etcd/store.ts'
import { jsonAtPath, jsonEquals, jsonListAt, jsonMapAt, jsonTextAt } from '../../../std/json-value.ts'
import { intendedNameOf } from '../../model/near-object.ts'
import { topWorkloadOf, workloadReference } from '../../model/pod-owner.ts'
import { podsUsingClaim } from '../../storage/pod-volumes.ts'
import { earlierValue } from '../earlier-value.ts'
import {
  fieldValue,
  objectOf,
  type Problem,
  type Proposal,
  type Proposers,
  removeField,
  setFields,
  setToEach,
} from '../proposal.ts'

/** A StatefulSet creates a missing claim at once, from its template. So its claims are not replaced, but only deleted. */
function changeClaim(problem: Problem, values: readonly unknown[]): readonly Proposal[] {
  const { world, object, field = [] } = problem
  const claim = objectOf(problem) as PersistentVolumeClaim | undefined
  const [pod] = claim ? podsUsingClaim(world, claim) : []
  const templates = pod ? jsonListAt(topWorkloadOf(world, pod), 'spec', 'volumeClaimTemplates') : []
  const template = templates.find(
    (one) => object?.name === `${jsonTextAt(one, 'metadata', 'name')}-${pod?.metadata.name}`,
  )
  if (!template || !object || !pod) return setToEach(problem, values)
  const intended = jsonAtPath(template, ...field)
  if (intended === undefined || jsonEquals(intended, fieldValue(problem))) return []
  return [[object, workloadReference(pod)].map((target) => ({ type: 'delete', target }))]
}

/** With several classes, only the user knows which one is meant. */
function onlyClass({ world }: Problem): string | undefined {
  const classes = listObjects(storeOf(world), 'storageclasses.storage.k8s.io')
  return classes.length === 1 ? classes[0]!.metadata.name : undefined
}

export const STORAGE_PROPOSERS: Proposers = {
  'pod-claim-missing': (problem) => setToEach(problem, [intendedNameOf(problem.cause.near), earlierValue(problem)]),
  'claim-consumer-skips-scheduler': (problem) => {
    const { field = [], cause } = problem
    const path = field.with(-1, 'nodeSelector')
    const selector = { ...jsonMapAt(objectOf(problem), ...path), [HOSTNAME_LABEL]: cause.node }
    return [setFields(problem, [path, selector], [field, undefined])]
  },
  'claim-volume-missing': (problem) => changeClaim(problem, [problem.cause.similar]),
  'unknown-storage-class': (problem) => {
    const { similar, existing } = problem.cause
    const claim = objectOf(problem) as PersistentVolumeClaim | undefined
    // With a guessed class, a claim that no Pod needs could take the volume of one that is needed.
    const mayGuess = existing.length === 1 && claim && podsUsingClaim(problem.world, claim).length > 0
    return changeClaim(problem, [similar, mayGuess ? existing[0] : undefined])
  },
  'claim-without-class': (problem) => (problem.cause.isExplicit ? [] : changeClaim(problem, [onlyClass(problem)])),
  'volume-differs': (problem) => {
    const { property, offered } = problem.cause
    if (property === 'labels') return []
    return changeClaim(problem, [property === 'accessModes' ? offered.split(' ') : offered])
  },
  'volume-released': (problem) => {
    const waiting = problem.chain.at(-2)?.object
    // Without the UID, the volume stays reserved for a claim of the former name.
    const isSuccessor = waiting && keyFor(waiting.namespace, waiting.name) === problem.cause.claim
    return isSuccessor ? removeField(problem, ['spec', 'claimRef', 'uid']) : []
  },
}
