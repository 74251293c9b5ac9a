/** Draws a sequence diagram: a line for each component, an arrow for each message, and time running down. */
import { useRef } from 'preact/hooks'
import { shortDuration } from '#shared/format.ts'
import { Table } from '#shared/table.ts'
import type { PictureView, ViewProps } from '../../../pictures/picture.ts'
import { textIn } from '../../file/figure.ts'
import { DiagramText } from '../DiagramText.tsx'
import type { Sequence, SequenceRow } from './data.ts'
import { STRINGS } from './strings.ts'
import '../../../pictures/pictures.css'
import '../diagrams.css'

interface RowProps extends ViewProps<Sequence> {
  readonly row: SequenceRow
}

const Label = ({ row: { text, count }, language }: RowProps) => (
  <span>
    <DiagramText text={text} language={language} />
    {count > 1 && <b> ×{count}</b>}
  </span>
)

/** A repeated message has the times of its first and its last occurrence. */
const timeOf = ({ at, lastAt }: SequenceRow): string =>
  [...new Set([at, lastAt].filter((time) => time !== undefined).map(shortDuration))].join('–\n')

function Row(props: RowProps) {
  const { from, to, count, isBad } = props.row
  const place = (actor: number): number => (actor + 0.5) / props.data.actors.length
  return (
    <div
      class="sequence-row"
      data-state={count === 0 ? 'unsent' : isBad ? 'bad' : 'sent'}
      data-direction={from === to ? 'self' : from < to ? 'right' : 'left'}
      style={{ '--left': place(Math.min(from, to)), '--right': place(Math.max(from, to)) }}
    >
      <small>{timeOf(props.row)}</small>
      <p>
        <Label {...props} />
      </p>
      {from !== to && <i />}
    </div>
  )
}

function Graphic(props: ViewProps<Sequence>) {
  const { data, language } = props
  const strings = STRINGS[language]
  // A setting with fewer messages keeps the height, so that the controls stay under the pointer.
  const mostRows = useRef(1)
  mostRows.current = Math.max(mostRows.current, data.rows.length)
  return (
    <div class="sequence" role="img" aria-label={strings.title} style={{ '--actors': data.actors.length }}>
      <div class="sequence-actors">
        {data.actors.map(({ label, note, isDown }, index) => (
          <div key={index} class={isDown ? 'is-down' : undefined}>
            <b>{textIn(label, language)}</b>
            <small>
              <DiagramText text={isDown ? strings.down : note} language={language} />
            </small>
          </div>
        ))}
      </div>
      <div class="sequence-rows" style={{ '--rows': String(mostRows.current) }}>
        {data.rows.map((row) => (
          <Row key={row.id} {...props} row={row} />
        ))}
      </div>
      <div class="sequence-legend">
        <small>↓ {strings.time}</small>
        <small data-state="sent">{strings.sent}</small>
        <small data-state="unsent">{strings.unsent}</small>
      </div>
    </div>
  )
}

function Text(props: ViewProps<Sequence>) {
  const { data, language } = props
  const strings = STRINGS[language]
  const names = data.actors.map(({ label }) => textIn(label, language))
  const notes = data.actors.map(({ note, isDown }) => (isDown ? strings.down : textIn(note, language)))
  const rows = data.rows.map((row) => [
    timeOf(row) || strings[row.count === 0 ? 'unsent' : 'sent'],
    names[row.from],
    names[row.to],
    <Label key={row.id} {...props} row={row} />,
  ])
  return (
    <>
      <p>
        <DiagramText
          language={language}
          text={notes.flatMap((note, index) => (note ? `${names[index]}: ${note}` : [])).join(' · ')}
        />
      </p>
      <Table label={strings.title} columns={[strings.time, ...strings.columns]} rows={rows} />
    </>
  )
}

export const view: PictureView<Sequence> = { Graphic, Text }
