/** Draws a store as a cylinder, or as cards, with a row for each key and a column for each revision, and its readers below it. */
import { Table } from '#shared/table.ts'
import type { Language } from '../../../../platform/language.ts'
import type { PictureView, ViewProps } from '../../../pictures/picture.ts'
import { DiagramText, joinedTexts } from '../DiagramText.tsx'
import { LabelledBox } from '../LabelledBox.tsx'
import type { Revision, StoreData, StoredValue, StoreReader } from './data.ts'
import '../../../pictures/pictures.css'
import '../diagrams.css'

const EN = { absent: 'none', deleted: 'deleted', value: 'Value' }

const ZH_CN: typeof EN = { absent: '无', deleted: '已删除', value: '值' }

const STRINGS = { en: EN, 'zh-cn': ZH_CN } as const

const ABSENT: StoredValue = { text: '' }

const shownText = ({ text, isChanged }: StoredValue, language: Language): StoredValue['text'] =>
  text === '' ? STRINGS[language][isChanged ? 'deleted' : 'absent'] : text

/** The rows of the grid: the headings, the keys outside the store, the cylinder's lid, its keys and its bottom. */
function rowsOf({ keys }: StoreData) {
  const outside = keys.filter((key) => key.outside)
  const inside = keys.filter((key) => !key.outside)
  const lid = outside.length + 2
  const ofKeys = keys.map((key) => (key.outside ? 2 + outside.indexOf(key) : lid + 1 + inside.indexOf(key)))
  return { lid, ofKeys, end: keys.length + 4 }
}

interface ColumnProps {
  readonly revision: Revision
  readonly rows: readonly number[]
  readonly column: number
  readonly age: 'past' | 'present' | 'copy'
  readonly language: Language
  /** The first row whose values are records. */
  readonly recordsFrom: number
}

const Column = ({ revision: { heading, values }, rows, column, age, language, recordsFrom }: ColumnProps) => (
  <>
    <b class={`store-heading is-${age}`} style={{ gridArea: `1 / ${column}` }}>
      <DiagramText text={heading} language={language} />
    </b>
    {values.slice(0, rows.length).map((value, key) => (
      <div
        key={key}
        class={`labelled-box store-value is-${age} tone-${value.is ?? (value.isChanged ? 'changed' : 'neutral')}${rows[key]! >= recordsFrom ? ' shape-record' : ''}`}
        data-changed={value.isChanged || undefined}
        data-absent={value.text === '' || undefined}
        style={{ gridArea: `${rows[key]} / ${column}` }}
      >
        <span>
          <DiagramText text={shownText(value, language)} language={language} />
        </span>
      </div>
    ))}
  </>
)

const Reader = ({ label, shape, asks, through, gets, language }: StoreReader & { readonly language: Language }) => (
  <div class="store-reader">
    <div class="store-read">
      {through.text !== '' && (
        <LabelledBox label={through.text} language={language} class={`tone-${through.is ?? 'changed'}`} />
      )}
      {asks.text !== '' && (
        <span>
          <DiagramText text={asks.text} language={language} />
        </span>
      )}
    </div>
    <LabelledBox
      label={label}
      note={gets.text}
      shape={shape}
      language={language}
      class={`tone-${gets.is ?? 'neutral'}`}
    />
  </div>
)

const MIN_COLUMN_WIDTH = 80

function Graphic({ data, language, width }: ViewProps<StoreData>) {
  const { label, keys, next, copy, readers } = data
  const { lid, ofKeys, end } = rowsOf(data)
  const hasNext = next !== ''
  const room = Math.floor(width / MIN_COLUMN_WIDTH) - 1 - Number(hasNext) - Number(copy !== undefined)
  const revisions = data.revisions.slice(-Math.max(1, room))
  const columns = Math.max(1, revisions.length + Number(hasNext))
  return (
    <div class={`store-picture is-${data.shape}`}>
      <div class="store-grid" style={{ '--columns': String(columns) }}>
        <div
          class={data.shape === 'disk' ? 'shape-disk' : 'store-panel'}
          style={{ gridArea: `${lid} / 1 / ${end} / -1` }}
        />
        <b class="store-label" style={{ gridArea: `${lid} / 1 / auto / -1` }}>
          <DiagramText text={label} language={language} />
        </b>
        {keys.map((key, index) => (
          <span key={index} class="store-key" style={{ gridArea: `${ofKeys[index]} / 1` }}>
            <DiagramText text={key.label} language={language} />
          </span>
        ))}
        {revisions.map((revision, index) => (
          <Column
            key={index}
            revision={revision}
            rows={ofKeys}
            column={index + 2}
            recordsFrom={data.shape === 'records' ? lid : end}
            age={revision === revisions.at(-1) ? 'present' : 'past'}
            language={language}
          />
        ))}
        {hasNext && (
          <div
            class="labelled-box store-value tone-neutral"
            data-absent
            style={{ gridArea: `${lid + 1} / ${columns + 1} / ${end - 1}` }}
          >
            <span>
              <DiagramText text={next} language={language} />
            </span>
          </div>
        )}
        {copy && <div class="store-copy" style={{ gridArea: `1 / ${columns + 2} / ${end}` }} />}
        {copy && (
          <Column revision={copy} rows={ofKeys} column={columns + 2} recordsFrom={end} age="copy" language={language} />
        )}
      </div>
      <div class="store-readers">
        {readers.map((reader, index) => (
          <Reader key={index} {...reader} language={language} />
        ))}
      </div>
    </div>
  )
}

function Text({ data: { label, keys, revisions, next, copy, readers }, language }: ViewProps<StoreData>) {
  const columns = copy ? [...revisions, copy] : revisions
  const name = joinedTexts(language, label)
  return (
    <>
      <Table
        label={name}
        columns={[name, ...columns.map(({ heading }) => joinedTexts(language, heading) || STRINGS[language].value)]}
        rows={keys.map((key, index) => [
          joinedTexts(language, key.label),
          ...columns.map(({ values }) => joinedTexts(language, shownText(values[index] ?? ABSENT, language))),
        ])}
      />
      {next !== '' && <p>{joinedTexts(language, next)}</p>}
      {readers.map((reader, index) => (
        <p key={index}>
          {joinedTexts(language, reader.label, reader.asks.text, reader.through.text, reader.gets.text)}
        </p>
      ))}
    </>
  )
}

export const view: PictureView<StoreData> = { Graphic, Text }
