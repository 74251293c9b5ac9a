/** A figure's controls: a slider or a group of radio buttons for each setting, and its buttons. */
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { InlineCode } from '../../../ui/InlineCode.tsx'
import { isWaiting } from '../file/conditions.ts'
import type { Button, Setting } from '../file/figure.ts'
import type { ViewProps } from './wording.ts'

/** The choice is kept here, so that the control moves before the worker has answered. */
function SettingControl({
  setting,
  frame,
  translate,
  perform,
}: ViewProps & { readonly setting: Setting }): JSX.Element {
  const [chosen, setChosen] = useState(frame.choices[setting.name]!)
  const choose = (option: number): void => {
    setChosen(option)
    perform({ type: 'choose', control: setting.name, option })
  }
  const label = translate(setting.label)
  const labels = setting.options.map((option) => translate(option.label))
  // A field named `firstChild` would hide that property of its form.
  const groupName = `setting-${setting.name}`
  const heading = (
    <span class="live-label">
      <InlineCode text={label} />
    </span>
  )
  if (setting.slider)
    return (
      <label class="live-setting">
        {heading}
        <span class="live-slider">
          <input
            type="range"
            min={0}
            max={labels.length - 1}
            value={chosen}
            aria-valuetext={labels[chosen]}
            onInput={({ currentTarget }) => choose(currentTarget.valueAsNumber)}
          />
          <b aria-hidden="true">{labels[chosen]}</b>
        </span>
      </label>
    )
  return (
    <div class="live-setting" role="radiogroup" aria-label={label.replaceAll('`', '')}>
      {heading}
      <span class="live-options">
        {labels.map((text, index) => (
          <label key={text}>
            <input type="radio" name={groupName} checked={index === chosen} onChange={() => choose(index)} />
            {text}
          </label>
        ))}
      </span>
    </div>
  )
}

/** Everything that a button can say. */
function labelsOf({ strings, translate }: ViewProps, { label, undo, waitFor }: Button): readonly string[] {
  const labels = [label, undo?.label ?? '', undo?.final ? strings.runAgain : ''].map(translate)
  return waitFor ? labels.map((text) => text + strings.notYet) : labels
}

/** A form of its own keeps the radio buttons apart from those of other figures. */
export function Controls(props: ViewProps): JSX.Element {
  const { figure, frame, strings, translate, perform } = props
  return (
    <form class="live-controls" autocomplete="off" onSubmit={(event) => event.preventDefault()}>
      {figure.settings.map((setting) => (
        <SettingControl key={setting.name} {...props} setting={setting} />
      ))}
      <div class="live-actions">
        {figure.buttons.map((button) => {
          const { name, label, undo } = button
          const waits = isWaiting(button, frame.measures)
          const offered = frame.pressed.includes(name) ? undo : undefined
          const isOver = undo?.final && frame.measures.after === `${name}.undo`
          return (
            <button
              key={name}
              type="button"
              class={offered && 'is-on'}
              data-labels={labelsOf(props, button).join('\n')}
              aria-disabled={waits || undefined}
              onClick={() => waits || perform({ type: 'press', control: name })}
            >
              {isOver ? strings.runAgain : translate(offered?.label ?? label)}
              {waits && strings.notYet}
            </button>
          )
        })}
      </div>
    </form>
  )
}
