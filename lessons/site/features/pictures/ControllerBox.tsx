/** Draws a controller as a box with its rules, and highlights those that apply. */
import type { JSX } from 'preact'
import { InlineCode } from '../../ui/InlineCode.tsx'

interface Rule {
  readonly condition: string
  readonly action: string
  readonly applies: boolean
  readonly isBad?: boolean
  readonly status: string
}

export const ControllerBox = ({
  name,
  rules,
}: {
  readonly name: string
  readonly rules: readonly Rule[]
}): JSX.Element => (
  <div>
    <b>{name}</b>
    <ul>
      {rules.map(({ condition, action, applies, isBad, status }, index) => (
        <li key={index} data-applies={applies || undefined} data-bad={isBad || undefined}>
          <span>
            <InlineCode text={condition} />
          </span>
          {' → '}
          <span>
            <InlineCode text={action} />
          </span>{' '}
          <small>{status}</small>
        </li>
      ))}
    </ul>
  </div>
)
