/**
 * Words the message of an actor, from the texts in `strings.ts`. Two acts `create` on Pods become "had 0, wants 2: creates web A and web B",
 * and a wait `restart-back-off` becomes "backs off, restarts web A in 6 s".
 */
import type { Act, Action, Subject, Wait, WaitReason } from '#engine/cluster/acts/act.ts'
import { unique } from '#engine/std/lists.ts'
import type { Millis } from '#engine/std/time.ts'
import type { DrawingLanguage } from '../descriptions.ts'
import { ACT_STRINGS } from './strings.ts'

export interface Wording {
  readonly language: DrawingLanguage
  /** The name that the drawing gives to an object, such as `web A`. */
  readonly nameOf: (subject: Subject) => string
}

/** Two names that are longer together are counted instead. */
const MAX_LENGTH_OF_PAIR = 12

/** `web A`, `web A and web B`, or `3 Pods`. */
function subjectsText({ language, nameOf }: Wording, subjects: readonly Subject[]): string {
  const { pair, many } = ACT_STRINGS[language]
  const names = unique(subjects.map(nameOf)).toSorted()
  if (names.length === 1) return names[0]!
  const isShortPair = names.length === 2 && names.join('').length <= MAX_LENGTH_OF_PAIR
  return isShortPair ? pair(names[0]!, names[1]!) : many(names.length, subjects[0]!.kind)
}

/** A ReplicaSet names each of its Pods after itself. */
const GENERATED_SUFFIX = /-\w+$/

/**
 * The action by which several acts are worded, which is that of the first. Its count, as in "had 3, wants 4", is dropped if the Pods have
 * different owners, because it is true of only one.
 */
function commonAction(acts: readonly Act[]): Action {
  const { action } = acts[0]!
  const owners = unique(acts.map(({ subject }) => subject.key.replace(GENERATED_SUFFIX, '')))
  const isCounted = action.type === 'create' || action.type === 'delete'
  return isCounted && owners.length > 1 ? { ...action, count: undefined } : action
}

/** A Chinese message sets a name apart with spaces, which is wrong if the name itself begins in Chinese. */
const SPACE_BETWEEN_HAN = /(?<=\p{Script=Han}) (?=\p{Script=Han})/gu

/** The message for the acts of one actor in one step. */
export function actText(wording: Wording, acts: readonly Act[]): string {
  const strings = ACT_STRINGS[wording.language]
  const subjects = acts.map(({ subject }) => subject)
  const what = subjectsText(wording, subjects)
  const nodes = unique(acts.flatMap(({ action }) => (action.type === 'bind' ? action.node : [])))
  if (nodes.length > 1) return strings.bindSeveral(what)
  const action = commonAction(acts)
  const text = strings.acts[action.type] as (what: string, action: Action, isPlural: boolean) => string
  const isPlural = unique(subjects.map(wording.nameOf)).length > 1
  return text(what, action, isPlural).replace(SPACE_BETWEEN_HAN, '')
}

/** What an actor says just before these acts. It is the difference that makes it act, such as "counts 1 Pod, but wants 2". */
export function noticeText(wording: Wording, acts: readonly Act[]): string {
  const { notices } = ACT_STRINGS[wording.language]
  const action = commonAction(acts)
  const subjects = acts.map(({ subject }) => subject)
  switch (action.type) {
    case 'create':
    case 'delete':
      return action.count ? notices.count(action.count) : notices.change
    case 'bind':
    case 'find-no-node':
      return notices.noNode(subjectsText(wording, subjects))
    case 'list-endpoint':
    case 'unlist-endpoint':
      return notices.endpoints
    case 'add-version':
      return notices.template
    default:
      return notices.change
  }
}

const twoDigits = (number: number): string => String(number).padStart(2, '0')

/** `1:05`, or with `precise` `0:00.012`. */
export function stopwatchText(millis: Millis, precise = false): string {
  const whole = `${Math.floor(millis / 60_000)}:${twoDigits(Math.floor(millis / 1000) % 60)}`
  return precise ? `${whole}.${String(Math.floor(millis % 1000)).padStart(3, '0')}` : whole
}

/** Rounded up, so that a wait never shows that no time is left. Chinese sets a number apart from the word after it. */
function timeLeftText(language: DrawingLanguage, millis: Millis): string {
  const seconds = Math.ceil(millis / 1000)
  if (seconds < 60) return ACT_STRINGS[language].seconds(seconds)
  const hours = Math.round(seconds / 3600)
  if (hours >= 48) return ACT_STRINGS[language].days(Math.round(hours / 24))
  if (seconds >= 2 * 3600) return ACT_STRINGS[language].hours(hours)
  return stopwatchText(seconds * 1000) + (language === 'zh-cn' ? ' ' : '')
}

/** The message for some waits of one actor, which have one reason and end together. */
export function waitText(wording: Wording, waits: readonly Wait[], now: Millis): string {
  const { reason, until } = waits[0]!
  const text = ACT_STRINGS[wording.language].waits[reason.type] as (
    what: string,
    left: string,
    reason: WaitReason,
  ) => string
  const subjects = waits.map(({ subject }) => subject)
  return text(subjectsText(wording, subjects), timeLeftText(wording.language, until - now), reason)
}
