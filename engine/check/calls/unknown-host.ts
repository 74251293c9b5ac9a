/** Works out which Service a host name that does not resolve was meant to be, if it was meant to be one at all. */
import type { Service } from '../../api/types.generated.ts'
import { own } from '../../std/own.ts'
import type { Entry, Workload } from '../manifests/inventory.ts'
import { isMisspelling } from '../manifests/similar-name.ts'
import type { Call } from './calls.ts'
import { backendsOf, ordinalIn, statefulSpecOf } from './resolve.ts'
import { allIn, findIn, hasNamespace, type Surroundings, selectedIn } from './surroundings.ts'

export interface ServiceName {
  readonly namespace: string
  readonly name: string
  /** The Pod, as in `db-0.db`. */
  readonly hostname?: string | undefined
}

const TOP_LEVEL_DOMAIN =
  /^(?:[a-z]{2}|com|org|net|edu|gov|info|biz|dev|app|cloud|tech|xyz|local|localdomain|internal|lan|home|corp|test|example|invalid|consul)$/

const PLACEHOLDER =
  /^(?:example|change-?me|replace-?me|placeholder|todo|tbd|none|null|nil|unused|dummy|host|hostname|true|false|auto|disabled|x+|your-.*|.*-placeholder)$/

/** Names that every cluster or cloud resolves. */
const PROVIDED = /^(?:kubernetes|kube-dns|metadata|instance-data)$/

/** The labels before `svc`, also if what follows is incomplete or misspelt. Undefined for another cluster domain. */
function labelsInZone(host: string): readonly string[] | undefined {
  const [, before, domain] = /^(.+?)\.svc(?:\.(.+))?$/.exec(host) ?? /^(.+)(?<!\.pod)\.cluster\.local$/.exec(host) ?? []
  const isOurs =
    domain === undefined || /^(?:cluster|local|cluster\.local)$/.test(domain) || isMisspelling(domain, 'cluster.local')
  return isOurs ? before?.split('.') : undefined
}

/** Undefined for a placeholder, and for a host outside the cluster. */
export function serviceNameOf(host: string, from: Workload, surroundings: Surroundings): ServiceName | undefined {
  const inZone = labelsInZone(host.replace(/\.$/, ''))
  const labels = inZone ?? host.split('.')
  const isPod = /-\d+$/.test(labels[0]!) && labels.length > (inZone ? 2 : 1) && !hasNamespace(surroundings, labels[1]!)
  const [name = '', namespace, ...rest] = isPod || labels.length === 3 ? labels.slice(1) : labels
  if (rest.length > 0 || PLACEHOLDER.test(name) || PROVIDED.test(name)) return undefined
  const wanted = { name, namespace: namespace ?? from.namespace, hostname: name === labels[0] ? undefined : labels[0] }
  if (inZone || labels.length === 1) return wanted
  if (TOP_LEVEL_DOMAIN.test(labels.at(-1)!) || (labels.length === 3 && !isPod)) return undefined
  const isKnown =
    hasNamespace(surroundings, wanted.namespace) || allIn(surroundings, 'Service').some((one) => one.name === name)
  return isKnown ? wanted : undefined
}

export interface Suspicion {
  /** A sentence that names what was probably meant. */
  readonly fix: string | undefined
  /** It is a mistake even if an operator may create more Services. */
  readonly isStrong: boolean
}

export interface Question {
  readonly call: Call
  readonly wanted: ServiceName
  readonly surroundings: Surroundings
  /** Whether the application calls a Service by its right name, or routes to it. */
  readonly isUsed: (service: Entry<Service>) => boolean
  /** The namespaces are those of a real cluster. Otherwise `default` stands for whichever one is chosen. */
  readonly hasRealNamespaces: boolean
}

export const hostFor = ({ name, namespace, hostname }: ServiceName, from: Workload): string =>
  [hostname, name, namespace !== from.namespace && namespace].filter(Boolean).join('.')

function meant({ call, wanted }: Question, service: ServiceName | undefined, isStrong: boolean): Suspicion | undefined {
  const host = service && hostFor({ hostname: wanted.hostname, ...service }, call.from)
  const isQualified = /\.(?:svc|cluster)\b/.test(call.host)
  const full =
    service &&
    isQualified &&
    `${hostFor({ hostname: wanted.hostname, ...service }, { ...call.from, namespace: '' })}.svc.cluster.local`
  return service && { fix: `Did you mean "${full || host}"?`, isStrong }
}

