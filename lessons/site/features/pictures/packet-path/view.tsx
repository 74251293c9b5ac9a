/** Draws the path of a packet: its steps on each host, and its headers at the current step. */
import { useEffect, useState } from 'preact/hooks'
import { Table } from '#shared/table.ts'
import { Choice } from '../Choice.tsx'
import { Banner } from '../ObjectCard.tsx'
import type { PictureView, ViewProps } from '../picture.ts'
import type { PacketPath } from './data.ts'
import { receiversOf } from './journey.ts'
import { PacketFigure } from './PacketFigure.tsx'
import { Rail } from './Rail.tsx'
import { changesOf, StepDetail } from './StepDetail.tsx'
import type { Header, Step } from './steps.ts'
import { type PacketStrings, STRINGS } from './strings.ts'
import '../pictures.css'

const STEP_MILLIS = 1100

function Controls({ data, language, options, setOptions }: ViewProps<PacketPath | undefined>) {
  if (!data) return null
  const strings = STRINGS[language]
  const sources = data.sources.map((one) => (one.value === 'outside' ? { ...one, label: strings.outside } : one))
  // The other side of the cluster's edge has other targets, and a Pod cannot be its own target.
  const keepsTarget = (from: string) =>
    from !== 'outside' && data.from !== 'outside' && !`/${from}`.endsWith(`/${data.to.split(':')[0]}`)
  const chooseSource = (from: string) => setOptions({ from, to: keepsTarget(from) ? data.to : '' })
  return (
    <>
      <Choice label={strings.from} value={data.from} choices={sources} onChange={chooseSource} />
      <Choice label={strings.to} value={data.to} choices={data.targets} onChange={(to) => setOptions({ to })} />
      <button
        type="button"
        title={strings.againHint}
        onClick={() => setOptions({ attempt: (options.attempt ?? 0) + 1 })}
      >
        {strings.again}
      </button>
    </>
  )
}

const Verdict = ({ data, strings }: { readonly data: PacketPath; readonly strings: PacketStrings }) => (
  <Banner tone={data.outcome === 'answered' ? 'good' : 'bad'}>
    {data.missing.length > 0 && <p class="packet-missing">{strings.missing(data.missing)}</p>}
    <b>{strings.outcomes[data.outcome]}</b>
    {' · '}
    {data.outcome === 'unresolved' ? strings.unresolved(data.explanation) : <span lang="en">{data.explanation}</span>}
  </Banner>
)

/** The step that explains the most: the one that stops the packet, or else the first that changes it. */
const keyStep = (steps: readonly Step[], isStopped: boolean): number =>
  isStopped
    ? steps.length - 1
    : Math.max(
        0,
        steps.findIndex(({ changes }) => changes.length > 0),
      )

function Walkthrough({ data, strings }: { readonly data: PacketPath; readonly strings: PacketStrings }) {
  const [wantsReply, setReply] = useState(false)
  const [chosen, setChosen] = useState<number>()
  const [isPlaying, setPlaying] = useState(false)
  const isReply = wantsReply && data.reply.length > 0
  const steps = isReply ? data.reply : data.request
  const isStopped = isReply ? data.isReplyStopped : !data.hasArrived
  const last = steps.length - 1
  const current = Math.min(chosen ?? keyStep(steps, isStopped), last)
  useEffect(() => {
    if (!isPlaying) return
    if (current >= last) return setPlaying(false)
    const timer = setTimeout(() => setChosen(current + 1), STEP_MILLIS)
    return () => clearTimeout(timer)
  }, [isPlaying, current, last])
  const select = (index: number | undefined) => {
    setPlaying(false)
    setChosen(index === undefined ? index : Math.max(0, Math.min(index, last)))
  }
  const togglePlaying = () => {
    if (!isPlaying && (chosen === undefined || current === last)) setChosen(0)
    setPlaying(!isPlaying)
  }
  const showDirection = (toReply: boolean) => {
    setReply(toReply)
    select(undefined)
  }
  return (
    <div class="packet-path">
      <Rail steps={steps} current={current} isReply={isReply} isStopped={isStopped} strings={strings} select={select} />
      <div class="packet-side">
        <div class="packet-player">
          <fieldset class="picture-toggle" aria-label={strings.direction}>
            <button type="button" aria-pressed={!isReply} onClick={() => showDirection(false)}>
              {strings.request}
            </button>
            <button
              type="button"
              aria-pressed={isReply}
              disabled={data.reply.length === 0}
              onClick={() => showDirection(true)}
            >
              {strings.reply}
            </button>
          </fieldset>
          <button type="button" aria-label={strings.previous} onClick={() => select(current - 1)}>
            ‹
          </button>
          <span>{`${current + 1}/${steps.length}`}</span>
          <button type="button" aria-label={strings.next} onClick={() => select(current + 1)}>
            ›
          </button>
          <button type="button" onClick={togglePlaying}>
            {isPlaying ? strings.pause : strings.play}
          </button>
        </div>
        <StepDetail step={steps[current]!} isReply={isReply} strings={strings} />
      </div>
    </div>
  )
}

/** In a figure with a focus, the packet moves by itself, and the narration explains the steps. */
function Graphic({ data, language, stage, width }: ViewProps<PacketPath>) {
  const strings = STRINGS[language]
  if (stage !== undefined && data.map?.moments[stage])
    return (
      <div class="packet-picture">
        <PacketFigure map={data.map} stage={stage} width={width} strings={strings} />
      </div>
    )
  return (
    <div class="packet-picture">
      <Verdict data={data} strings={strings} />
      {data.request.length > 0 && (
        <Walkthrough key={`${data.from} ${data.to} ${data.outcome}`} data={data} strings={strings} />
      )}
    </div>
  )
}

const headerText = ({ source, destination }: Header): string => `${source} → ${destination}`

const packetText = ({ header, tunnel }: Step): string =>
  tunnel ? `${tunnel.name} ${headerText(tunnel.outer)} [${headerText(header)}]` : headerText(header)

function Text({ data, language, stage = 0 }: ViewProps<PacketPath>) {
  const strings = STRINGS[language]
  const rowsOf = (steps: readonly Step[], isReply: boolean) =>
    steps.map((step) => [
      isReply ? strings.reply : strings.request,
      step.node || strings.outside,
      [step.title, ...changesOf(step, isReply).map((change) => `(${strings.tags[change]})`)].join(' '),
      packetText(step),
      step.lines.join('; '),
    ])
  const rows = [...rowsOf(data.request, false), ...rowsOf(data.reply, true)]
  return (
    <>
      <Verdict data={data} strings={strings} />
      {data.map && data.map.connections > 1 && (
        <p>{`${strings.map.receivers} ${receiversOf(data.map.moments, stage).join(', ')}`}</p>
      )}
      {rows.length > 0 && <Table label={strings.packet} columns={strings.columns} rows={rows} />}
    </>
  )
}

export const view: PictureView<PacketPath> = {
  Graphic,
  Text,
  Controls,
  empty: {
    en: 'A trace needs a running Pod, and a Service or a second Pod to connect to.',
    'zh-cn': '追踪数据包需要一个正在运行的 Pod，以及作为连接目标的 Service 或另一个 Pod。',
  },
  emptyCommand: 'kubectl apply -f web.yaml',
}
