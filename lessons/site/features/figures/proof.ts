/** Checks a figure of the course: its claims hold, and they cover its controls and its narration. */

import { hashWorld } from '#engine/cluster/hash.ts'
import { openShared, sharedFrom } from '#engine/cluster/history.ts'
import { isValidFact } from '#engine/library/facts.ts'
import { type PlayedClaim, playClaim } from './claims.ts'
import { type Figure, optionName, textIn } from './file/figure.ts'
import type { FigureWithClaims } from './file/read.ts'
import type { Frame } from './protocol.ts'
import { sharedPresetWorld } from './run/cluster.ts'
import type { FigureRun } from './run/state.ts'

/** A reader does not act at the first instant, and a claim must not depend on that. */
const IDLE_TICKS = 11

/** Of a slider, both ends are enough. */
function untriedControls({ settings, buttons }: Figure, frames: readonly Frame[]): readonly string[] {
  const untriedOptions = settings.flatMap(({ name, options, slider }) =>
    (slider ? [options[0]!, options.at(-1)!] : options)
      .map(optionName)
      .filter((option) => !frames.some(({ measures }) => measures[name] === option))
      .map((option) => `no claim chooses "${option}" for ${name}`),
  )
  const unpressed = buttons
    .flatMap(({ name, undo }) => (undo ? [name, `${name}.undo`] : [name]))
    .filter((input) => !frames.some(({ measures }) => measures.after === input))
  return [...untriedOptions, ...unpressed.map((input) => `no claim presses ${input}`)]
}

const unseenNarration = ({ narration }: Figure, frames: readonly Frame[]): readonly string[] =>
  narration
    .filter((_line, index) => !frames.some((frame) => frame.narration === index))
    .map(({ text }) => `no claim reaches the narration "${textIn(text, 'en')}"`)

const plain = (text: string): string => text.replace(/[*`]/g, '').replace(/\s+/g, ' ')

function misquotations({ figure, claims }: FigureWithClaims, lesson: string): readonly string[] {
  const said = plain([lesson, ...figure.narration.map(({ text }) => textIn(text, 'en'))].join(' '))
  return claims
    .filter(({ says }) => !said.includes(plain(says)))
    .map(({ says }) => `neither the lesson nor the narration says "${says}"`)
}

function opensInTerminal({ history }: FigureRun): boolean {
  const opened = openShared(sharedFrom(history), sharedPresetWorld(history.preset, history.seed), isValidFact)
  return opened !== 'edited' && hashWorld(opened.world) === hashWorld(history.world)
}

export interface FigureProof {
  /** One for each claim. */
  readonly played: readonly PlayedClaim[]
  readonly problems: readonly string[]
}

/** `lesson` is the English text around the figure. */
export function proveFigure(read: FigureWithClaims, lesson: string): FigureProof {
  const { figure, claims } = read
  const played = claims.map((claim) => playClaim(figure, claim))
  const failures = claims.flatMap((claim, index) => {
    const late = figure.warmUp === 0 ? [] : playClaim(figure, claim, IDLE_TICKS).problems
    const problems = [...played[index]!.problems, ...late.map((problem) => `for a reader who waits first: ${problem}`)]
    if (!claim.steps.some((step) => step !== 'finish' && ('expect' in step || 'until' in step)))
      problems.push('it checks nothing')
    return problems.map((problem) => `"${claim.says}": ${problem}`)
  })
  const frames = played.flatMap((claim) => claim.frames)
  const problems = [
    ...failures,
    ...untriedControls(figure, frames),
    ...unseenNarration(figure, frames),
    ...misquotations(read, lesson),
  ]
  if (played[0] && !opensInTerminal(played[0].end))
    problems.push('its link to the terminal replays a different cluster')
  return { played, problems }
}
