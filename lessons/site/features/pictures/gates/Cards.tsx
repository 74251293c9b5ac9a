/** The cards below the gates: the object that was sent, and the objects that each gate consults. */
import { ObjectCard, type Tone } from '../ObjectCard.tsx'
import { CpuBar, QUOTA_HEADROOM } from '../quotas/CpuBar.tsx'
import type { Card } from './consulted.ts'
import type { SentObject } from './focus.ts'
import type { GatesStrings } from './strings.ts'

interface SentProps {
  readonly object: SentObject
  readonly strings: GatesStrings
  /** Whether the request has passed a gate that changes it. */
  readonly isChanged: boolean
}

export const SentCard = ({ object, strings, isChanged }: SentProps) => (
  <ObjectCard kind={object.kind} name={object.name}>
    {object.fields.map(({ field, sent, admitted }) => {
      const value = isChanged ? admitted : sent
      return (
        <code key={field}>
          {field}: <b class={value === sent ? '' : 'gates-changed'}>{value ?? strings.notSet}</b>
        </code>
      )
    })}
  </ObjectCard>
)

interface ConsultedProps {
  readonly card: Card
  readonly strings: GatesStrings
  readonly tone: Tone
  /** The millicores of the Pod that has arrived at the gate. */
  readonly cpu: number
}

function QuotaUse({ card: { quota }, strings, tone, cpu }: ConsultedProps) {
  if (!quota) return null
  const segments = [
    { cpu: quota.used, look: 'cpu-system' },
    { cpu, look: `shape-pod${tone === 'bad' ? ' is-failing is-rejected' : ''}` },
  ]
  const scale = Math.max(quota.hard * QUOTA_HEADROOM, quota.used + cpu)
  return (
    <CpuBar
      segments={segments.filter((segment) => segment.cpu > 0)}
      scale={scale}
      quota={{ hard: quota.hard, label: strings.quota(quota.hard) }}
    />
  )
}

export function ConsultedCard(props: ConsultedProps) {
  const { card, strings, tone } = props
  const isAbsent = card.name === ''
  return (
    <ObjectCard
      kind={card.kind}
      name={isAbsent ? strings.none : card.name}
      tone={card.isMissing ? 'bad' : isAbsent && tone !== 'bad' ? 'neutral' : tone}
      status={card.isMissing && strings.missing}
      isMissing={isAbsent || card.isMissing === true}
    >
      {card.lines.map((line, index) => (
        <code key={index}>{line}</code>
      ))}
      <QuotaUse {...props} />
    </ObjectCard>
  )
}
