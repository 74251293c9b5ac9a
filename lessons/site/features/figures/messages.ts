/** Reads what the actors of a figure have said, for the claims that quote them. */
import { matchesWildcard } from '#engine/std/wildcard.ts'
import { stepText } from '#shared/drawing/acts/act-list.ts'
import { type Figure, textIn } from './file/figure.ts'
import type { Frame } from './protocol.ts'
import { castOf, figureActors } from './view/figure-actors.ts'
import { FIGURE_STRINGS } from './view/strings.ts'
import type { FrameProps } from './view/wording.ts'

/** The English messages of the steps and the waits in these frames, each once, such as `Scheduler: chooses node-1 for web D`. */
export function messagesIn(figure: Figure, frames: readonly Frame[]): readonly string[] {
  const messages = new Map<number | string, string>()
  for (const frame of frames) {
    const props: FrameProps = {
      figure,
      frame,
      language: 'en',
      strings: FIGURE_STRINGS.en,
      translate: (text) => textIn(text, 'en'),
    }
    const cast = castOf(props)
    if (!cast) continue
    for (const step of cast.context.activity.steps)
      if (!messages.has(step.number)) messages.set(step.number, stepText(cast, step))
    for (const { id, name, status, actor } of figureActors(props).map(({ box }) => box))
      if (actor?.state === 'waiting') messages.set(`${id} ${status}`, `${name}: ${status}`)
  }
  return [...messages.values()]
}

/** The first pattern that matches no message after those of the earlier patterns. A pattern may match any part of a message. */
export function firstUnsaid(messages: readonly string[], patterns: readonly string[]): string | undefined {
  let position = -1
  for (const pattern of patterns) {
    position = messages.findIndex((message, index) => index > position && matchesWildcard(message, `*${pattern}*`))
    if (position < 0) return pattern
  }
  return undefined
}
