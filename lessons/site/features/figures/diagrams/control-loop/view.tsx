/** Draws the desired and the actual state, and below them the controller with its rules. */

import { ControllerBox } from '../../../pictures/ControllerBox.tsx'
import type { PictureView, ViewProps } from '../../../pictures/picture.ts'
import { textIn } from '../../file/figure.ts'
import { DiagramText, joinedTexts } from '../DiagramText.tsx'
import type { ControlLoop } from './data.ts'
import { STRINGS } from './strings.ts'
import '../../../pictures/pictures.css'
import '../diagrams.css'

function State({ data, language, side }: ViewProps<ControlLoop> & { readonly side: 'desired' | 'actual' }) {
  const { label, value, isBad } = data[side]
  return (
    <p class={isBad ? 'is-bad' : undefined}>
      <small>
        {STRINGS[language][side]} · <DiagramText text={label} language={language} />
      </small>{' '}
      <b>
        <DiagramText text={value} language={language} />
      </b>
    </p>
  )
}

function Controller({ data: { controller, isDown, rules }, language }: ViewProps<ControlLoop>) {
  const strings = STRINGS[language]
  const shown = rules.map(({ condition, action, applies, isBad, count }) => ({
    condition: textIn(condition, language),
    action: textIn(action, language),
    applies,
    isBad,
    status: count > 0 ? strings.done(count) : applies ? strings.applies : '',
  }))
  return <ControllerBox name={joinedTexts(language, controller, isDown ? strings.down : '')} rules={shown} />
}

function Graphic(props: ViewProps<ControlLoop>) {
  const strings = STRINGS[props.language]
  return (
    <div class="control-loop" data-down={props.data.isDown || undefined}>
      <State {...props} side="desired" />
      <State {...props} side="actual" />
      <small aria-hidden="true">
        <i />
        {strings.reads}
      </small>
      <small aria-hidden="true">
        <i />
        {strings.observes}
        <i />
        {strings.acts}
      </small>
      <Controller {...props} />
    </div>
  )
}

const Text = (props: ViewProps<ControlLoop>) => (
  <>
    <State {...props} side="desired" />
    <State {...props} side="actual" />
    <Controller {...props} />
  </>
)

export const view: PictureView<ControlLoop> = { Graphic, Text }
