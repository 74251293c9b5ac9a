/** Draws each key of a ConfigMap or a Secret, and the variables and files that it becomes in a Pod. */
import { ClusterDrawing } from '#shared/drawing/drawing.ts'
import { Table } from '#shared/table.ts'
import type { PictureView, ViewProps } from '../picture.ts'
import { podStateText } from '../pod-state-text.ts'
import type { ConfigValues } from './data.ts'
import { configDrawing, keyText, shortened, stateText } from './drawing.ts'
import { STRINGS } from './strings.ts'
import '../pictures.css'

const Graphic = (props: ViewProps<ConfigValues>) => (
  <div class="config-values">
    <ClusterDrawing
      drawing={configDrawing(props)}
      label={STRINGS[props.language].title}
      language={props.language}
      expectedWidth={props.width}
    />
  </div>
)

function Text({ data, language }: ViewProps<ConfigValues>) {
  const strings = STRINGS[language]
  const rows = data.values.map((value) => [
    `${value.kind} ${value.name} ${keyText(value, language)}`,
    shortened(value.stored ?? strings.notFound),
    value.route,
    value.target,
    `${shortened(value.seen ?? '')} (${stateText(value, language)})`,
  ])
  return (
    <>
      <p>{`Pod ${data.pod}: ${podStateText(data, language)}`}</p>
      <Table label={strings.title} columns={strings.columns} rows={rows} />
    </>
  )
}

export const view: PictureView<ConfigValues> = {
  Graphic,
  Text,
  placesActors: true,
  subjectLabel: { en: 'Pod', 'zh-cn': 'Pod' },
  empty: {
    en: 'No Pod takes a value from a ConfigMap or a Secret.',
    'zh-cn': '目前没有 Pod 从 ConfigMap 或 Secret 获取值。',
  },
}
