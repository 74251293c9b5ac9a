/** What the "Why?" buttons share. The panel and the diagnosis are loaded when the first question is asked. */
import { createContext } from 'preact'

/** False during an exam, which has no "Why?" buttons. */
export const OffersWhy = createContext(true)

/** In a drill, an answer counts as a hint. */
export interface WhyCost {
  /** Tells the learner so. */
  readonly warning: string
  /** The label of the button that accepts the cost. */
  readonly accept: string
  /** Whether a question about the present state of the drill is free, because one was already counted. */
  readonly isCounted: () => Promise<boolean>
  readonly count: () => Promise<void>
}
