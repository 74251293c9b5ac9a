/**
 * Finds an expectation that no fault could affect, because it is only about Jobs and Pods that ended during the
 * installation.
 *
 * To test such a Job, the first step must start it again, as in
 * `kubectl delete job import && kubectl apply -f job.yaml`. To say only that it succeeds during the installation, the
 * expectation needs `after: installStart`.
 */
import type { KubeObject } from '../../../../api/object.ts'
import type { Job, Pod } from '../../../../api/types.generated.ts'
import type { World } from '../../../../cluster/world.ts'
import type { CelCondition } from '../../../../conditions/expression.ts'
import { allNodes, isCallOf } from '../../../../conditions/functions/syntax.ts'
import { objectsSeenBy } from '../../../../conditions/seen-objects.ts'
import { isFinishedJob } from '../../../../controllers/job/job.ts'
import { isPodTerminal } from '../../../../kinds/core/pod/pod-state.ts'
import { sum, unique } from '../../../../std/lists.ts'
import type { EndedBeforeFaults } from '../../../findings/checks/untested-jobs.ts'
import { type CheckFile, conditionsOf, type Expectation, START_POINTS, type Step } from '../../file/check-file.ts'
import type { InitialState } from '../../run/check-run.ts'
import { looksAt } from '../../run/seen-objects.ts'
import type { SearchResult } from '../../search/result.ts'

/** Other commands, such as a second `kubectl apply`, can test that a finished Job is left alone. */
const isDisruption = (step: Step): boolean => 'fault' in step || ('run' in step && /\sdrain\s/.test(step.run))

const hasEnded = (object: KubeObject): boolean =>
  object.kind === 'Job' ? isFinishedJob(object as Job) : object.kind === 'Pod' && isPodTerminal(object as Pod)

const readsOnlySeenObjects = ({ view, source }: CelCondition): boolean =>
  view === 'api' &&
  !(
    'root' in source &&
    allNodes(source.root).some((node) => isCallOf(node, 'objects', 'can', 'permissions', 'clients', 'destinations'))
  )

/** A `wait` before the first disruption only states where the test starts. */
function isAboutDisruptions({ steps, faults }: CheckFile, expectation: Expectation): boolean {
  if (expectation.appliesFrom === START_POINTS.installStart) return false
  const position = steps.findIndex((step) => 'wait' in step && step.wait === expectation)
  if (position < 0) return faults !== undefined || steps.some(isDisruption)
  return steps.slice(0, position).some(isDisruption) || (faults !== undefined && position === steps.length - 1)
}

export function endedBeforeFaults(
  check: CheckFile,
  initial: InitialState,
  { finalWorld, seen }: SearchResult,
  expectation: Expectation,
): EndedBeforeFaults | undefined {
  const conditions = conditionsOf(expectation)
  if (!finalWorld || !isAboutDisruptions(check, expectation)) return undefined
  if (!conditions.every(readsOnlySeenObjects) || !conditions.some((one) => one.readsStatus || one.readsReady))
    return undefined
  const seenIn = (world: World): readonly KubeObject[] =>
    unique(conditions.flatMap((one) => objectsSeenBy(one, { ...initial, world })))
  const objects = seenIn(initial.world)
  if (objects.length === 0 || !objects.every(hasEnded)) return undefined
  const uids = new Set(objects.map(({ metadata }) => metadata.uid))
  const sawOthers =
    seenIn(finalWorld).some(({ metadata }) => !uids.has(metadata.uid)) ||
    sum((seen.get(expectation) ?? []).map(({ count }) => count)) > uids.size
  if (sawOthers) return undefined
  const { kind, metadata } = objects.find((object) => conditions.some((one) => looksAt(one, object))) ?? objects[0]!
  const { kind: ownerKind, name } = metadata.ownerReferences?.find((owner) => owner.kind === 'Job') ?? {
    kind,
    ...metadata,
  }
  return { type: 'ended-before-faults', kind: ownerKind, name, namespace: metadata.namespace! }
}
