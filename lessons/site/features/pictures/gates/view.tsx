/**
 * Draws a request that travels through the API server's gates, what each gate found or changed, and the response.
 * `Graphic` draws the result of data.ts, and `Text` lists it as a table.
 */

import { sum } from '#engine/std/lists.ts'
import { Table } from '#shared/table.ts'
import { CommandText } from '../../../ui/CommandText.tsx'
import type { Tone } from '../ObjectCard.tsx'
import type { PictureView, ViewProps } from '../picture.ts'
import { ConsultedCard, SentCard } from './Cards.tsx'
import type { GatesData } from './data.ts'
import type { Finding, Gate, Verdict } from './passage.ts'
import { type GatesStrings, STRINGS } from './strings.ts'
import '../pictures.css'

const LOOKS: Readonly<Record<Verdict, { readonly sign: string; readonly tone: Tone }>> = {
  passed: { sign: '✓', tone: 'good' },
  changed: { sign: '+', tone: 'changed' },
  warned: { sign: '!', tone: 'warning' },
  rejected: { sign: '✕', tone: 'bad' },
  skipped: { sign: '–', tone: 'neutral' },
  unreached: { sign: '', tone: 'neutral' },
}

const SUCCESS_REASONS: Readonly<Record<number, string>> = { 200: 'OK', 201: 'Created', 202: 'Accepted' }

const statusLine = ({ code, reason }: GatesData): string => `${code} ${reason || (SUCCESS_REASONS[code] ?? '')}`

function describe(finding: Finding, strings: GatesStrings): { readonly label: string; readonly text: string } {
  switch (finding.type) {
    case 'user':
      return { label: strings.user, text: finding.name }
    case 'group':
      return { label: strings.allowedBy, text: strings.group(finding.name) }
    case 'grant':
      return { label: strings.allowedBy, text: `${finding.binding} → ${finding.role}` }
    case 'warning':
      return { label: strings.warning, text: finding.message }
    case 'changes':
      return {
        label: finding.plugin,
        text: finding.changes.map(({ field, value }) => `${field}: ${value ?? strings.removed}`).join('; '),
      }
  }
}

interface PartProps {
  readonly data: GatesData
  readonly strings: GatesStrings
  /** The number of gates at which the request has arrived. */
  readonly arrived: number
}

const isFocused = ({ gates }: GatesData): boolean => gates.some(({ cards }) => cards)

const nameOf = ({ phase, plugin }: Gate, strings: GatesStrings): string =>
  plugin ? (strings.plugins[plugin] ?? plugin) : strings.phases[phase]

/** The width of etcd's column for each gate, where the other columns need room for cards. */
const NARROW_COLUMN = 0.14

/** The width of the sent object's column beside a single gate and etcd, which leaves room for long field names. */
const WIDE_COLUMN = 1.5

/** The relative widths of the columns: one for the sent object, if it is drawn, and one for each gate. */
const columnsOf = (data: GatesData): readonly number[] => [
  ...(data.sent ? [data.gates.length > 2 ? 1 : WIDE_COLUMN] : []),
  ...data.gates.map(({ phase }) => (phase === 'storage' && isFocused(data) ? NARROW_COLUMN * data.gates.length : 1)),
]

const templateOf = (data: GatesData): string =>
  columnsOf(data)
    .map((width) => `minmax(0, ${width * 10}fr)`)
    .join(' ')

/** The request's position as a CSS length. A closed gate stops it in front of its middle. */
function positionOf({ data, arrived }: PartProps): string {
  const columns = columnsOf(data)
  const index = arrived - (data.sent ? 0 : 1)
  if (index < 0) return '0.5rem'
  const middle = (100 * (sum(columns.slice(0, index)) + columns[index]! / 2)) / sum(columns)
  const gate = data.gates[arrived - 1]
  if (!gate || gate.phase === 'storage') return `${middle}%`
  return `calc(${middle}% + ${gate.verdict === 'rejected' ? -0.85 : 1.1}rem)`
}

