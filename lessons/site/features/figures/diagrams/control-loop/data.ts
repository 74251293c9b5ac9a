/** Reads a controller's desired and actual state, and counts what it has done since the reader's last input. */

import type { PictureInFigure } from '../../../pictures/picture.ts'
import type { Text } from '../../file/figure.ts'
import { fillText } from '../../file/placeholders.ts'
import { measuresOf } from '../../run/measures.ts'
import type { FigureRun } from '../../run/state.ts'
import { isSetAndMet, isTriggeredBy } from '../triggers/matching.ts'
import { occurrencesIn } from '../triggers/occurrences.ts'

interface LoopState {
  readonly label: Text
  readonly value: Text
  readonly isBad: boolean
}

interface LoopRule {
  /** Its index in the file's `rules`. */
  readonly id: number
  readonly condition: Text
  readonly action: Text
  readonly applies: boolean
  readonly isBad: boolean
  readonly count: number
}

export interface ControlLoop {
  readonly controller: Text
  readonly isDown: boolean
  readonly desired: LoopState
  readonly actual: LoopState
  readonly rules: readonly LoopRule[]
}

export function diagramData(run: FigureRun): ControlLoop {
  const { controller, downIf, desired, actual, rules } = run.figure.show.picture!['control-loop']!
  const measures = measuresOf(run)
  const isDown = isSetAndMet(measures, downIf)
  const earlier = run.ticksSinceInput === 0 ? [] : (run.picture!.data as ControlLoop).rules
  // What the reader's own command has done is not the controller's action.
  const occurrences = rules.some(({ on }) => on) ? occurrencesIn(run).filter(({ isByReader }) => !isByReader) : []
  const stateOf = ({ label, value, badIf }: typeof desired): LoopState => ({
    label: fillText(label, measures),
    value: fillText(value, measures),
    isBad: isSetAndMet(measures, badIf),
  })
  const ruleOf = (rule: (typeof rules)[number], id: number): LoopRule => ({
    id,
    condition: fillText(rule.if, measures),
    action: fillText(rule.action, measures),
    applies: !isDown && isSetAndMet(measures, rule.when),
    isBad: rule.bad,
    count:
      (earlier.find((one) => one.id === id)?.count ?? 0) + occurrences.filter((one) => isTriggeredBy(rule, one)).length,
  })
  return {
    controller: fillText(controller, measures),
    isDown,
    desired: stateOf(desired),
    actual: stateOf(actual),
    rules: rules.flatMap((rule, id) => (isSetAndMet(measures, rule.only) ? ruleOf(rule, id) : [])),
  }
}

export const inFigure: PictureInFigure<ControlLoop> = {
  measures: ({ rules }) => ({ actions: rules.map(({ count }) => count).join('/') }),
}
