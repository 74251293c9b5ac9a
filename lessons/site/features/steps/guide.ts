/**
 * The page's shared state about the reader's progress through the steps of an essay. follow.ts keeps it up to date, and the essay's
 * blocks, the notice and the "Why?" panel show it. A step is a command, a file or a pause of the essay. A slip is a way in which the
 * reader has departed from the steps, such as running `kubectl logs web` before the step that creates that Pod.
 */
import { signal } from '@preact/signals-core'
import { useSignal } from '../../platform/use-signal.ts'
import type { Blocked, Progress } from './model.ts'

export interface Guide {
  readonly progress?: Progress | undefined
  /** The reader has closed the notice about a command. This is that command's position among the session's actions. */
  readonly dismissed?: number | undefined
  /** The reader ran a step twice. When they entered the next step, the page first undid the second run. */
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