function GateColumn({
  gate,
  strings,
  isReached,
}: {
  readonly gate: Gate
  readonly strings: GatesStrings
  readonly isReached: boolean
}) {
  const verdict = isReached ? gate.verdict : 'unreached'
  const { sign, tone } = LOOKS[verdict]
  return (
    <li class={`gates-gate is-${verdict} tone-${tone}`}>
      <span class={gate.phase === 'storage' ? 'gates-store shape-disk' : 'gates-doors'} aria-hidden="true" />
      <i aria-hidden="true">{sign}</i>
      <span class="gates-name">{nameOf(gate, strings)}</span>
      <span class="visually-hidden">: {strings.verdicts[verdict]}</span>
    </li>
  )
}

function Track(props: PartProps) {
  const { data, strings, arrived } = props
  const verdicts = data.gates.slice(0, arrived).map(({ verdict }) => verdict)
  const decisive = (['rejected', 'warned', 'changed'] as const).find((verdict) => verdicts.includes(verdict))
  return (
    <div class={`gates-track tone-${LOOKS[decisive ?? 'passed'].tone}${arrived === 0 ? ' is-starting' : ''}`}>
      <span class="gates-trail" style={{ width: positionOf(props) }} aria-hidden="true" />
      <ol aria-label={strings.title} style={{ gridTemplateColumns: templateOf(data) }}>
        {data.sent && <li aria-hidden="true" />}
        {data.gates.map((gate, index) => (
          <GateColumn key={gate.plugin ?? gate.phase} gate={gate} strings={strings} isReached={index < arrived} />
        ))}
      </ol>
    </div>
  )
}

/** These change every Pod, and would hide what is special about this one. */
const ROUTINE_PLUGINS = ['ServiceAccount', 'Priority', 'DefaultTolerationSeconds']

const isRoutine = (finding: Finding): boolean => finding.type === 'changes' && ROUTINE_PLUGINS.includes(finding.plugin)

/** A gate with cards shows its findings in them, except for warnings. */
function linesOf({ findings: all, cards }: Gate, strings: GatesStrings) {
  const findings = cards ? all.filter(({ type }) => type === 'warning') : all
  const routine = findings.filter(isRoutine).map((finding) => describe(finding, strings).label)
  const lines = findings
    .filter((finding) => !isRoutine(finding))
    .map((finding) => ({ type: finding.type, ...describe(finding, strings) }))
  return routine.length > 0
    ? [...lines, { type: 'changes' as const, label: strings.routine, text: routine.join(', ') }]
    : lines
}

const FINDING_TONES: Readonly<Record<Finding['type'], Tone>> = {
  user: 'good',
  group: 'good',
  grant: 'good',
  changes: 'changed',
  warning: 'warning',
}

/** What is not known yet keeps its place, so that the picture's height does not change on the way. */
const Findings = ({ data, strings, arrived }: PartProps) => (
  <ul class="gates-findings">
    {data.gates.flatMap((gate, index) =>
      linesOf(gate, strings).map(({ type, label, text }, row) => (
        <li
          key={`${index} ${row}`}
          class={`is-${type} tone-${FINDING_TONES[type]}${index < arrived ? '' : ' is-ahead'}`}
          title={text}
        >
          <b>{label}</b> <code>{text}</code>
        </li>
      )),
    )}
  </ul>
)

function Cards({ data, strings, arrived }: PartProps) {
  const isChanged = data.gates.slice(0, arrived).some(({ findings }) => findings.some(({ type }) => type === 'changes'))
  return (
    <div class="gates-cards" style={{ '--columns': templateOf(data) }}>
      {data.sent && (
        <div class="gates-sent">
          <SentCard object={data.sent} strings={strings} isChanged={isChanged} />
        </div>
      )}
      {data.gates.slice(0, -1).map(({ phase, plugin, verdict, cards = [] }, index) => (
        <div key={plugin ?? phase}>
          {cards.map((card) => (
            <ConsultedCard
              key={`${card.kind} ${card.name}`}
              card={card}
              strings={strings}
              tone={LOOKS[index < arrived ? verdict : 'unreached'].tone}
              cpu={index < arrived ? (data.sent?.cpu ?? 0) : 0}
            />
          ))}
        </div>
      ))}
    </div>
  )
}

