/** Draws how a request is routed, from top to bottom: the client, the proxy with its rules, the Services and their Pods. */

import { Table } from '#shared/table.ts'
import type { Language } from '../../../platform/language.ts'
import { KindIcon } from '../../../ui/cluster/KindIcon.tsx'
import { InlineStatusIcon } from '../../../ui/cluster/StatusIcon.tsx'
import { Actors } from '../Actors.tsx'
import type { PictureView, ViewProps } from '../picture.ts'
import type { BackendPod } from './backends.ts'
import type { HttpRouting } from './data.ts'
import type { Box, Layout } from './layout.ts'
import type { Condition } from './proxy.ts'
import { proxyActor } from './proxy-actor.ts'
import { isFailure, responseText, type Scene, sceneOf, serviceLabel } from './scene.ts'
import { stageCount } from './stages.ts'
import { type RouteStrings, STRINGS } from './strings.ts'
import { Dots, WireLabels, Wires } from './Wires.tsx'
import '../pictures.css'

/** Until a script has measured it. */
const USUAL_PROXY_WIDTH = 280

const placed = ({ x, y, width, height }: Box) => ({ left: `${x - width / 2}%`, top: y, width: `${width}%`, height })

const isReadyEndpoint = ({ isReady, isEndpoint }: BackendPod): boolean => isReady && isEndpoint

const proxyTitle = ({ gateway }: HttpRouting, strings: RouteStrings): string =>
  gateway === undefined ? strings.controller : `Gateway ${gateway}`

function Client({ data, layout, strings, trip, passed }: Scene) {
  const hasEnded = passed.includes('response')
  return (
    <div class="route-client" style={placed(layout.client)}>
      <div class={`shape-program ${hasEnded ? (isFailure(trip) ? 'tone-bad' : 'tone-good') : 'tone-neutral'}`}>
        <b>
          {data.isSecure ? 'https://' : 'http://'}
          <mark class="is-host">{data.host}</mark>
          <mark class="is-path">{data.path}</mark>
          {data.header && <mark class="is-other">{data.header}</mark>}
        </b>
        <span>{hasEnded ? responseText(trip, strings) : '…'}</span>
      </div>
    </div>
  )
}

const Bands = ({ layout, strings }: Scene) => (
  <>
    {layout.bands.map((band) => (
      <div key={band.y} class="route-band" style={placed(band)}>
        <small>{strings.namespace}</small>
        <b>{band.namespaces}</b>
      </div>
    ))}
  </>
)

/** A band names the namespace of its objects, unless it has several. */
const nameIn = ({ bands }: Layout, namespace: string | undefined, label: string): string =>
  bands.length > 0 && bands.every(({ namespaces }) => !namespaces.includes(','))
    ? label.replace(`${namespace}/`, '')
    : label

/** Its circle stands where the requests arrive. */
function ProxyActor({ language, ...scene }: Scene & { readonly language: Language }) {
  const { data, layout } = scene
  const address = data.entry && `${data.entry.address}:${data.entry.port}`
  return (
    <div class="route-proxy" style={placed(layout.proxy)}>
      <span>{data.showsWiring && data.className ? `class: ${data.className}` : address}</span>
      <Actors actors={[proxyActor(scene)]} language={language} width={USUAL_PROXY_WIDTH} />
    </div>
  )
}

function TlsCards({ data: { secret }, layout, strings, trip: { certificate }, passed }: Scene) {
  const [secretBox, certificateBox] = layout.tls
  if (!secretBox || !certificateBox) return null
  const presented = passed.includes('proxy') ? certificate : undefined
  const tone = presented ? (presented.isForHost ? 'tone-good' : 'tone-bad') : 'tone-neutral'
  return (
    <>
      {secret && (
        <div
          class={`route-tls shape-record ${secret.exists ? 'tone-good' : 'tone-bad is-missing'}`}
          style={placed(secretBox)}
        >
          <b>
            <KindIcon kind="Secret" />
            {`Secret ${secret.name}`}
          </b>
          <span>{secret.exists ? strings.holdsKey : strings.missing}</span>
        </div>
      )}
      <div class={`route-tls ${tone}`} style={placed(certificateBox)}>
        <b>{strings.certificate}</b>
        <span>{presented?.name ?? '…'}</span>
      </div>
    </>
  )
}

function ConditionLine({ type, text, note, isMet, isTested }: Condition & { readonly isTested: boolean }) {
  return (
    <span class="route-condition">
      <i class={isMet ? 'tone-good' : 'tone-bad'}>{isTested && (isMet ? '✓' : '✗')}</i>
      <span>
        <mark class={`is-${type}`}>{text}</mark> {note && <small>{note}</small>}
      </span>
    </span>
  )
}

/** The host is tested first. The other conditions matter only in the rules for that host. */
function RuleCard({ data, layout, strings, trip, passed, index }: Scene & { readonly index: number }) {
  const { owner, namespace, conditions, ignored } = data.rules[index]!
  const isForHost = conditions.every(({ type, isMet }) => type !== 'host' || isMet)
  const isTested = ({ type }: Condition): boolean =>
    !ignored && (type === 'host' ? passed.includes('host') : isForHost && passed.includes('rule'))
  const isChosen = passed.includes('rule') && trip.rule === index
  return (
    <div
      class={`route-rule shape-record${ignored ? ' is-ignored' : ''}${isChosen ? ' is-chosen' : ''}`}
      style={placed(layout.rules[index]!)}
    >
      <small>
        <KindIcon kind={owner.split(' ')[0]!} />
        {nameIn(layout, namespace, owner)}
      </small>
      {conditions.length === 0 && <span>{strings.defaultBackend}</span>}
      {conditions.map((condition, at) => (
        <ConditionLine key={at} {...condition} isTested={isTested(condition)} />
      ))}
      {ignored && <small class="route-refusal">{ignored}</small>}
      {!ignored && data.showsWiring && data.className && <small>{`class: ${data.className}`}</small>}
    </div>
  )
}

