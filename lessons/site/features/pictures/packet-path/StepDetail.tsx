/** One step of the packet path: the header stack, and the rules or the route that matched. */
import { type Header, isVeth, type Step } from './steps.ts'
import type { PacketStrings } from './strings.ts'

/** On a reply, conntrack changes the addresses, and no NAT rule runs. */
export const changesOf = ({ changes }: Step, isReply: boolean) => [
  ...new Set(changes.map((change) => (isReply && change.endsWith('NAT') ? ('conntrack' as const) : change))),
]

interface FieldsProps {
  readonly header: Header
  readonly before?: Header
  readonly strings: PacketStrings
}

const Fields = ({ header, before = header, strings }: FieldsProps) => (
  <dl>
    {(['source', 'destination'] as const).map((field) => (
      <div key={field}>
        <dt>{strings[field]}</dt>
        <dd>
          {before[field] === header[field] ? (
            header[field]
          ) : (
            <>
              <del>{before[field]}</del> <ins>{header[field]}</ins>
            </>
          )}
        </dd>
      </div>
    ))}
  </dl>
)

function HeaderStack({ step: { header, before, tunnel }, strings }: Omit<DetailProps, 'isReply'>) {
  const inner = (
    <div class="packet-header">
      <b>{`${tunnel ? strings.inner : strings.packet} · IP · ${header.protocol}`}</b>
      <Fields header={header} before={before} strings={strings} />
    </div>
  )
  if (!tunnel) return inner
  const vni = tunnel.vni === undefined ? '' : ` (VNI ${tunnel.vni})`
  return (
    <div class="packet-header is-outer">
      <b>{`${strings.outer} · ${[...new Set([tunnel.outer.protocol, tunnel.name])].join(' · ')}${vni}`}</b>
      <Fields header={tunnel.outer} strings={strings} />
      {inner}
    </div>
  )
}

/** Comments make an iptables rule twice as long. The text form keeps them. */
const withoutComment = (rule: string): string => rule.replace(/ -m comment --comment (?:"[^"]*"|\S+)/, '')

interface DetailProps {
  readonly step: Step
  readonly isReply: boolean
  readonly strings: PacketStrings
}

export function StepDetail({ step, isReply, strings }: DetailProps) {
  const changes = changesOf(step, isReply).map((change) => strings.changes[change])
  const kind = isVeth(step) ? 'veth' : step.kind
  const introduction = changes.length === 0 || step.lines.length > 0 ? strings.kinds[kind] : undefined
  return (
    <div class="packet-detail">
      <HeaderStack step={step} strings={strings} />
      <div>
        <p aria-live="polite">
          <b>{`${step.node || strings.outside} · ${step.title}`}</b>
          <br />
          {[...changes, introduction].join(' ')}
        </p>
        {step.lines.length > 0 && (
          <ol class="packet-rules">
            {step.lines.map((line, index) => (
              <li key={index}>{withoutComment(line)}</li>
            ))}
          </ol>
        )}
      </div>
    </div>
  )
}
