/** The "Why?" buttons of the inspector, the tables and the terminal. */
import { useContext } from 'preact/hooks'
import type { WhyQuestion } from './messages.ts'
import { askWhy } from './panes.ts'
import { OffersWhy } from './why.ts'

interface WhyButtonProps {
  readonly question: WhyQuestion
  readonly text: string
  /** What the question is about, for a screen reader, if the text does not say it. */
  readonly about?: string
}

export function WhyButton({ question, text, about }: WhyButtonProps) {
  if (!useContext(OffersWhy)) return null
  return (
    <button type="button" class="why-button" aria-label={about && `${text} ${about}`} onClick={() => askWhy(question)}>
      {text}
    </button>
  )
}
