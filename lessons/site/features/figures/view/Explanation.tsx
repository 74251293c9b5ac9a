/** What a figure says about itself: its narration, and the YAML and the command that its controls stand for. */
import type { JSX } from 'preact'
import { CommandText } from '../../../ui/CommandText.tsx'
import { InlineCode } from '../../../ui/InlineCode.tsx'
import type { Figure, Setting } from '../file/figure.ts'
import { shortWarning, type ViewProps } from './wording.ts'

/** All lines lie on top of each other, so the longest one decides the height. */
export const Narration = ({ figure, frame, translate }: ViewProps): JSX.Element => (
  <div class="live-story" role="status">
    {figure.narration.map(({ text }, index) => (
      <p key={`${index} ${index === frame.narration}`} class={index === frame.narration ? 'is-shown' : undefined}>
        <InlineCode text={translate(text)} />
      </p>
    ))}
  </div>
)

function SettingYaml({ setting, frame, strings }: ViewProps & { readonly setting: Setting }): JSX.Element {
  const { name, object = '', field, options } = setting
  const subject = object.replace('/', ' ')
  const { yaml } = options[frame.choices[name]!]!
  const absent = strings.absent(field?.split('.').at(-1) ?? subject)
  return (
    <pre>
      <span class="live-comment"># {yaml === '' ? absent : subject}</span>
      {yaml !== '' && `\n${yaml}`}
    </pre>
  )
}

function hasCommands({ settings, buttons }: Figure): boolean {
  const sequences = [
    ...settings.flatMap(({ options }) => options),
    ...buttons,
    ...buttons.flatMap(({ undo }) => undo ?? []),
  ]
  return sequences.some(({ steps }) => steps.some((step) => typeof step === 'string'))
}

export function Code(props: ViewProps): JSX.Element | null {
  const { figure, frame } = props
  const { code, output, events } = figure.show
  const bound = figure.settings.filter(({ object }) => object)
  const showsCommand = output > 0 || hasCommands(figure)
  if (!code || !(bound.length > 0 || showsCommand || events)) return null
  return (
    <div class="live-code">
      {bound.map((setting) => (
        <SettingYaml key={setting.name} {...props} setting={setting} />
      ))}
      {showsCommand && (
        <pre class={`live-command${frame.command === '' ? ' is-empty' : ''}`} style={{ minHeight: `${1 + output}lh` }}>
          <CommandText text={frame.command} />
          {output > 0 && <span class="live-comment">{`\n${frame.output.split('\n').slice(-output).join('\n')}`}</span>}
        </pre>
      )}
      {events && <pre class="live-event">{shortWarning(String(frame.measures.event ?? ''))}</pre>}
    </div>
  )
}
