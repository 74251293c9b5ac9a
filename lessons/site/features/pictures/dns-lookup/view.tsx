/** Draws a DNS lookup as a sequence diagram: the Pod on the left, its DNS server on the right, and a line for each query. */

import { Table } from '#shared/table.ts'
import { KindIcon } from '../../../ui/cluster/KindIcon.tsx'
import { Choice } from '../Choice.tsx'
import { Banner, ObjectCard } from '../ObjectCard.tsx'
import type { PictureView, ViewProps } from '../picture.ts'
import type { Attempt, DnsLookup } from './data.ts'
import { answeredAt, lastStageOf, sentAt } from './stages.ts'
import { type LookupStrings, STRINGS } from './strings.ts'
import '../pictures.css'

interface PartProps {
  readonly data: DnsLookup
  readonly stage: number
  readonly strings: LookupStrings
  /** What a figure is about: `search`, `ndots`, `pods` or `server`. Without it, everything is drawn. */
  readonly focus?: string | undefined
}

const showsSearch = (focus: string | undefined): boolean => focus !== 'pods' && focus !== 'server'

function answerText({ answer, addresses }: Attempt, strings: LookupStrings): string {
  if (answer === undefined) return strings.notSent
  if (answer === 'no-reply') return strings.noReply
  return answer === 'NOERROR' ? addresses.join('\n') || strings.noAddress : answer
}

function Query({ data, stage, strings, index }: PartProps & { readonly index: number }) {
  const attempt = data.attempts[index]!
  const isSent = attempt.answer !== undefined && stage >= sentAt(index)
  const isAnswered = isSent && stage >= answeredAt(index)
  const isSkipped = !isSent && stage >= lastStageOf(data)
  const tone = attempt.addresses.length > 0 ? 'tone-good' : 'tone-bad'
  const isReturning = isSent && stage === answeredAt(index) && attempt.answer !== 'no-reply'
  return (
    <li class={`dns-query ${isAnswered ? tone : isSent ? 'tone-changed' : 'tone-neutral is-unsent'}`}>
      <span class="dns-name">
        {data.name}
        {attempt.domain && <mark>.{attempt.domain}</mark>}
      </span>
      <span class="dns-answer">{isAnswered || isSkipped ? answerText(attempt, strings) : ''}</span>
      {isSent && stage === sentAt(index) && <i key="query" class="dns-dot" />}
      {isReturning && <i key="answer" class="dns-dot is-answer" />}
    </li>
  )
}

function Servers({ data: { resolver, server, attempts }, stage, strings, focus }: PartProps) {
  const isSilent = attempts[0]?.answer === 'no-reply' && stage >= answeredAt(0)
  const drawn = focus === 'server' && server !== 'other' ? (['cluster', 'node'] as const) : [server]
  return (
    <div class="dns-servers">
      {drawn.map((one) => (
        <div key={one} class={one === server ? '' : 'dns-unused'}>
          <ObjectCard
            kind={strings.servers.other}
            shape="shape-program"
            name={strings.servers[one]}
            tone={one !== server ? 'neutral' : isSilent ? 'bad' : 'changed'}
            isMissing={one !== server}
          >
            {one === server ? resolver.nameservers[0] : strings.notAsked}
          </ObjectCard>
        </div>
      ))}
    </div>
  )
}

function Peers(props: PartProps) {
  const { data, strings, focus } = props
  return (
    <div class="dns-peers">
      <ObjectCard kind="Pod" name={data.pod.name} status={strings.inNamespace(data.pod.namespace)}>
        {showsSearch(focus) && (
          <span class="dns-search">
            search
            {data.resolver.search.map((domain) => (
              <mark key={domain}>{domain}</mark>
            ))}
          </span>
        )}
      </ObjectCard>
      <Servers {...props} />
    </div>
  )
}

