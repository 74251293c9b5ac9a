/**
 * The page's shared state about the reader's progress through the steps of an essay. follow.ts keeps it up to date, and the essay's
 * blocks, the notice and the "Why?" panel show it. model.ts defines its terms, such as a slip.
 */
import { signal } from '@preact/signals-core'
import { useSignal } from '../../platform/use-signal.ts'
import type { Blocked, Progress } from './model.ts'

export interface Guide {
  readonly progress?: Progress | undefined
  /** The `slipAction` whose notice the reader has closed. */
  readonly dismissed?: number | undefined
  /** The reader had run a step twice, and the page has removed the second run before the last command. */
  readonly hasUndoneRepeat?: boolean
  /** The step whose button was pressed while another command held the terminal. */
  readonly blocked?: (Blocked & { readonly step: number }) | undefined
}

const guide = signal<Guide>({})

export const currentGuide = (): Guide => guide.peek()

export function changeGuide(change: Guide): void {
  guide.value = { ...currentGuide(), ...change }
}

export const useGuide = (): Guide => useSignal(guide)
