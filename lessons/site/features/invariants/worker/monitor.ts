/** Follows one condition through the states of a cluster, and remembers when it was false. */

import { credentialMask } from '#engine/check/checks/explain/mask-credentials.ts'
import { measuredValues } from '#engine/check/checks/playback/properties/measured-values.ts'
import { storeOf, type World } from '#engine/cluster/world.ts'
import { compileCondition } from '#engine/conditions/expression.ts'
import { stepsNamedIn } from '#engine/conditions/functions/at-step.ts'
import type { Snapshot } from '#engine/conditions/functions/objects.ts'
import type { Millis } from '#engine/std/time.ts'
import type { Language } from '../../../platform/language.ts'
import { conditionErrorOf, mismatchText } from '../../conditions/errors.ts'
import type { Breach, InvariantStatus } from '../model.ts'

const MAX_BREACHES = 30

export interface Monitor {
  readonly since: Millis
  /** It may be repeated with the same state, as after a missing part was loaded. */
  readonly observe: (snapshot: Snapshot) => void
  /** The state is the present, or a past one that has been observed. */
  readonly statusIn: (snapshot: Snapshot, language: Language) => InvariantStatus
}

/** A session has no named steps. */
export function compileInvariant(text: string): ReturnType<typeof compileCondition> {
  const compiled = compileCondition(text, 'bool', { expected: true })
  const steps = 'evaluate' in compiled && 'root' in compiled.source ? stepsNamedIn(compiled.source.root) : []
  return steps.length > 0 ? { type: 'unknown-step-in-at', name: steps[0] } : compiled
}

export const bareStatus = (text: string, since: Millis, type: InvariantStatus['type']): InvariantStatus => ({
  text,
  since,
  type,
  values: [],
  breaches: [],
  breachCount: 0,
})

export function createMonitor(text: string, since: Millis): Monitor {
  const condition = compileInvariant(text)
  if (!('evaluate' in condition)) {
    const statusIn: Monitor['statusIn'] = (_snapshot, language) => ({
      ...bareStatus(text, since, 'invalid'),
      note: conditionErrorOf(condition, language).message,
    })
    return { since, observe: () => undefined, statusIn }
  }
  let start: World | undefined
  let unmatched = condition.references
  let wasTrue = false
  let heldFrom: Millis | undefined
  let breaches: readonly Breach[] = []
  let breachCount = 0

  const withPeriod = (state: Snapshot): Snapshot => ({
    ...state,
    start: start ?? state.world,
    trafficPeriod: { from: since, until: Math.max(since, state.world.now) },
  })

  const observe: Monitor['observe'] = (state) => {
    const { now } = state.world
    if (now < since) return
    start ??= state.world
    const snapshot = withPeriod(state)
    unmatched = unmatched.filter(({ matches }) => !matches(snapshot))
    const { mustHold, missingMeasurement, unmodelled } = condition.evaluate(snapshot)
    if (missingMeasurement || unmodelled) return
    if (mustHold && unmatched.length === 0) heldFrom ??= now
    if (mustHold && !wasTrue) breaches = breaches.map((breach) => ({ until: now, ...breach }))
    if (wasTrue && !mustHold) {
      breaches = [...breaches, { from: now, values: measuredValues(condition, snapshot) }].slice(-MAX_BREACHES)
      breachCount++
    }
    wasTrue = mustHold
  }

  const statusIn: Monitor['statusIn'] = (state, language) => {
    const snapshot = withPeriod(state)
    const { mustHold, missingMeasurement, unmodelled, error } = condition.evaluate(snapshot)
    const note = error && credentialMask(storeOf(state.world))(error)
    const status = { text, since, heldFrom, breaches, breachCount, note, values: measuredValues(condition, snapshot) }
    if (missingMeasurement || unmodelled) return { ...status, type: 'undecided' }
    if (breaches.some(({ from }) => from <= state.world.now))
      return { ...status, type: mustHold ? 'recovered' : 'broken' }
    if (unmatched[0])
      return {
        ...status,
        type: 'unmatched',
        values: [],
        note: mismatchText(unmatched[0].mismatchIn(snapshot), language),
      }
    return { ...status, type: mustHold ? 'holds' : 'not-yet' }
  }
  return { since, observe, statusIn }
}
