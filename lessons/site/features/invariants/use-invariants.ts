/** The learner's invariants of one cluster, which are stored, and their live statuses. */

import { useEffect, useState } from 'preact/hooks'
import type { Language } from '../../platform/language.ts'
import { useLiveAnswer } from '../../session/use-live-answer.ts'
import { invariantsQueries } from './ask.ts'
import type { InvariantSet, InvariantStatus } from './model.ts'
import { invariantStore, loadSet } from './stored-set.ts'

export interface Invariants {
  readonly set: InvariantSet
  readonly statuses: readonly InvariantStatus[]
  readonly change: (change: Partial<InvariantSet>) => void
}

const STATUS_MILLIS = 200

export function useInvariants(key: string, language: Language): Invariants {
  const [set, setSet] = useState(() => loadSet(key))
  useEffect(() => invariantStore.at(key).watch(() => setSet(loadSet(key))), [key])
  const change = (changed: Partial<InvariantSet>) => {
    const next = { ...loadSet(key), ...changed }
    invariantStore.at(key).save(next)
    setSet(next)
  }
  const { invariants } = set
  const answer = useLiveAnswer(
    async () => ({ asked: invariants, statuses: await invariantsQueries.statuses(invariants, language) }),
    [invariants],
    {
      interval: STATUS_MILLIS,
      isPartial: ({ statuses }) => statuses[0]?.type === 'replaying',
    },
  )
  // The worker says when a new watch has begun, and moves a beginning that an undo has left in the future.
  useEffect(() => {
    if (answer?.asked !== invariants) return
    const sinceAt = (index: number) => answer.statuses[index]!.since
    if (invariants.some(({ since }, index) => since === undefined || since > sinceAt(index)))
      change({ invariants: invariants.map((invariant, index) => ({ ...invariant, since: sinceAt(index) })) })
  }, [answer])
  return { set, statuses: answer?.statuses ?? [], change }
}
