/** Proposals for the controllers of Pods. */

import { storeOf } from '../../../cluster/world.ts'
import { jsonMapAt } from '../../../std/json-value.ts'
import { intendedNameOf } from '../../model/near-object.ts'
import { storedObject } from '../../refusals/sender.ts'
import { restoreField } from '../earlier-value.ts'
import { appending, fieldValue, type Proposers, removeField, setFields, setToEach } from '../proposal.ts'

export const WORKLOAD_PROPOSERS: Proposers = {
  'pod-outdated': ({ object }) => (object ? [[{ type: 'delete', target: object }]] : []),
  'pod-differs-from-peer': ({ object }) => (object ? [[{ type: 'delete', target: object }]] : []),
  'pod-kept-by-pause': (problem) => removeField(problem),
  'daemon-set-matches-no-node': (problem) => restoreField(problem),
  // With one replica, this would trade a stuck rollout for an outage.
  'rollout-needs-spare-room': (problem) =>
    Number(fieldValue(problem, ['spec', 'replicas'])) > 1 ? setToEach(problem, [1]) : [],
  'autoscaler-target-missing': (problem) => {
    const { near } = problem.cause
    return setToEach(problem, [near?.type === 'other-kind' ? near.kind : intendedNameOf(near)])
  },
  'job-held-by-sidecar': (problem) => {
    const { world, object, field = [] } = problem
    if (!object || typeof field.at(-1) !== 'number') return []
    const sidecar = { ...jsonMapAt(storedObject(storeOf(world), object), ...field), restartPolicy: 'Always' }
    const asInitContainer = appending(problem, [...field.slice(0, -2), 'initContainers'], sidecar)
    return [setFields(problem, asInitContainer, [field, undefined])]
  },
}
