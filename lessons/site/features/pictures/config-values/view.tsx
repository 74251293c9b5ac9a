/** Draws each key of a ConfigMap or a Secret, with arrows to the variables and files that it becomes in a Pod. */
import { Fragment } from 'preact'
import { Table } from '#shared/table.ts'
import { ObjectCard, PodStatus, type Tone, toneOfPod } from '../ObjectCard.tsx'
import type { PictureView, ViewProps } from '../picture.ts'
import type { ConfigValue, ConfigValues } from './data.ts'
import { type ConfigStrings, STRINGS } from './strings.ts'
import '../pictures.css'

interface ValueProps {
  readonly value: ConfigValue
  readonly row: number
  readonly strings: ConfigStrings
}

const TONES: Readonly<Record<ConfigValue['state'], Tone>> = { current: 'good', outdated: 'warning', absent: 'neutral' }
const MAX_LENGTH = 40
/** The first row of the grid holds the name of the Pod. */
const FIRST_ROW = 2

const shortened = (text: string): string => (text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text)

const sourceOf = ({ kind, name, key }: ConfigValue): string => `${kind} ${name} ${key}`

/** A new text makes a new element, which is highlighted as it appears. */
const Value = ({ text = '–' }: { readonly text: string | undefined }) => (
  <span key={text} class="config-value">
    {shortened(text)}
  </span>
)

const SourceCard = ({ value, row, rows, strings }: ValueProps & { readonly rows: number }) => (
  <div class="config-source" style={{ gridRow: `${row} / span ${rows}` }}>
    <ObjectCard
      kind={value.kind}
      name={value.name}
      {...(value.stored === undefined && { status: strings.notFound, tone: 'bad', isMissing: true })}
    >
      <span>{value.key}</span>
      <Value text={value.stored} />
    </ObjectCard>
  </div>
)

const Target = ({ value: { route, state, target, seen }, row, strings }: ValueProps) => (
  <>
    <div class={`config-route is-${state} tone-${TONES[state]}`} style={{ gridRow: row }}>
      {route}
    </div>
    <div class="config-target" style={{ gridRow: row }}>
      <ObjectCard
        kind={route === 'env' || route === 'envFrom' ? strings.variable : strings.file}
        name={target}
        status={strings.states[state]}
        tone={TONES[state]}
        isMissing={state === 'absent'}
      >
        <Value text={seen} />
        <span>{strings.updates[route === 'envFrom' ? 'env' : route]}</span>
      </ObjectCard>
    </div>
  </>
)

function Graphic({ data, language }: ViewProps<ConfigValues>) {
  const strings = STRINGS[language]
  const sources = data.values.map(sourceOf)
  const values = data.values.toSorted((a, b) => sources.indexOf(sourceOf(a)) - sources.indexOf(sourceOf(b)))
  const tone = toneOfPod(data.health)
  return (
    <div class="config-values">
      <div class={`config-pod shape-pod is-${data.health}`} style={{ gridRow: `1 / span ${values.length + 1}` }} />
      <div class={`config-pod-name object-kind tone-${tone}`}>
        <span>
          Pod <span class="shape-name">{data.pod}</span>
        </span>
        <b>
          <PodStatus health={data.health} status={data.status} />
        </b>
      </div>
      {values.map((value, index) => {
        const siblings = values.filter((one) => sourceOf(one) === sourceOf(value))
        const props = { value, strings, row: FIRST_ROW + index }
        return (
          <Fragment key={index}>
            {siblings[0] === value && <SourceCard {...props} rows={siblings.length} />}
            <Target {...props} />
          </Fragment>
        )
      })}
    </div>
  )
}

function Text({ data, language }: ViewProps<ConfigValues>) {
  const strings = STRINGS[language]
  const rows = data.values.map((value) => [
    sourceOf(value),
    shortened(value.stored ?? strings.notFound),
    value.route,
    value.target,
    `${shortened(value.seen ?? '')} (${strings.states[value.state]})`,
  ])
  return (
    <>
      <p>{`Pod ${data.pod}: ${data.status}`}</p>
      <Table label={strings.title} columns={strings.columns} rows={rows} />
    </>
  )
}

export const view: PictureView<ConfigValues> = {
  Graphic,
  Text,
  subjectLabel: { en: 'Pod', 'zh-cn': 'Pod' },
  empty: {
    en: 'No Pod takes a value from a ConfigMap or a Secret.',
    'zh-cn': '目前没有 Pod 从 ConfigMap 或 Secret 获取值。',
  },
}
