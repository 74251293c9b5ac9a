/** The steps of the open essay with their elements, which code-blocks.ts collects. */

import { reportBug } from '../../platform/failures.ts'
import { pageLanguage } from '../../platform/language.ts'
import { dismissNotice, getState, notify, setFileOffer } from '../../session/state.ts'
import { runningOrigin } from '../../session/workspace-session.ts'
import { STRINGS } from '../../ui/strings.ts'
import { stepsQueries } from './ask.ts'
import type { LessonStep } from './model.ts'

export const PAGE_STEPS: LessonStep[] = []

/** The line or the file block of each step. */
export const STEP_ELEMENTS: HTMLElement[] = []

/** The place for the live output of each command. */
export const OUTPUT_ELEMENTS: Map<number, HTMLElement> = new Map()

/** Returns the position of the step. */
export function registerStep(element: HTMLElement, step: LessonStep): number {
  STEP_ELEMENTS.push(element)
  return PAGE_STEPS.push(step) - 1
}

/** Clears the notices, which are about the present cluster. Returns false if the page must not change that cluster now. */
export function beginChange(): boolean {
  // The unsaved text of `vi` or `kubectl edit` is not in the session, so Undo could not bring it back.
  if (getState().frame?.editing !== undefined) {
    notify(STRINGS[pageLanguage()].closeEditorFirst)
    return false
  }
  dismissNotice()
  setFileOffer(undefined)
  return true
}

/** Starts the cluster again, and brings it to the point just before that step. */
export function catchUp(to: number, { runsStep = false } = {}): void {
  const { preset, seed } = runningOrigin() ?? {}
  if (preset === undefined || seed === undefined || !beginChange()) return
  stepsQueries.catchUp({ preset, seed }, { steps: PAGE_STEPS, to, runsStep }).catch(reportBug)
}

let clicked: number | undefined

export function noteClick(step: number): void {
  clicked = step
}

/** The position of the step whose button was pressed since the last call. */
export function takeClickedStep(): number | undefined {
  const step = clicked
  clicked = undefined
  return step
}