/** The card of the sent object takes the place of the command. */
function Heading({ data, strings }: PartProps) {
  const sender = data.controller && strings.sentBy(data.controller)
  if (data.sent) return sender ? <p class="gates-sender">{sender}</p> : null
  return (
    <p class="gates-request">
      <b>{data.action}</b>
      <code title={data.command}>{sender ?? <CommandText text={`$ ${data.command}`} />}</code>
    </p>
  )
}

const MAX_MESSAGE_LENGTH = 240

/** Leaves out the details in parentheses of a long message. The text twin has them. */
const shortened = (message: string): string =>
  message.length > MAX_MESSAGE_LENGTH ? message.replace(/ \([^()]*\)/g, '') : message

function Graphic({ data, language, stage = Number.POSITIVE_INFINITY }: ViewProps<GatesData>) {
  const strings = STRINGS[language]
  const reached = data.gates.filter(({ verdict }) => verdict !== 'unreached').length
  const props = { data, strings, arrived: Math.min(stage, reached) }
  const isAnswered = stage > reached
  const tone = data.code < 400 ? 'good' : 'bad'
  return (
    <div class={`gates-picture${isFocused(data) ? ' is-focused' : ''}`}>
      <Heading {...props} />
      <Track {...props} />
      {isFocused(data) && <Cards {...props} />}
      <Findings {...props} />
      <p class={`picture-banner gates-response tone-${isAnswered ? tone : 'neutral'}`}>
        {!isAnswered && <i>{strings.noResponse}</i>}
        <span class={isAnswered ? '' : 'is-ahead'} title={data.message}>
          <b>{[statusLine(data), data.plugin].filter(Boolean).join(' · ')}</b>{' '}
          {data.message ? (
            <code>{isFocused(data) ? shortened(data.message) : data.message}</code>
          ) : (
            strings.effects[data.effect]
          )}
        </span>
      </p>
    </div>
  )
}

function Text({ data, language }: ViewProps<GatesData>) {
  const strings = STRINGS[language]
  const rows = data.gates.map((gate) => {
    const { verdict, findings } = data.isHeld ? { verdict: 'unreached' as const, findings: [] } : gate
    const details = [
      ...(gate.cards ?? []).map(({ kind, name, lines, isMissing, quota }) =>
        [`${kind}: ${name || strings.none}`, ...lines, isMissing && strings.missing, quota && strings.quota(quota.hard)]
          .filter(Boolean)
          .join(', '),
      ),
      ...findings.map((finding) => describe(finding, strings)).map(({ label, text }) => `${label}: ${text}`),
      verdict === 'rejected' && data.plugin,
    ]
    return [nameOf(gate, strings), strings.verdicts[verdict], details.filter(Boolean).join('. ')]
  })
  const response = [strings.response, statusLine(data), data.message || strings.effects[data.effect]]
  return (
    <>
      <p>
        <code>$ {data.command}</code> ({data.action})
      </p>
      <Table label={strings.title} columns={strings.columns} rows={data.isHeld ? rows : [...rows, response]} />
    </>
  )
}

export const view: PictureView<GatesData> = {
  Graphic,
  Text,
  subjectLabel: { en: 'Request', 'zh-cn': '请求' },
  empty: {
    en: 'Run a kubectl command. Its request appears here, on its way through the API server.',
    'zh-cn': '运行一条 kubectl 命令，这里会显示它的请求如何通过 API 服务器。',
  },
  emptyCommand: 'kubectl run demo --image=nginx:1.27',
}
