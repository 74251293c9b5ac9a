/** The words of the player: what broke, what happened, why, and what cures it. */
import { type ComponentChildren, h } from 'preact'
import type { Cure, PropertyTrack, RunOrigin } from '#engine/check/model/recorded-run.ts'
import type { Millis } from '#engine/std/time.ts'
import { el } from '../markup.ts'
import type { View } from './lane.ts'
import { SIGNS, timeText, withoutBackticks } from './parts.ts'
import { proseWithPods } from './pod-names.ts'
import { brokenPropertyOf, expectationsOf, periodsOf, violationPeriodOf } from './run.ts'

/** From the worst to the best. */
const VERDICT_LOOKS = { broken: 'broken', undecided: 'waiting', 'not reached': 'idle', held: 'holds' } as const

export interface Headline {
  readonly verdict: PropertyTrack['verdict']
  readonly verdictText: string
  readonly title: string
  readonly summary: string
}

function violationText({ run, strings }: View, property: PropertyTrack): string | undefined {
  const period = violationPeriodOf(run, property)
  if (!period) return undefined
  const at = run.frames.times[period.from]!
  const length = run.frames.times.at(period.until ?? -1)! - at
  const wait = periodsOf(property).find(({ type, until }) => type === 'waiting' && until === period.from)
  if (property.hasDeadline && wait && period.until !== undefined)
    return strings.missedDeadline(timeText(at), timeText(at + length - run.frames.times[wait.from]!))
  if (length === 0) return strings.brokenAt(timeText(at))
  return period.until === undefined
    ? strings.brokenFrom(timeText(at))
    : strings.brokenFor(timeText(at), timeText(length))
}

export function headlineOf(view: View, origin: RunOrigin | undefined): Headline {
  const { run, before, strings } = view
  const verdicts = Object.keys(VERDICT_LOOKS) as Headline['verdict'][]
  const verdict =
    verdicts.find((one) => expectationsOf(run).some((property) => property.verdict === one)) ?? 'undecided'
  const judged = expectationsOf(run).filter((property) => property.verdict === verdict)
  const broken = brokenPropertyOf(run)
  const cured = verdict === 'held' && before ? brokenPropertyOf(before) : undefined
  const named = broken ?? cured ?? (judged.length === 1 ? judged[0] : undefined)
  const found = broken && !before ? origin : undefined
  const times = broken ? periodsOf(broken).filter(({ type }) => type === 'broken').length : 0
  const facts = [
    broken && violationText(view, broken),
    times > 1 && strings.brokenTimes(times),
    judged.find(({ reason }) => reason)?.reason?.[strings.language],
    before && strings.compared,
    found && strings.foundIn(found.run),
    found && found.faultsBeforeShrinking > found.faults && strings.shrunk(found.faultsBeforeShrinking, found.faults),
  ]
  return {
    verdict,
    verdictText: strings.verdicts[verdict],
    title: named?.title[strings.language] ?? strings.properties(judged.length),
    summary: facts.filter(Boolean).join(' · '),
  }
}

export function heading(
  { strings }: View,
  { verdict, verdictText, title, summary }: Headline,
  isJudging: boolean,
): ComponentChildren {
  const look = isJudging ? 'waiting' : VERDICT_LOOKS[verdict]
  const badge = el(
    `b.player-verdict.is-${look}`,
    h('span', { 'aria-hidden': true }, `${SIGNS[look]} `),
    isJudging ? strings.judging : verdictText,
  )
  return h(
    'div',
    { class: 'player-heading', 'aria-live': 'polite' },
    el('p.player-title', badge, ' ', proseWithPods(title)),
    el('p.player-summary', !isJudging && proseWithPods(summary)),
  )
}

/** A time that would read like the one before it is given as the difference. */
const momentTime = (time: Millis, previous: Millis): ComponentChildren =>
  time - previous >= 1 && timeText(time) === timeText(previous)
    ? el('span.player-delay', `+${timeText(time - previous)}`)
    : el('span.player-time', timeText(time))

export function momentList({ run, cursor, strings, isStatic }: View): ComponentChildren {
  const current = run.moments[cursor.moment]
  const position = current && strings.position(cursor.moment + 1, run.moments.length)
  const items = run.moments.map(({ type, frame, sentence }, index) =>
    el(
      'li',
      h(
        'button',
        {
          type: 'button',
          disabled: isStatic,
          class: `player-moment is-${type}`,
          'aria-current': index === cursor.moment && 'step',
          onClick: () => cursor.toMoment(index),
        },
        el('span.player-number', index + 1),
        el('span.player-sentence', proseWithPods(sentence[strings.language])),
        momentTime(run.frames.times[frame]!, run.frames.times[run.moments[index - 1]?.frame ?? frame]!),
      ),
    ),
  )
  return el(
    'div.player-story',
    el('p.player-caption', el('b', strings.story), el('span', position)),
    el('ol', items),
    h(
      'p',
      { class: 'player-spoken', 'aria-live': 'polite' },
      cursor.hasMoved && current && `${position}: ${withoutBackticks(current.sentence[strings.language])}`,
    ),
  )
}

/** Of the two lines that name a file, one is enough, and a hunk's numbers say nothing here. */
function diffLine(line: string, index: number, lines: readonly string[]): ComponentChildren {
  if (line.startsWith('--- ') && lines[index + 1]?.startsWith('+++ ')) return undefined
  if (line.startsWith('+++ ')) return el('b', line.replace(/^\+\+\+ (b\/)?/, ''))
  if (line.startsWith('@@')) return index > 0 && !lines[index - 1]!.startsWith('+++ ') && el('span', ' ⋯')
  if (line.startsWith('+')) return el('ins', line)
  return el(line.startsWith('-') ? 'del' : 'span', line)
}

function cureBlocks({ before, strings }: View, { sentence, diff = [], isTried, failed }: Cure): ComponentChildren {
  const [title, note] = isTried ? [strings.cure, strings.tried] : [strings.untriedCure, strings.untried]
  return [
    el(
      `div.player-cure.is-${isTried ? 'holds' : 'idle'}`,
      el('p.player-caption', before ? el('b', strings.change) : [el('b', title), ' ', !failed && el('span', note)]),
      el('p', proseWithPods(sentence[strings.language])),
      failed && el('p', el('b', strings.failedCure), ' ', proseWithPods(failed[strings.language])),
    ),
    diff.length > 0 &&
      h('div', { class: 'player-diff', role: 'group', tabIndex: 0, 'aria-label': strings.change }, diff.map(diffLine)),
  ]
}

/** A comparison shows the change that was made, and the cause of the run before it unless the new run has one too. */
export function conclusion(view: View): ComponentChildren {
  const { run, before, strings } = view
  const cause = run.cause ?? before?.cause
  const { cure } = before ?? run
  return (
    (cause || cure) &&
    el(
      'div.player-conclusion',
      cause &&
        el(
          'div.player-cause.is-broken',
          el('p.player-caption', el('b', run.cause ? strings.cause : strings.formerCause)),
          el('p', proseWithPods(cause[strings.language])),
        ),
      cure && cureBlocks(view, cure),
    )
  )
}
