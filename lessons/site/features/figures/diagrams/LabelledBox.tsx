/** A box of the diagrams `pipeline` and `store`, in the shape of what its label names. */
import type { JSX } from 'preact'
import { type ShapeName, shapeOfLabel } from '#shared/label-shapes.ts'
import type { Language } from '../../../platform/language.ts'
import { ActorCircle } from '../../../ui/cluster/ActorCircle.tsx'
import { type Text, textIn } from '../file/figure.ts'
import { DiagramText } from './DiagramText.tsx'

interface LabelledBoxProps {
  readonly label: Text
  readonly note?: Text
  readonly language: Language
  /** Replaces the shape that the label has. */
  readonly shape?: ShapeName | undefined
  readonly class: string
  readonly style?: JSX.CSSProperties
}

export function LabelledBox({ label, note = '', language, shape, ...attributes }: LabelledBoxProps): JSX.Element {
  const named = shape ? { name: shape } : shapeOfLabel(textIn(label, 'en'))
  return (
    <div {...attributes} class={`labelled-box ${attributes.class}${named ? ` shape-${named.name}` : ''}`}>
      {named?.icon && <ActorCircle icon={named.icon} />}
      <b>
        <DiagramText text={label} language={language} />
      </b>
      <span>
        <DiagramText text={note} language={language} />
      </span>
    </div>
  )
}
