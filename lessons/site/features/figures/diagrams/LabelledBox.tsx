/** A box of the diagrams `pipeline` and `store`. */
import type { JSX } from 'preact'
import { type BoxShape, lookOf } from '#shared/box-shapes.ts'
import type { Language } from '../../../platform/language.ts'
import { ActorCircle } from '../../../ui/cluster/ActorCircle.tsx'
import type { Text } from '../file/figure.ts'
import { DiagramText } from './DiagramText.tsx'

interface LabelledBoxProps {
  readonly label: Text
  readonly note?: Text
  readonly language: Language
  readonly shape?: BoxShape | undefined
  readonly class: string
  readonly style?: JSX.CSSProperties
}

export function LabelledBox({ label, note = '', language, shape, ...attributes }: LabelledBoxProps): JSX.Element {
  const { shapeClass, actorIcon } = lookOf(shape)
  return (
    <div {...attributes} class={`labelled-box ${attributes.class} ${shapeClass}`}>
      {actorIcon && <ActorCircle icon={actorIcon} />}
      <b>
        <DiagramText text={label} language={language} />
      </b>
      <span>
        <DiagramText text={note} language={language} />
      </span>
    </div>
  )
}
