/**
 * Records the steps, faults and API writes of a simulated test run, and selects those that explain a violated
 * expectation. The involved objects are those that the expectation is about.
 */
import type { KubeObject } from '../../../../api/object.ts'
import { decisionsMadeBy } from '../../../../cluster/node-pools/decisions.ts'
import type { World } from '../../../../cluster/world.ts'
import { allWorkloads, visibleObjects } from '../../../../conditions/functions/objects.ts'
import { faultDetailsText, faultTargetText } from '../../../../search/faults/fault-text.ts'
import { hasDuration } from '../../../../search/faults/kinds.ts'
import { formatTimeline } from '../../../../search/timeline.ts'
import { formatDuration } from '../../../../std/duration.ts'
import type { Millis } from '../../../../std/time.ts'
import type { TimelineEntry } from '../../../model/results/check-result.ts'
import type { Step } from '../../file/check-file.ts'
import { imageChangeText, rateText } from '../../file/step-text.ts'
import type { RunListener } from '../../run/check-run.ts'
import { relatedTo } from '../../run/related-objects.ts'
import { actorOf } from './actor.ts'
import { selectedWrites } from './selection.ts'
import { type RecordedEntry, writeRecorder } from './write-entries.ts'

export type { RecordedEntry }

export const isStepOrFault = ({ object, isDecision }: RecordedEntry): boolean => !object && !isDecision

export function stepEntry(step: Step): Omit<TimelineEntry, 'at'> {
  if ('wait' in step) return { actor: 'step', message: step.wait.text }
  if ('traffic' in step) {
    const ramp = step.over > 0 ? ` over ${formatDuration(step.over)}` : ''
    return { actor: 'traffic', message: `${step.traffic} changes to ${rateText(step.rate)}${ramp}` }
  }
  if ('image' in step && (step.request || step.paths))
    return { actor: 'image', message: `${step.image} changes to ${imageChangeText(step)}` }
  if ('image' in step)
    return { actor: 'image', message: `${step.image} takes ${formatDuration(step.startup!)} to start` }
  if ('fault' in step) return { actor: 'fault', message: `${step.fault} on ${faultDetailsText(step)}` }
  const [first, ...more] = step.run.trim().split('\n')
  return { actor: 'step', message: more.length > 0 ? `${first} …` : first! }
}

/** An observer that appends to `entries`. Times are counted from `start`. */
export function recorder(entries: RecordedEntry[], start: Millis): RunListener {
  const recordWrites = writeRecorder(entries, start)
  return {
    onStep: (step, now) => entries.push({ at: now - start, ...stepEntry(step) }),
    onWaitEnd: (_step, now) => entries.push({ at: now - start, actor: 'step', message: 'the wait ends' }),
    onRecovery: (ended, now) =>
      hasDuration(ended.fault) &&
      entries.push({ at: now - start, actor: 'fault', message: `${ended.fault} on ${faultTargetText(ended)} ends` }),
    onOverload: ({ at, is, fault: { target } }) =>
      entries.push({
        at: at - start,
        actor: 'overload',
        message: is === 'crash' ? `${target} crashes` : `${target} boots`,
      }),
    onFact: (before, after, fact) => {
      for (const message of decisionsMadeBy(fact, after))
        entries.push({ at: after.now - start, actor: actorOf(after, fact), message, isDecision: true })
      recordWrites(before, after, fact)
    },
  }
}

const MAX_DECISIONS = 4

/** All steps and faults, the latest decisions about nodes, and the problems and latest changes of the objects that the expectation involves and of the objects related to them. */
export function causalEntries(
  entries: readonly RecordedEntry[],
  involvedObjects: readonly KubeObject[],
  world: World,
): readonly TimelineEntry[] {
  const current = [
    ...allWorkloads({ world }),
    ...['replicasets.apps', 'pods'].flatMap((resource) => visibleObjects({ world }, resource)),
  ]
  const isRelated = relatedTo(involvedObjects, [...entries.flatMap(({ object }) => object ?? []), ...current])
  const related = entries.filter(({ object }) => object && isRelated(object))
  const writes = selectedWrites(related, current)
  const decisions = entries.filter(({ isDecision }) => isDecision).slice(-MAX_DECISIONS)
  return entries
    .filter((entry) => isStepOrFault(entry) || writes.has(entry) || decisions.includes(entry))
    .map((entry) => ({ at: entry.at, actor: entry.actor, message: writes.get(entry) ?? entry.message }))
}

/** Aligned columns. The violation is marked with `>`. */
export function timelineLines(timeline: readonly TimelineEntry[]): readonly string[] {
  const entries = timeline.map(({ at, actor, message }) => ({ at, actor, text: message }))
  const lines = formatTimeline(entries, formatDuration, 'right')
  return lines.map((line, index) => `${timeline[index]!.isViolation ? '>' : ' '} ${line}`)
}
