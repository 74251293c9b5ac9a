/**
 * Builds the data of the timeline diagram: the chain of steps that components took after each of the user's commands. A step belongs to the
 * same command as its cause, so commands that overlap in time are kept apart.
 */

import type { Actor } from '#engine/cluster/acts/act.ts'
import { slicesSeenByProxy } from '#engine/cluster/acts/endpoints.ts'
import { storeOf } from '#engine/cluster/world.ts'
import { getSorted, hasSorted } from '#engine/std/sorted.ts'
import type { Millis } from '#engine/std/time.ts'
import { isSystemNamespace } from '../../../ui/cluster/system-namespaces.ts'
import { itemsOf } from '../option-values.ts'
import type { PictureData, PictureInFigure } from '../picture.ts'
import { type Fold, foldHistory, type Transition } from '../replay.ts'
import { effectsOf } from './effects.ts'
import type { Effect, Step } from './step.ts'

export interface TimelineData {
  readonly command: Command
  readonly steps: readonly Step[]
  /** The number of later steps that are not shown. */
  readonly omitted: number
  /** The components that have a lane even without a step, and the names of those among them that are stopped. */
  readonly expected: readonly Actor[]
  readonly stopped: readonly string[]
}

interface Command {
  readonly id: number
  readonly text: string
  readonly at: Millis
}

interface Entry {
  readonly id: number
  readonly at: Millis
  readonly effect: Effect
  readonly cause: number | undefined
  readonly command: Command
}

interface Log {
  readonly entries: readonly Entry[]
  /** The user's latest input, which may not have had an effect yet. */
  readonly input: Command | undefined
}

const MAX_ENTRIES = 3000
const MAX_STEPS = 150

/** Whether a component could have reacted to an earlier step. */
function canReact({ actor, action }: Effect, earlier: Effect): boolean {
  const isOwn = earlier.actor.name === actor.name
  const isWrite = earlier.revision !== undefined
  if (actor.role !== 'controller') return isWrite || isOwn
  if (earlier.action === 'fault') return true
  if (isOwn || !isWrite) return false
  if (actor.name === 'deployment-controller') return earlier.kind !== 'Pod'
  if (actor.name !== 'replicaset-controller') return true
  // The number of Pods does not depend on where they run or whether they are ready.
  return earlier.action !== 'bind' && (action === 'readyReplicas' || !earlier.action.startsWith('pod'))
}

/** The latest step that concerns one of the objects that the component was reacting to. */
const causeOf = (entries: readonly Entry[], effect: Effect): Entry | undefined =>
  entries.findLast(
    ({ effect: earlier }) => earlier.concerns.some((id) => effect.reactsTo.includes(id)) && canReact(effect, earlier),
  )

function withEffect(log: Log, effect: Effect, at: Millis): Log {
  const { entries, input } = log
  const cause = causeOf(entries, effect)
  const isDirect = effect.actor.role === 'user' || (effect.action === 'fault' && input?.at === at)
  const command = cause?.command ?? (isDirect ? input : entries.findLast((one) => one.cause === undefined)?.command)
  if (!command) return log
  const entry = { id: (entries.at(-1)?.id ?? 0) + 1, at, effect, cause: cause?.id, command }
  return { input, entries: [...entries.slice(1 - MAX_ENTRIES), entry] }
}

function inputOf({ fact, before, after, isAction }: Transition, previous: Command | undefined): Command | undefined {
  if (!isAction || ('terminal' in fact && fact.type !== 'line/entered') || fact.type === 'url/fetched') return previous
  const command = { id: before.factCount, at: after.now }
  if (fact.type !== 'line/entered')
    return { ...command, text: `${fact.type} ${'machine' in fact ? fact.machine : ''}`.trim() }
  const terminal = getSorted(before.terminals, fact.terminal)
  const isContinuation = previous && terminal?.pending
  return { ...command, text: isContinuation ? previous.text : fact.line.trim() }
}

const LOG: Fold<Log> = {
  name: 'timeline',
  initial: () => ({ entries: [], input: undefined }),
  next: (log, transition) =>
    effectsOf(transition).reduce((state, effect) => withEffect(state, effect, transition.after.now), {
      ...log,
      input: inputOf(transition, log.input),
    }),
  isQuiet: (from, to) =>
    storeOf(from).revision === storeOf(to).revision &&
    from.faults === to.faults &&
    slicesSeenByProxy(from) === slicesSeenByProxy(to),
}

const isSystem = ({ effect }: Entry): boolean => effect.key.includes('/') && isSystemNamespace(effect.key.split('/')[0])

function stepsOf(entries: readonly Entry[]): readonly Step[] {
  return entries.map(({ at, cause, effect: { reactsTo: _reactsTo, concerns: _concerns, ...effect } }) => {
    const index = entries.findIndex(({ id }) => id === cause)
    return { ...effect, at: at - entries[0]!.at, cause: index < 0 ? undefined : index }
  })
}

function actorNamed(name: string): Actor {
  if (name.startsWith('kubelet/')) return { role: 'kubelet', name: name.slice('kubelet/'.length) }
  if (name === 'kube-scheduler') return { role: 'scheduler', name }
  return { role: name === 'kube-proxy' ? 'proxy' : 'controller', name }
}

/**
 * `subject` is a command's id, or a word in it or in the name of an object that it wrote. `lanes` lists controllers,
 * `kube-scheduler`, `kubelet/NODE` and `kube-proxy`.
 */
export const pictureData: PictureData<TimelineData> = (world, history, { subject, system, lanes }) => {
  const { entries } = foldHistory(world, history, LOG)
  const commands = [...new Set(entries.map(({ command }) => command))].sort((one, other) => one.id - other.id)
  const isAbout = ({ command, effect }: Entry) =>
    subject !== undefined &&
    effect.actor.role === 'user' &&
    (command.text.includes(subject) || effect.key.endsWith(`/${subject}`))
  const command =
    commands.find(({ id }) => `#${id}` === subject) ?? entries.findLast(isAbout)?.command ?? commands.at(-1)
  if (!command) return { data: undefined }
  const all = entries.filter((entry) => entry.command === command)
  const shown =
    system || isSystem(all[0]!) ? all : all.filter((entry) => entry.effect.actor.role === 'user' || !isSystem(entry))
  const expected = itemsOf(lanes).map(actorNamed)
  return {
    data: {
      command,
      steps: stepsOf(shown.slice(0, MAX_STEPS)),
      omitted: Math.max(0, shown.length - MAX_STEPS),
      expected,
      stopped: expected.map(({ name }) => name).filter((name) => hasSorted(world.faults.down, name)),
    },
    subjects: commands.map(({ id, text }) => ({
      value: `#${id}`,
      label: text.length > 70 ? `${text.slice(0, 69)}…` : text,
    })),
    subject: `#${command.id}`,
  }
}

const actorName = ({ actor }: Step): string => (actor.role === 'controller' ? actor.name : actor.role)

export const inFigure: PictureInFigure<TimelineData> = {
  stages: ({ steps }) => steps.length,
  measures: ({ steps, stopped }, stage) => ({
    stopped: stopped.join(' '),
    actor: steps[stage] && actorName(steps[stage]),
    actors: [...new Set(steps.map(actorName))].join(' '),
  }),
}
