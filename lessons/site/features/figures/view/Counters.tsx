/** A figure's counters, and the table that compares them between the reader's runs. */
import type { JSX } from 'preact'
import { InlineCode } from '../../../ui/InlineCode.tsx'
import { measureIs } from '../file/conditions.ts'
import type { Counter } from '../file/figure.ts'
import type { Measures } from '../protocol.ts'
import { labelAfter } from './counter-label.ts'
import { counterText, type ViewProps } from './wording.ts'

const classOf = ({ measure, badIf }: Counter, measures: Measures): string | undefined =>
  badIf !== undefined && measureIs(measures, measure, badIf) ? 'is-bad' : undefined

export function Counters(props: ViewProps): JSX.Element {
  const { figure, frame, translate } = props
  return (
    <div class="live-counters">
      {figure.counters.map((counter) => {
        const value = counterText(props, counter, frame.measures)
        return (
          <span key={counter.measure} data-measure={counter.measure} class={classOf(counter, frame.measures)}>
            <b>{value}</b> <small>{labelAfter(value, translate(counter.label))}</small>
          </span>
        )
      })}
    </div>
  )
}

export function Results(props: ViewProps): JSX.Element | null {
  const { figure, frame, strings, translate } = props
  if (frame.results.length === 0) return null
  return (
    <table class="live-results">
      <caption>{strings.results}</caption>
      <thead>
        <tr>
          {[...figure.settings, ...figure.counters].map(({ label }) => (
            <th key={translate(label)} scope="col">
              <InlineCode text={translate(label)} />
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {frame.results.map(({ choices, measures }) => (
          <tr key={JSON.stringify(choices)}>
            {figure.settings.map(({ name, options }) => (
              <td key={name}>{translate(options[choices[name]!]!.label)}</td>
            ))}
            {figure.counters.map((counter) => (
              <td key={counter.measure} class={classOf(counter, measures)}>
                {counterText(props, counter, measures)}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}
