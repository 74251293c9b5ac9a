/** Follows each request of a figure's `pipeline` through its gates, as far as the cluster's present state lets it go. */

import type { BoxShape } from '#shared/box-shapes.ts'
import type { PictureInFigure } from '../../../pictures/picture.ts'
import type { Text } from '../../file/figure.ts'
import type { PipelineDefinition } from '../../file/pipeline-and-store-schema.ts'
import type { Measures } from '../../protocol.ts'
import type { FigureRun } from '../../run/state.ts'
import { chosenCase, filled, measuresWith, type Note } from '../cases.ts'
import { isSetAndMet } from '../triggers/matching.ts'

type WrittenRequest = PipelineDefinition['requests'][number]

export type Verdict = NonNullable<WrittenRequest['at'][number][number]['is']>

/** What a gate does with a request. */
export interface Crossing {
  readonly verdict: Verdict
  readonly text: Text
}

export interface PipelineGate {
  readonly label: Text
  readonly note: Note
  readonly within: Text
  readonly shape: BoxShape | undefined
  readonly withinShape: BoxShape | undefined
}

export interface PipelineRequest {
  readonly label: Text
  readonly note: Note
  readonly shape: BoxShape | undefined
  /** One for each gate. */
  readonly crossings: readonly Crossing[]
  readonly isThrough: boolean
  readonly result: Note
}

export interface Pipeline {
  readonly gates: readonly PipelineGate[]
  readonly requests: readonly PipelineRequest[]
}

const goesOn = ({ verdict }: Crossing): boolean => verdict === 'pass' || verdict === 'skip'

function follow({ label, note, shape, at, result }: WrittenRequest, measures: Measures): PipelineRequest {
  const crossings: Crossing[] = []
  for (const cases of at) {
    const { is = 'pass', text } = chosenCase(cases, measures)
    crossings.push(crossings.every(goesOn) ? { verdict: is, text } : { verdict: 'unreached', text: '' })
  }
  return {
    label: filled(label, measures),
    note: chosenCase(note, measures),
    shape,
    crossings,
    isThrough: crossings.every(goesOn),
    result: chosenCase(result, measures),
  }
}

export function diagramData(run: FigureRun): Pipeline {
  const { values, gates, requests } = run.figure.show.picture!.pipeline!
  const measures = measuresWith(run, values)
  const hasGate = (_item: unknown, index: number): boolean => isSetAndMet(measures, gates[index]!.only)
  return {
    gates: gates.filter(hasGate).map(({ label, note, within = '', shape, withinShape }) => ({
      label: filled(label, measures),
      note: chosenCase(note, measures),
      within: filled(within, measures),
      shape: shape === 'gate' ? undefined : shape,
      withinShape,
    })),
    requests: requests
      .filter(({ only }) => isSetAndMet(measures, only))
      .map((request) => follow({ ...request, at: request.at.filter(hasGate) }, measures)),
  }
}

export const inFigure: PictureInFigure<Pipeline> = {
  measures: ({ requests }) => ({
    passed: requests.map(({ crossings }) => crossings.filter(goesOn).length).join('/'),
    results: requests.map(({ result }) => result.is ?? 'none').join('/'),
  }),
}
