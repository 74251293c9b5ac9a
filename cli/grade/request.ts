/** Grades one item of a submission, which is a session or the repair of a promise. */
import type { CheckSource } from '../../engine/check/model/runs/run-plan.ts'
import { judgePromise } from '../../exercises/promises/judge.ts'
import { gradeSession, type ReplayRequest, type Score } from './replay.ts'

/** `source` has the author's Check, and the learner's manifests. */
export type GradeRequest = ReplayRequest | { readonly source: CheckSource }

/** Returns the reason if the item cannot be graded. */
export function gradeRequest(request: GradeRequest): Score | string {
  if ('recording' in request) return gradeSession(request)
  const isKept = judgePromise(request.source).verdict === 'kept'
  return { points: Number(isKept), maxPoints: 1, tasks: [{ id: 'kept', met: isKept }] }
}
