/**
 * Draws each request as a track that runs through open gates, and ends at a closed one. Every part has a place along
 * the tracks and one across them, so that the styles can turn the whole drawing on a narrow screen.
 */

import { lookOf } from '#shared/box-shapes.ts'
import { Table } from '#shared/table.ts'
import type { Language } from '../../../../platform/language.ts'
import type { Tone } from '../../../pictures/ObjectCard.tsx'
import type { PictureView, ViewProps } from '../../../pictures/picture.ts'
import { textIn } from '../../file/figure.ts'
import { DiagramText, joinedTexts } from '../DiagramText.tsx'
import { LabelledBox } from '../LabelledBox.tsx'
import type { Crossing, Pipeline, PipelineGate, PipelineRequest, Verdict } from './data.ts'
import '../../../pictures/pictures.css'
import '../diagrams.css'

const EN = {
  title: 'What happens at each step',
  step: 'Step',
  result: 'Result',
  verdicts: {
    pass: 'Passes',
    stop: 'Is stopped',
    wait: 'Waits',
    skip: 'Skips this step',
    end: 'Ends here',
    unreached: 'Not reached',
  },
}

const ZH_CN: typeof EN = {
  title: '每一步发生了什么',
  step: '步骤',
  result: '结果',
  verdicts: { pass: '通过', stop: '被拦下', wait: '等待', skip: '跳过这一步', end: '到此结束', unreached: '未到达' },
}

const STRINGS = { en: EN, 'zh-cn': ZH_CN } as const

const LOOKS: Readonly<Record<Verdict, { readonly sign: string; readonly tone: Tone }>> = {
  pass: { sign: '✓', tone: 'good' },
  stop: { sign: '✕', tone: 'bad' },
  wait: { sign: '…', tone: 'warning' },
  end: { sign: '●', tone: 'changed' },
  skip: { sign: '', tone: 'neutral' },
  unreached: { sign: '', tone: 'neutral' },
}

/** The lines of the grid. Before each gate, one is left free for the caption of a frame. */
const alongOf = (gate: number): number => 2 * gate + 3
const GATES_ACROSS = 2

const placeOf = (along: number | string, across: number) => ({ '--along': String(along), '--across': String(across) })

interface PartProps {
  readonly language: Language
  readonly index: number
}

/** Neighbouring gates with the same `within` share a frame. */
function Frames({ gates, language }: { readonly gates: readonly PipelineGate[]; readonly language: Language }) {
  const captions = [...gates.map(({ within }) => textIn(within, language)), '']
  const frames = captions.map((caption, first) => {
    if (caption === '' || caption === captions[first - 1]) return null
    const end = captions.findIndex((other, index) => index > first && other !== caption)
    return (
      <div
        key={first}
        class={`pipeline-frame ${lookOf(gates[first]!.withinShape).shapeClass}`}
        style={placeOf(`${alongOf(first) - 1} / ${alongOf(end) - 1}`, 1)}
      >
        <b>
          <DiagramText text={caption} language={language} />
        </b>
      </div>
    )
  })
  return <>{frames}</>
}

const GateCard = ({ gate: { label, note, shape }, language, index }: PartProps & { readonly gate: PipelineGate }) => (
  <LabelledBox
    label={label}
    note={note.text}
    language={language}
    shape={shape}
    class={`pipeline-gate tone-${note.is ?? 'neutral'}`}
    style={placeOf(alongOf(index), GATES_ACROSS)}
  />
)

const Doors = ({ verdict, text, language, index, across }: PartProps & Crossing & { readonly across: number }) => (
  <div class={`pipeline-crossing is-${verdict} tone-${LOOKS[verdict].tone}`} style={placeOf(alongOf(index), across)}>
    <i role="img" aria-label={STRINGS[language].verdicts[verdict]} data-sign={LOOKS[verdict].sign} />
    <span>
      <DiagramText text={text} language={language} />
    </span>
  </div>
)

function Track({ request, language, index }: PartProps & { readonly request: PipelineRequest }) {
  const { label, note, shape, crossings, isThrough, result } = request
  const across = GATES_ACROSS + 1 + index
  return (
    <>
      <LabelledBox
        label={label}
        note={note.text}
        language={language}
        shape={shape}
        class={`pipeline-request tone-${note.is ?? 'changed'}`}
        style={placeOf(1, across)}
      />
      {crossings.map((crossing, gate) => (
        <Doors key={gate} {...crossing} language={language} index={gate} across={across} />
      ))}
      {result.text !== '' && (
        <div
          class={`labelled-box pipeline-result tone-${result.is ?? 'neutral'}${isThrough ? ' is-reached' : ''}`}
          style={placeOf(alongOf(crossings.length) - 1, across)}
        >
          <b>
            <DiagramText text={result.text} language={language} />
          </b>
        </div>
      )}
    </>
  )
}

function Graphic({ data: { gates, requests }, language }: ViewProps<Pipeline>) {
  return (
    <div class="pipeline-picture" style={{ '--gates': String(gates.length), '--requests': String(requests.length) }}>
      <Frames gates={gates} language={language} />
      {gates.map((gate, index) => (
        <GateCard key={index} gate={gate} language={language} index={index} />
      ))}
      {requests.map((request, index) => (
        <Track key={index} request={request} language={language} index={index} />
      ))}
    </div>
  )
}

function Text({ data: { gates, requests }, language }: ViewProps<Pipeline>) {
  const strings = STRINGS[language]
  const describe = ({ verdict, text }: Crossing): string => joinedTexts(language, strings.verdicts[verdict], text)
  const rows = gates.map(({ within, label, note }, index) => [
    joinedTexts(language, within, label, note.text),
    ...requests.map(({ crossings }) => describe(crossings[index]!)),
  ])
  const results = requests.map(({ result }) => joinedTexts(language, result.text))
  return (
    <Table
      label={strings.title}
      columns={[strings.step, ...requests.map(({ label, note }) => joinedTexts(language, label, note.text))]}
      rows={results.some(Boolean) ? [...rows, [strings.result, ...results]] : rows}
    />
  )
}

export const view: PictureView<Pipeline> = { Graphic, Text }
