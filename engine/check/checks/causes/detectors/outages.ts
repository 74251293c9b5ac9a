/**
 * Connects the detectors to `engine/diagnosis/outages/`, which finds why a workload does not survive a disruption.
 *
 * A detector passes a symptom to `symptomCause`, such as "the workload was down during a rollout", and gets a cause, such as the strategy
 * `Recreate`. If the detector knows the cause already, `knownCause` gives it the same form. Either way, the result has an `outage`, by
 * which the catalogue of remedies chooses its fixes, unless the diagnosis of the objects has a more precise cause.
 */

import type { KubeObject } from '../../../../api/object.ts'
import type { Pod, PodSpec } from '../../../../api/types.generated.ts'
import { HOSTNAME_LABEL } from '../../../../api/well-known-names.ts'
import { storeOf, type World } from '../../../../cluster/world.ts'
import { POLICY_CURES } from '../../../../diagnosis/causes/outages/catalogue.ts'
import type { UnspreadReplicas } from '../../../../diagnosis/causes/outages/replicas.ts'
import type { Edit } from '../../../../diagnosis/model/edit.ts'
import type { IncidentCause } from '../../../../diagnosis/outages/outage.ts'
import { hasSpreadingRule } from '../../../../diagnosis/outages/placement.ts'
import { titleOfReference } from '../../../../diagnosis/outages/titles.ts'
import { explainAt } from '../../../../diagnosis/outages/traffic/blame.ts'
import { storedObject } from '../../../../diagnosis/refusals/sender.ts'
import { jsonAtPath } from '../../../../std/json-value.ts'
import { getOwn } from '../../../../std/own.ts'
import { workloadOfObject } from '../../run/pod-workload.ts'
import { type ObjectField, podField, setTo } from '../words/causes.ts'
import { becauseOf, type DetectedCause } from '../words/detected-cause.ts'
import { diagnosedCause } from '../words/diagnosed.ts'
import type { Past } from '../words/model.ts'
import { objectsTitled } from '../words/requests.ts'

/**
 * If the cause is a `nodeSelector` with a host name, returns the edit that removes that label. A Pod with a hostPath volume gets none,
 * because it may need the node that it selects.
 */
function unpinningEdits(world: World, { object, field }: ObjectField): readonly Edit[] {
  if (field.at(-1) !== 'nodeSelector') return []
  const spec = jsonAtPath(storedObject(storeOf(world), object), ...field.slice(0, -1)) as PodSpec | undefined
  const labels = Object.keys(spec?.nodeSelector ?? {})
  if (!labels.includes(HOSTNAME_LABEL) || spec?.volumes?.some(({ hostPath }) => hostPath)) return []
  return [setTo({ object, field }, undefined, ...(labels.length > 1 ? [HOSTNAME_LABEL] : []))]
}

/** Returns the edits for the causes that the catalogue has no remedy for: another value of a policy field, or a wider `nodeSelector`. */
function outageEdits(world: World, found: IncidentCause): readonly Edit[] {
  const cure = getOwn(POLICY_CURES, found.cause.type)
  return cure ? [setTo(found, cure.value)] : unpinningEdits(world, found)
}

/** These say only that something has failed. The diagnosis of the workload may know why, so it is asked first. */
const VAGUE_CAUSES = ['pods-refused', 'image-not-pulled', 'autoscaler-inactive', 'replacements-not-ready']

export function outageCause(world: World, outage: IncidentCause | undefined): DetectedCause | undefined {
  if (!outage) return undefined
  const { cause, subject, object, field } = outage
  const diagnosed =
    VAGUE_CAUSES.includes(cause.type) &&
    diagnosedCause(world, objectsTitled(world, [titleOfReference(object), subject]))
  if (diagnosed) return diagnosed
  if (cause.type === 'replacements-not-ready') return undefined
  const edits = outageEdits(world, outage)
  return {
    type: cause.type,
    object,
    field,
    ...becauseOf({ source: 'outage', incident: outage }),
    outage,
    edits: edits.length > 0 ? [edits] : [],
  }
}

/**
 * Finds the cause of a symptom of the workload in `world`.
 * @param symptomOf Gets the port and the container that serve the requests, and returns the symptom.
 */
export function symptomCause(
  { images }: Past,
  world: World,
  workload: KubeObject,
  symptomOf: Parameters<typeof explainAt>[2],
): DetectedCause | undefined {
  const occurrence = { at: 0, workload: workloadOfObject(world, workload) }
  return outageCause(world, explainAt({ stages: [], images, worldBefore: () => world }, occurrence, symptomOf)[0])
}

/** Makes the result for a cause that the run itself has shown, and that therefore need not be looked for. */
export const knownCause = (
  world: World,
  cause: IncidentCause['cause'],
  blamed: ObjectField,
): DetectedCause | undefined => outageCause(world, { cause, subject: titleOfReference(blamed.object), ...blamed })

export const unspreadCause = (
  world: World,
  pod: Pod,
  placement: Pick<UnspreadReplicas, 'replicas' | 'domain' | 'sharing'>,
): DetectedCause =>
  knownCause(
    world,
    {
      type: 'unspread-replicas',
      ...placement,
      inferredNodes: undefined,
      prefersSpreading: hasSpreadingRule(pod.spec, placement.domain.type),
    },
    podField(world, pod, 'topologySpreadConstraints'),
  )!