function ServiceColumn({ data, layout, strings, trip, passed, ended, index }: Scene & { readonly index: number }) {
  const { key, exists, wiring, pods } = data.services[index]!
  const served = ended.filter(({ service }) => service === index)
  const hasEndpoints = pods.some(isReadyEndpoint)
  const problem = exists ? !hasEndpoints && strings.noEndpoints : strings.missing
  const isStream = data.trips.length > 1
  const share = Math.round((100 * served.length) / Math.max(1, ended.length))
  const detail = problem || (isStream ? `${strings.requests(served.length)} · ${share}%` : 'Service')
  const podState = (pod: number): string => {
    if (!pods[pod]!.isReady) return ' is-unready'
    if (isStream || !passed.includes('pod') || trip.service !== index || trip.pod !== pod) return ''
    return passed.includes('response') && isFailure(trip) ? ' is-failing' : ' is-chosen'
  }
  return (
    <>
      <div
        class={`route-service shape-service${exists ? (problem ? ' is-failing' : '') : ' is-missing'}`}
        style={placed(layout.services[index]!)}
      >
        <b class="shape-name">
          <KindIcon kind="Service" />
          {nameIn(layout, key.split('/')[0], serviceLabel(key))}
        </b>
        <small>
          {detail} {data.showsWiring && <code>{wiring}</code>}
        </small>
        {isStream && <i class="route-share" style={{ width: `calc(${share / 100} * (100% - 20px))` }} />}
      </div>
      {pods.map(({ name }, pod) => (
        <div
          key={name}
          class={`route-pod shape-pod${podState(pod)}`}
          style={placed(layout.pods[index]![pod]!)}
          title={name}
        >
          <span>
            <InlineStatusIcon health={pods[pod]!.isReady ? 'ready' : 'unready'} />
            Pod
          </span>
          {data.showsWiring && <code>{pods[pod]!.wiring}</code>}
        </div>
      ))}
    </>
  )
}

function Graphic({ data, language, stage = stageCount(data) - 1 }: ViewProps<HttpRouting>) {
  const scene = sceneOf(data, stage, STRINGS[language])
  return (
    <>
      <div class="http-route" style={{ height: scene.layout.height }}>
        <Bands {...scene} />
        <Wires {...scene} />
        <Dots {...scene} />
        <ProxyActor {...scene} language={language} />
        <Client {...scene} />
        <TlsCards {...scene} />
        <WireLabels {...scene} />
        {data.rules.map((_rule, index) => (
          <RuleCard key={index} index={index} {...scene} />
        ))}
        {data.services.map(({ key }, index) => (
          <ServiceColumn key={key} index={index} {...scene} />
        ))}
      </div>
      {data.omitted > 0 && <p class="picture-note">{scene.strings.omitted(data.omitted)}</p>}
    </>
  )
}

function Text({ data, language }: ViewProps<HttpRouting>) {
  const strings = STRINGS[language]
  const { trips, services } = data
  const conditionText = ({ text, note, isMet }: Condition): string =>
    `${text}${note ? ` (${note})` : ''}: ${isMet ? strings.met : strings.unmet}`
  const rows = data.rules.flatMap(({ owner, conditions, backends, ignored, isChosen }, rule) =>
    (backends.length > 0 ? backends : [undefined]).map((backend) => {
      const service = services.findIndex(({ key }) => key === backend?.service)
      const count = trips.filter((trip) => trip.rule === rule && trip.service === service).length
      const results = [ignored && `${strings.ignored}: ${ignored}`, isChosen && strings.chosen, backend?.refusal]
      return [
        owner,
        conditions.map(conditionText).join('; ') || strings.defaultBackend,
        backend ? `${serviceLabel(backend.service)}:${backend.port}` : '',
        String(services[service]?.pods.filter(isReadyEndpoint).length ?? 0),
        [...results, count > 0 && strings.requests(count)].filter(Boolean).join(', '),
      ]
    }),
  )
  const responses = new Set(trips.map((trip) => responseText(trip, strings)))
  const { certificate } = trips[0]!
  return (
    <>
      <p>{`${data.host}${data.path} ${data.header} → ${proxyTitle(data, strings)} → ${[...responses].join('; ')}`}</p>
      {data.secret && <p>{`Secret ${data.secret.name}: ${data.secret.exists ? strings.holdsKey : strings.missing}`}</p>}
      {certificate && <p>{`${strings.certificate}: ${certificate.name}`}</p>}
      <Table label={proxyTitle(data, strings)} columns={strings.columns} rows={rows} />
      {data.omitted > 0 && <p class="picture-note">{strings.omitted(data.omitted)}</p>}
    </>
  )
}

export const view: PictureView<HttpRouting> = {
  Graphic,
  Text,
  subjectLabel: { en: STRINGS.en.url, 'zh-cn': STRINGS['zh-cn'].url },
  empty: {
    en: 'Create an Ingress or an HTTPRoute to see how a request is routed.',
    'zh-cn': '创建 Ingress 或 HTTPRoute 后，这里会显示请求的路由过程。',
  },
}
