/**
 * What the operators of a Check mean, as a slow evaluator over a whole recorded run. It shares the value of a condition in one state with the
 * monitors, and nothing about time. `runs[n]` is the recording with only the first n steps, so the last one is the real run.
 */
import { changedObject } from '../../../engine/check/checks/run/convergence.ts'
import { runOnce } from '../../../engine/check/checks/run/run.ts'
import { allPods } from '../../../engine/cluster/world.ts'
import { allWorkloads, pendingRollout } from '../../../engine/conditions/functions/objects.ts'
import { checkOf } from './cases.ts'

const MINUTE = 60_000

/** All states in order, and for each step the positions of the states just before and after it. The steps take no time. */
export function record(initial, steps, duration) {
  const states = []
  const marks = []
  const add = (world) => states.push({ ...initial, world })
  const addPause = (now) => add({ ...states.at(-1).world, now })
  const end = initial.world.now + duration
  const check = checkOf({
    steps,
    duration: '20m',
    expect: [{ always: 'true' }, ...steps.map(({ name }) => ({ always: 'true', after: name }))],
  })
  let run = null
  add(initial.world)
  runOnce(check, initial, [], {
    onStart: (started) => {
      run = started
    },
    onFact: (before, after) => {
      if (before.now < end && after.now > end) addPause(end)
      add(after)
    },
    onStep: ({ name }, now) => {
      marks[steps.findIndex((step) => step.name === name)] ??= { before: addPause(now) - 1, at: now }
    },
    onObserved: () => {
      for (const [index, { openedAt }] of run.monitors.slice(1).entries())
        if (openedAt !== undefined && marks[index]?.after === undefined)
          marks[index] = { ...marks[index], after: addPause(openedAt) - 1 }
    },
  })
  if (states.at(-1).world.now < end) addPause(end)
  return { states, marks, end: states.findLastIndex(({ world }) => world.now <= end) }
}

const timeOf = (run, position) => run.states[position]?.world.now ?? Infinity

/** The cluster has reacted at the first whole minute at which no rollout is unfinished and no Pod is terminating. */
function reactionEnd(run, from) {
  for (let time = from + MINUTE; ; time += MINUTE) {
    const state = run.states.findLast(({ world }) => world.now <= time)
    const isBusy =
      allWorkloads(state).some(pendingRollout) ||
      allPods(state.world).some(({ metadata }) => metadata.deletionTimestamp)
    if (!isBusy || time === from + 11 * MINUTE) return time
  }
}

/** The steps to which the cluster is still reacting at a position, the latest first. */
function pendingSteps(run, position) {
  const step = run.marks.findLastIndex(({ before }) => before < position)
  if (step < 0 || reactionEnd(run, run.marks[step].at) < timeOf(run, position)) return []
  return [step, ...pendingSteps(run, run.marks[step].before)]
}

/** The periods from a position on in which `holds` is true. `to` is the first position at which it no longer is. */
function spansOf(run, start, holds) {
  const spans = []
  for (let position = start; position < run.states.length; position++) {
    if (!holds(run.states[position])) continue
    if (spans.at(-1)?.to === position) spans.at(-1).to++
    else spans.push({ from: position, to: position + 1 })
  }
  return spans
}

/** Whether the condition would have been true from just before a step until a time, had that step and the later ones not happened. */
function lastsWithout(runs, step, holds, until) {
  const { before } = runs.at(-1).marks[step]
  const { states } = runs[step]
  return (
    holds(runs.at(-1).states[before]) && states.slice(before).every((state) => state.world.now > until || holds(state))
  )
}

/** A truth is stale if the cluster had it before the steps, and loses it by reacting to them. A later step cannot make it stale. */
function isStale(runs, start, { from, to }, holds, length = 0, parts = []) {
  const run = runs.at(-1)
  const pending = pendingSteps(run, start)
  if (pending.length === 0) return false
  const wasTrue = (part) => pending.some((step) => part(run.states[run.marks[step].before]))
  const { at } = run.marks[pending[0]]
  if (timeOf(run, to) > reactionEnd(run, at)) return false
  const later = run.marks.findIndex(
    (mark) => mark.before >= from && mark.before < to && mark.at >= timeOf(run, from) + length,
  )
  if (later >= 0 && (from > start || lastsWithout(runs, later, holds, reactionEnd(runs[later], at)))) return false
  const wouldHaveLasted = (part) => pending.some((step) => lastsWithout(runs, step, part, timeOf(run, to) + 1000))
  if (wasTrue(holds) || !holds(run.states[start])) return wouldHaveLasted(holds)
  // If the step itself made one operand of an `&&` true for good, the other can still be left over.
  const undisturbed = runs[run.marks.filter(({ before }) => before < to).length]
  const end = reactionEnd(undisturbed, at)
  const stays = (part) => undisturbed.states.slice(to).every((state) => state.world.now > end || part(state))
  return (
    parts.every((part) => wasTrue(part) || stays(part)) &&
    parts.some((part) => !part(run.states[to]) && wouldHaveLasted(part))
  )
}