/** The Services that exist, and with the focus `pods` their Pods. Those in the answer are marked once it has come. */
function Records({ data, stage, strings, focus }: PartProps) {
  const markOf = (address: string | undefined) =>
    stage >= lastStageOf(data) && data.targets.some((target) => target.address === address) ? ' is-answer' : ''
  return (
    <div class="dns-records">
      {data.services.map(({ name, namespace, address, pods }) => (
        <div key={`${namespace}/${name}`}>
          <p class={`shape-service${markOf(address)}`}>
            <span>
              <KindIcon kind="Service" />
              Service <b class="shape-name">{name}</b> {focus !== 'pods' && strings.inNamespace(namespace)}
            </span>
            <span>{address ?? strings.headless}</span>
          </p>
          {(focus === 'pods' ? pods : []).map((pod) => (
            <p key={pod.name} class={`shape-pod${markOf(pod.address)}`}>
              <b class="shape-name">
                <KindIcon kind="Pod" />
                {pod.name}
              </b>
              <span>{pod.address}</span>
            </p>
          ))}
        </div>
      ))}
    </div>
  )
}

/** A name that ends with a dot has no other candidates. Their rows stay, so that it can be compared with other names. */
const SkippedSearch = ({ data, strings }: PartProps) => (
  <>
    {data.resolver.search.map((domain) => (
      <li key={domain} class="dns-query tone-neutral is-unsent">
        <span class="dns-name">
          {data.name.slice(0, -1)}
          <mark>.{domain}</mark>
        </span>
        <span class="dns-answer">{strings.notSent}</span>
      </li>
    ))}
  </>
)

/** It keeps its place while it is hidden, so that the picture does not grow at the last stage. */
const Result = ({ data, stage, strings }: PartProps) => (
  <div class={`dns-result${stage < lastStageOf(data) ? ' is-hidden' : ''}`}>
    {data.targets.length === 0 && <Banner tone="bad">{strings.notFound}</Banner>}
    {data.targets.map(({ address, owner }) => (
      <ObjectCard
        key={address}
        kind={owner?.kind ?? strings.outside}
        name={owner?.name ?? address}
        status={owner ? address : ''}
      />
    ))}
  </div>
)

const Order = ({ data, strings, focus }: Omit<PartProps, 'stage'>) => (
  <p class="dns-order">
    <span>{strings.lookUp}</span> <b>{data.name}</b>{' '}
    {(focus === undefined || focus === 'ndots') && (
      <span>{strings.orders[data.order](data.dots, data.resolver.ndots)}</span>
    )}
  </p>
)

function Graphic({ data, language, options: { focus }, stage = lastStageOf(data) }: ViewProps<DnsLookup>) {
  const props = { data, stage, strings: STRINGS[language], focus }
  const rows = showsSearch(focus) ? data.attempts : data.attempts.filter(({ answer }) => answer)
  return (
    <div class="dns-lookup" data-focus={focus} data-server={data.server}>
      <Peers {...props} />
      <div class="dns-exchange">
        <Order {...props} />
        <ol>
          {rows.map((_attempt, index) => (
            <Query key={index} index={index} {...props} />
          ))}
          {focus === 'ndots' && data.order === 'absolute' && <SkippedSearch {...props} />}
        </ol>
      </div>
      {focus === undefined && <Result {...props} />}
      {focus !== undefined && focus !== 'ndots' && <Records {...props} />}
    </div>
  )
}

function Text({ data, language }: ViewProps<DnsLookup>) {
  const strings = STRINGS[language]
  const rows = data.attempts.map((attempt) => [
    attempt.domain ? `${data.name}.${attempt.domain}` : data.name,
    answerText(attempt, strings),
  ])
  const targets = data.targets.map(({ address, owner }) =>
    owner ? `${owner.kind} ${owner.name} (${address})` : address,
  )
  return (
    <>
      <p>{`Pod ${data.from} → ${strings.servers[data.server]} (${data.resolver.nameservers[0]})`}</p>
      <Order data={data} strings={strings} />
      {rows.length > 0 && <Table label={data.name} columns={strings.columns} rows={rows} />}
      <p>{targets.join(', ') || strings.notFound}</p>
    </>
  )
}

const Controls = ({ data, language, setOptions }: ViewProps<DnsLookup | undefined>) =>
  data ? (
    <Choice
      label={STRINGS[language].from}
      value={data.from}
      choices={data.sources}
      onChange={(from) => setOptions({ from })}
    />
  ) : null

export const view: PictureView<DnsLookup> = {
  Graphic,
  Text,
  Controls,
  subjectLabel: { en: STRINGS.en.name, 'zh-cn': STRINGS['zh-cn'].name },
  empty: { en: 'A lookup needs a running Pod.', 'zh-cn': '解析名称需要一个正在运行的 Pod。' },
  emptyCommand: 'kubectl run client --image=busybox:1.36 -- sleep 1d',
}