function statefulPod(question: Question): Suspicion | undefined {
  const { wanted, surroundings } = question
  const { namespace, hostname = wanted.name } = wanted
  const set = selectedIn(surroundings, namespace, {}).find((one) => ordinalIn(one, hostname) !== undefined)
  const name = set && statefulSpecOf(set).serviceName
  if (!name) return undefined
  if (findIn(surroundings, 'Service', namespace, name)) return meant(question, { name, namespace, hostname }, true)
  return {
    fix: `Add the headless Service "${name}", which StatefulSet "${set.name}" names in spec.serviceName.`,
    isStrong: true,
  }
}

function inOtherNamespace(question: Question, services: readonly Entry<Service>[]): Suspicion | undefined {
  const { wanted, surroundings, hasRealNamespaces } = question
  const mayBeInstalledThere = ({ namespace }: Entry): boolean =>
    namespace === 'default' &&
    !hasRealNamespaces &&
    !hasNamespace(surroundings, wanted.namespace) &&
    !isMisspelling(namespace, wanted.namespace)
  return meant(
    question,
    services.find((one) => one.name === wanted.name && !mayBeInstalledThere(one)),
    true,
  )
}

function namedAfterWorkload(question: Question, services: readonly Entry<Service>[]): Suspicion | undefined {
  const { call, wanted, surroundings } = question
  const workload = selectedIn(surroundings, wanted.namespace, {}).find(({ name }) => name === wanted.name)
  if (!workload || workload.manifest === call.from.manifest) return undefined
  const selecting = services.find((one) =>
    backendsOf(one, surroundings).some(({ manifest }) => manifest === workload.manifest),
  )
  const fix = `Add a Service "${wanted.name}" that selects the Pods of ${workload.object.kind} "${workload.name}".`
  return meant(question, selecting, true) ?? { fix, isStrong: false }
}

const ROLE = /-(?:service|svc|server|master|primary|headless|hl)$/

/** Ports that say nothing about what a Service is. */
const COMMON_PORTS = [80, 443]

/** Another name for the same thing: with or without the name of a release, or any name if the port tells. */
function renamed(question: Question, services: readonly Entry<Service>[]): Suspicion | undefined {
  const { call, wanted, surroundings, isUsed } = question
  const hasPort = ({ object }: Entry<Service>): boolean =>
    object.spec?.ports?.some((one) => one?.port === call.port) === true
  const others = services.filter(
    (one) => !backendsOf(one, surroundings).some(({ manifest }) => manifest === call.from.manifest),
  )
  const stem = wanted.name.replace(ROLE, '')
  const hasPrefix = (one: Entry<Service>): boolean =>
    `-${one.name.replace(ROLE, '')}`.endsWith(`-${stem}`) &&
    (hasPort(one) || call.port === undefined || call.defaultOf !== undefined)
  const unused = call.isGuess && call.port === undefined ? [] : others.filter((one) => hasPort(one) && !isUsed(one))
  const sharesWord = ({ name }: Entry): boolean =>
    name
      .replace(ROLE, '')
      .split('-')
      .some((word) => stem.split('-').includes(word))
  const isTelling = !call.isGuess && unused.length === 1 && !COMMON_PORTS.includes(call.port!)
  return meant(
    question,
    others.find(hasPrefix) ?? unused.find(sharesWord) ?? (isTelling ? unused[0] : undefined),
    false,
  )
}

/** A name that starts with that of the Helm release belongs to the release. */
function ofSameRelease({ call: { from, isGuess }, wanted }: Question): Suspicion | undefined {
  const release = own(from.labels, 'app.kubernetes.io/instance') ?? own(from.labels, 'release')
  const isOwn = release && !isGuess && wanted.namespace === from.namespace && wanted.name.startsWith(`${release}-`)
  return isOwn ? { fix: undefined, isStrong: false } : undefined
}

/** Undefined if nothing in the manifests suggests that they are meant to provide the host. */
export function suspicionOf(question: Question): Suspicion | undefined {
  const { wanted, surroundings } = question
  const services = allIn<Service>(surroundings, 'Service')
  const near = services.filter(({ namespace }) => namespace === wanted.namespace)
  return (
    statefulPod(question) ??
    meant(
      question,
      near.find(({ name }) => name === wanted.name) ?? near.find(({ name }) => isMisspelling(name, wanted.name)),
      true,
    ) ??
    inOtherNamespace(question, services) ??
    namedAfterWorkload(question, near) ??
    renamed(question, near) ??
    ofSameRelease(question)
  )
}
