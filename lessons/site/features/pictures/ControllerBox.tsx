/** Draws a controller as an actor with its rules, and highlights those that apply. */
import type { JSX } from 'preact'
import { CONTROLLER_ICON } from '#shared/box-shapes.ts'
import { ActorCircle } from '../../ui/cluster/ActorCircle.tsx'
import { InlineCode } from '../../ui/InlineCode.tsx'

interface Rule {
  readonly condition: string
  readonly action: string
  readonly applies: boolean
  readonly isBad?: boolean
  readonly status: string
}

interface ControllerProps {
  /** Its name, or the whole actor. */
  readonly name: string | JSX.Element
  readonly rules: readonly Rule[]
}

export const ControllerBox = ({ name, rules }: ControllerProps): JSX.Element => (
  <div class="controller-box">
    {typeof name === 'string' ? (
      <b class="controller-name">
        <ActorCircle icon={CONTROLLER_ICON} />
        {name}
      </b>
    ) : (
      name
    )}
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