/** So is a status that is rewritten as soon as the controllers have seen a new spec. */
const isOutdatedStatus = (run, start, { to }, { readsStatus, text }, holds) =>
  readsStatus &&
  !text.includes('rolledOut') &&
  holds(run.states[start]) &&
  timeOf(run, to) <= timeOf(run, start) + 250 &&
  allWorkloads(run.states[start]).some(({ metadata, status }) => metadata.generation !== status.observedGeneration)

function isMet(runs, start, { condition, within, for: length = 0 }, reading) {
  const run = runs.at(-1)
  const holds = reading(condition)
  const parts = condition.text
    .split(' && ')
    .map((always) => reading(checkOf({ expect: [{ always }] }).expect[0].condition))
  const wasTrue = pendingSteps(run, start).some((step) => holds(run.states[run.marks[step].before]))
  const isLeftOver = (span) =>
    isStale(runs, start, span, holds, length, parts) ||
    (!wasTrue && isOutdatedStatus(run, start, span, condition, holds))
  return spansOf(run, start, holds).some(
    (span) =>
      timeOf(run, span.from) <= timeOf(run, start) + within &&
      timeOf(run, span.to) >= timeOf(run, span.from) + length &&
      (length >= MINUTE || length > within || !isLeftOver(span)),
  )
}

const certainly = (condition) => (state) => condition.evaluate(state).mustHold
const possibly = (condition) => (state) => condition.evaluate(state).mayHold

function verdictOfWhen(runs, start, { condition, consequence, within }, until) {
  const run = runs.at(-1)
  const triggers = spansOf(run, start, possibly(condition)).filter(({ from }) => timeOf(run, from) <= until)
  const answers = spansOf(run, start, certainly(consequence))
  const answerTo = (position) => answers.find(({ to }) => to > position)
  const isLate = (position) =>
    timeOf(run, position) <= until && timeOf(run, answerTo(position)?.from) > timeOf(run, position) + within
  const isBroken = triggers.some(({ from, to }) => {
    const first = answerTo(from)
    const isNew =
      from > start || !possibly(condition)(run.states[run.marks[pendingSteps(run, from)[0]]?.before ?? from])
    const isFromBefore =
      isNew && first?.from <= from && isStale(runs, from, { from, to: first.to }, certainly(consequence))
    return (
      (isFromBefore && isLate(first.to)) || Array.from({ length: to - from }, (_, index) => from + index).some(isLate)
    )
  })
  if (isBroken) return 'broken'
  return triggers.length > 0 ? 'held' : 'not reached'
}

const writesIn = ({ states }, start) =>
  states.flatMap((state, position) =>
    position > start && changedObject(state, states[position - 1].world.server.store.revision) ? position : [],
  )

function converges(runs, start, { within, for: length }) {
  const run = runs.at(-1)
  const writes = writesIn(run, start)
  const [pending] = pendingSteps(run, start)
  const reacted = pending === undefined ? 0 : reactionEnd(run, run.marks[pending].at)
  return [start, ...writes].some((position, index) => {
    const quietUntil = timeOf(run, writes[index])
    const metAt = timeOf(run, position) + length
    const undisturbed = runs[run.marks.findIndex(({ at }) => at >= metAt && at <= quietUntil)]
    const staysQuiet = () =>
      timeOf(undisturbed, writesIn(undisturbed, position)[0]) > reactionEnd(undisturbed, run.marks[pending].at)
    const isFresh = quietUntil > reacted || (undisturbed && staysQuiet())
    return timeOf(run, position) <= timeOf(run, start) + within && quietUntil > metAt && isFresh
  })
}

function reversalsOf(counts) {
  const directions = counts
    .slice(1)
    .map((count, index) => Math.sign(count - counts[index]))
    .filter(Boolean)
  return directions.slice(1).filter((direction, index) => direction !== directions[index]).length
}

/** `start` is the position from which the expectation applies, and `until` the time up to which every state is judged. */
export function meaningOf(runs, start, expectation, until) {
  const run = runs.at(-1)
  const { condition } = expectation
  const states = run.states.slice(start).filter(({ world }) => world.now <= until)
  const heldIf = (holds) => (holds ? 'held' : 'broken')
  switch (expectation.is) {
    case 'always':
      return heldIf(states.every(certainly(condition)))
    case 'never':
      return heldIf(!states.some(possibly(condition)))
    case 'steady':
      return heldIf(reversalsOf(states.map((state) => condition.evaluate(state).count)) <= expectation.maxReversals)
    case 'sometimes':
      return isMet(runs, start, { condition, within: until - timeOf(run, start) }, possibly) ? 'held' : 'not reached'
    case 'eventually':
      return heldIf(isMet(runs, start, expectation, certainly))
    case 'converges':
      return heldIf(converges(runs, start, expectation))
    default:
      return verdictOfWhen(runs, start, expectation, until)
  }
}
