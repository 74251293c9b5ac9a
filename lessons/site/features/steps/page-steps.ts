/** The steps of the open essay with their elements, which page/type-buttons.ts collects. */
import { catchUpTo } from '../../session/connection.ts'
import type { LessonStep } from './model.ts'

export const PAGE_STEPS: LessonStep[] = []

/** The line or the file block of each step. */
export const STEP_ELEMENTS: HTMLElement[] = []

export function registerStep(element: HTMLElement, step: LessonStep): void {
  PAGE_STEPS.push(step)
  STEP_ELEMENTS.push(element)
}

/** Brings the cluster to the point just before that step. */
export const catchUp = (to: number, { runsStep = false } = {}): void => catchUpTo({ steps: PAGE_STEPS, to, runsStep })

let clicked: number | undefined

export function noteClick(element: HTMLElement): void {
  clicked = STEP_ELEMENTS.indexOf(element)
}

/** The position of the step whose button was pressed since the last call. */
export function takeClickedStep(): number | undefined {
  const step = clicked
  clicked = undefined
  return step
}
