/** With the policy OrderedReady, a StatefulSet replaces no Pod while one with a lower ordinal is not ready. */

import { keyOf } from '../../../api/object.ts'
import { getObject } from '../../../etcd/store.ts'
import { jsonTextAt } from '../../../std/json-value.ts'
import { setField } from '../../model/applications/remedy.ts'
import { COINCIDENCES_PER_YEAR } from '../../model/risks/risk-operations.ts'
import { type RunningWorkload, runningWorkloadsOf } from '../experiment/dependents.ts'
import type { Experiment, ExperimentFamily, Suspect } from '../experiment/experiment.ts'
import { celText, podsWhere, replicaTargetOf } from './words.ts'

const POLICY = ['spec', 'podManagementPolicy']

const orderSuspect = ({ manifest, model }: RunningWorkload, first: string): Suspect => ({
  type: 'ordered-ready',
  manifest,
  field: POLICY,
  cause: `with podManagementPolicy: OrderedReady, the controller waits for ${first}, which cannot leave its node`,
  fixes: [
    {
      summary: 'set podManagementPolicy: Parallel',
      changes: [setField(manifest, POLICY, 'Parallel')],
      caveat: `The Pods of ${model.name} must be able to start in any order. To change the field, delete the StatefulSet with --cascade=orphan, and create it again.`,
      needsDecision: true,
    },
  ],
})

function heldBack(workload: RunningWorkload): readonly Experiment[] {
  const [first, ...others] = workload.pods
  const last = others.findLast(({ spec }) => spec.nodeName !== first!.spec.nodeName)
  if (!last) return []
  const { name } = last.metadata
  return [
    {
      trigger: `it is deleted while the node or zone of ${first!.metadata.name} is down`,
      category: 'the deletion of a Pod while a node is down',
      operation: 'node-loss',
      timesPerYear: COINCIDENCES_PER_YEAR,
      targets: [workload.model.workload],
      // Every StatefulSet with the default policy behaves so, and many need that order.
      condition: { clause: `${workload.model.name} loses a second Pod before the first is back` },
      steps: [
        { fault: 'NodeCrash', ...replicaTargetOf(workload, first!), duration: '5m' },
        { name: 'deletion', after: '70s', fault: 'PodDeletion', target: keyOf(last) },
      ],
      watches: [
        {
          type: 'stuck',
          expect: {
            eventually: `${podsWhere(workload, `p.metadata.name == ${celText(name)}`)}.size() == 1`,
            after: 'deletion',
            within: '3m',
          },
          effect: `${name} is not replaced`,
          // A Pod that is still terminating has another reason.
          suspects: ({ violation }) =>
            getObject(violation.snapshot.world.server.store, 'pods', keyOf(last))
              ? []
              : [orderSuspect(workload, first!.metadata.name)],
        },
      ],
    },
  ]
}

export const orderedReady: ExperimentFamily = (subject) =>
  runningWorkloadsOf(subject)
    .filter((workload) => workload.kind === 'StatefulSet')
    .filter(({ object }) => jsonTextAt(object, ...POLICY) !== 'Parallel')
    .flatMap(heldBack)
