/** One of the learner's invariants: whether it holds, what it measures, and when it broke. */
import type { JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { Language } from '../../platform/language.ts'
import { sendCommand } from '../../session/cluster-worker.ts'
import { showPane } from '../../session/panes.ts'
import { getState } from '../../session/state.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'
import { ICONS } from '../../ui/icons.tsx'
import type { ConditionNames } from '../conditions/completion.ts'
import { clockText } from '../time/clock-text.ts'
import { ConditionForm } from './ConditionForm.tsx'
import type { Invariant, InvariantStatus } from './model.ts'
import { INVARIANT_STRINGS } from './strings.ts'

interface InvariantRowProps {
  readonly invariant: Invariant
  readonly status: InvariantStatus | undefined
  readonly others: readonly Invariant[]
  readonly names: ConditionNames | undefined
  readonly language: Language
  /** Without a replacement, the invariant is removed. */
  readonly onReplace: (replacement?: Invariant) => void
}

/** As the workspace's clock shows it. */
export const workspaceTime = (at: number): string => clockText(Math.max(0, at - (getState().frame?.start ?? 0)))

export const StatusSign = ({ type }: Pick<InvariantStatus, 'type'>): JSX.Element => (
  <span class="invariant-sign" aria-hidden="true">
    {type === 'holds' ? ICONS.check : type === 'broken' || type === 'recovered' ? ICONS.close : '○'}
  </span>
)

const Values = ({ values, language }: Pick<InvariantStatus, 'values'> & { readonly language: Language }) => (
  <>
    {values.map(({ label, text }) => (
      <span key={label.en}>
        <InlineCode text={label[language]} />: <b>{text}</b>
      </span>
    ))}
  </>
)

/** The time since the watch began. The text beside it says the same. */
function Track({ status: { since, heldFrom, breaches } }: { readonly status: InvariantStatus }) {
  const end = Math.max(since + 1, getState().frame?.end ?? 0)
  const share = (millis: number) => `${Math.max(0, (100 * millis) / (end - since))}%`
  const span = (from: number, until = end) => ({ right: share(end - until), width: share(until - from) })
  return (
    <div class="invariant-track">
      {heldFrom !== undefined && <i class="held" style={span(heldFrom)} />}
      {breaches.map(({ from, until }, index) => (
        <i key={index} style={span(from, until)} />
      ))}
    </div>
  )
}

function LastBreach({ invariant, status, language, onReplace }: InvariantRowProps) {
  const strings = INVARIANT_STRINGS[language]
  const breach = status?.breaches.at(-1)
  if (!status || !breach) return null
  const { from, until, values } = breach
  const goThere = () => {
    sendCommand({ type: 'seek', at: from })
    showPane('map')
  }
  return (
    <p class="invariant-line">
      <span>
        {strings.brokeAt(workspaceTime(from))}
        {until !== undefined && strings.lasted(until - from)}
      </span>
      {until !== undefined && <Values values={values} language={language} />}
      {status.breachCount > 1 && <span>{strings.times(status.breachCount)}</span>}
      <button type="button" class="link" onClick={goThere}>
        {strings.goThere}
      </button>
      <button type="button" class="link" onClick={() => onReplace({ ...invariant, since: undefined })}>
        {strings.reset}
      </button>
    </p>
  )
}

export function InvariantRow(props: InvariantRowProps): JSX.Element {
  const { invariant, status, language, onReplace } = props
  const { text, title } = invariant
  const strings = INVARIANT_STRINGS[language]
  const [isEditing, setEditing] = useState(false)
  const row = useRef<HTMLLIElement>(null)
  useLayoutEffect(() => row.current?.querySelector('input')?.focus(), [isEditing])
  const type = status?.type ?? 'replaying'
  const accept = (edited: string) => {
    setEditing(false)
    onReplace(edited === text ? invariant : { text: edited })
  }
  return (
    <li class="invariant" data-status={type} ref={row}>
      <StatusSign type={type} />
      <div>
        <div class="invariant-head">
          {isEditing ? (
            <ConditionForm {...props} initial={text} onAccept={accept} />
          ) : (
            <p class="invariant-line">
              {title && <strong>{title}</strong>}
              <code>{text}</code>
            </p>
          )}
          <button type="button" class="link" onClick={() => setEditing(!isEditing)}>
            {isEditing ? strings.cancel : strings.edit}
          </button>
          <button type="button" class="link" aria-label={`${strings.remove}: ${text}`} onClick={() => onReplace()}>
            {strings.remove}
          </button>
        </div>
        <div class="invariant-line">
          <span>
            <strong class="invariant-status" aria-live="polite">
              {strings.status[type]}
            </strong>{' '}
            {type === 'holds' && status?.heldFrom !== undefined && strings.since(workspaceTime(status.heldFrom))}
          </span>
          {status && (status.heldFrom !== undefined || status.breachCount > 0) && <Track status={status} />}
          <Values values={status?.values ?? []} language={language} />
          {status?.note && (
            <span>
              <InlineCode text={status.note} />
            </span>
          )}
        </div>
        <LastBreach {...props} />
      </div>
    </li>
  )
}
