/** Resolves one name as a program in a Pod does, and records each query that its resolver sends and each answer. */
import type { Pod, Service } from '#engine/api/types.generated.ts'
import {
  addressFromHostsFile,
  isNodeResolver,
  placeOfPod,
  queryNameserver,
  resolvConfOf,
} from '#engine/cluster/network.ts'
import { storeOf, type World } from '#engine/cluster/world.ts'
import { selectsPod } from '#engine/controllers/endpointslice/selection.ts'
import { listObjects } from '#engine/etcd/store.ts'
import { canonical, type DnsResponse, dnsResponse, type Rcode } from '#engine/images/dns/message.ts'
import { candidates, lookUp, parseResolvConf, type ResolverConfig } from '#engine/images/dns/resolver.ts'
import { uidOnMachine } from '#engine/kinds/core/pod/pod-state.ts'
import { recordIn } from '#engine/node/kubelet/compact-pod.ts'
import type { NetworkLocation } from '#engine/node/network/packet.ts'
import { getSorted } from '#engine/std/sorted.ts'
import type { PictureData, PictureInFigure, Subject } from '../picture.ts'
import { activePods, findPod, isSystem, keyOf, labelOf } from '../pod-choice.ts'
import { answeredAt, lastStageOf, sentAt } from './stages.ts'

/** A name that the resolver may try. Its queries for A and AAAA records count as one. */
export interface Attempt {
  /** The search domain that is appended. Empty for the name as written. */
  readonly domain: string
  /** Undefined if the lookup ended before this name. */
  readonly answer: Rcode | 'no-reply' | undefined
  readonly addresses: readonly string[]
}

export interface Target {
  readonly address: string
  /** The object that has the address, if any. */
  readonly owner: { readonly kind: 'Service' | 'Pod'; readonly name: string } | undefined
}

/** A Service that a figure draws whether or not the answer names it. */
export interface KnownService {
  readonly name: string
  readonly namespace: string
  /** Undefined for a headless Service. */
  readonly address: string | undefined
  readonly pods: readonly { readonly name: string; readonly address: string }[]
}

export interface DnsLookup {
  readonly from: string
  readonly sources: readonly Subject[]
  readonly pod: { readonly name: string; readonly namespace: string }
  readonly name: string
  readonly resolver: ResolverConfig
  readonly server: 'cluster' | 'node' | 'other'
  /** What decides the order of the attempts. */
  readonly order: 'hosts-file' | 'absolute' | 'search-first' | 'name-first'
  readonly dots: number
  readonly attempts: readonly Attempt[]
  readonly targets: readonly Target[]
  readonly services: readonly KnownService[]
}

const MAX_CHOICES = 60
const MAX_DRAWN = 4

const NO_REPLY: DnsResponse = dnsResponse([], [], 'SERVFAIL')

function attemptsOf(world: World, from: NetworkLocation, name: string, resolver: ResolverConfig): readonly Attempt[] {
  const [nameserver = ''] = resolver.nameservers
  const { exchanges, addresses } = lookUp(
    name,
    resolver,
    (query) => queryNameserver(world, from, nameserver, query) ?? NO_REPLY,
  )
  const responses = exchanges.filter(({ query }) => query.type === 'A').map(({ response }) => response)
  // A resolver gives up on a server that never replies, without trying the remaining names.
  const sent = responses.every((response) => response === NO_REPLY) ? responses.slice(0, 1) : responses
  return candidates(name, resolver).map((candidate, index) => ({
    domain: canonical(candidate).slice(canonical(name).length + 1),
    answer: sent[index] === NO_REPLY ? 'no-reply' : sent[index]?.rcode,
    addresses: index === sent.length - 1 ? addresses.toSorted() : [],
  }))
}

function ownerOf(services: readonly Service[], pods: readonly Pod[], address: string): Target['owner'] {
  const service = services.find(({ spec }) => spec?.clusterIP === address)
  if (service) return { kind: 'Service', name: labelOf(service) }
  const pod = pods.find(({ spec, status }) => !spec.hostNetwork && status?.podIP === address)
  return pod && { kind: 'Pod', name: labelOf(pod) }
}

const isBuiltIn = (service: Service): boolean => isSystem(service) || keyOf(service) === 'default/kubernetes'

/** Limits a list to what fits, in its own order. The items that the answer names are the last to be left out. */
function drawnOf<T>(items: readonly T[], isAnswer: (item: T) => boolean): readonly T[] {
  const kept = [...items.filter(isAnswer), ...items.filter((item) => !isAnswer(item))].slice(0, MAX_DRAWN)
  return items.filter((item) => kept.includes(item))
}

function knownServiceOf(service: Service, pods: readonly Pod[]): KnownService {
  const { metadata, spec } = service
  const selected = pods.filter(
    (pod) => spec.selector && pod.metadata.namespace === metadata.namespace && selectsPod(service, pod),
  )
  return {
    name: metadata.name,
    namespace: metadata.namespace!,
    address: spec.clusterIP === 'None' ? undefined : spec.clusterIP,
    pods: selected.map((pod) => ({ name: pod.metadata.name, address: pod.status!.podIP! })),
  }
}

function drawnServices(
  services: readonly Service[],
  pods: readonly Pod[],
  answer: readonly string[],
): readonly KnownService[] {
  const isInAnswer = ({ address }: Pick<KnownService, 'address'>): boolean =>
    address !== undefined && answer.includes(address)
  const answers = (service: KnownService): boolean =>
    service.address === undefined ? service.pods.some(isInAnswer) : isInAnswer(service)
  const known = services.filter((service) => !isBuiltIn(service)).map((service) => knownServiceOf(service, pods))
  return drawnOf(known, answers).map((service) => ({ ...service, pods: drawnOf(service.pods, isInAnswer) }))
}

/** The Services of users come first, each with its short name and with its namespace. */
const namesOf = (services: readonly Service[]): readonly string[] => {
  const sorted = services.toSorted((a, b) => Number(isBuiltIn(a)) - Number(isBuiltIn(b)))
  return sorted.flatMap(({ metadata: { name, namespace } }) => [name, `${name}.${namespace}`]).slice(0, MAX_CHOICES)
}

function serverOf(services: readonly Service[], { nameservers: [address = ''] }: ResolverConfig): DnsLookup['server'] {
  if (isNodeResolver(address)) return 'node'
  return ownerOf(services, [], address)?.name === 'kube-system/kube-dns' ? 'cluster' : 'other'
}

function orderOf(name: string, dots: number, { ndots }: ResolverConfig): DnsLookup['order'] {
  if (name.endsWith('.')) return 'absolute'
  return dots < ndots ? 'search-first' : 'name-first'
}

function sandboxOf(world: World, pod: Pod) {
  const machine = getSorted(world.machines, pod.spec.nodeName ?? '')
  const record = machine && pod.status?.podIP ? recordIn(machine, uidOnMachine(pod)) : undefined
  return machine && record && { machine, record }
}

export const pictureData: PictureData<DnsLookup> = (world, _history, options) => {
  const pods = activePods(world, options.system).filter((pod) => sandboxOf(world, pod))
  const services = listObjects(storeOf(world), 'services') as readonly Service[]
  const source = findPod(pods, options.from, options.namespace) ?? pods[0]
  const name = options.subject || namesOf(services)[0]
  if (!source || !name) return { data: undefined }
  const { machine, record } = sandboxOf(world, source)!
  const resolver = parseResolvConf(resolvConfOf(machine, record))
  const pinned = addressFromHostsFile(machine, record, name)
  const place = placeOfPod(world, { machine: machine.name, pod: uidOnMachine(source) })
  const attempts = pinned ? [] : attemptsOf(world, place, name, resolver)
  const addresses = pinned ? [pinned] : attempts.flatMap((attempt) => attempt.addresses)
  const dots = name.split('.').length - 1
  const sources = pods.filter((pod, index) => index < MAX_CHOICES || pod === source)
  return {
    subject: name,
    subjects: [...new Set([...namesOf(services), name])].map((value) => ({ value, label: value })),
    data: {
      from: keyOf(source),
      sources: sources.map((pod) => ({ value: keyOf(pod), label: labelOf(pod) })),
      pod: { name: source.metadata.name, namespace: source.metadata.namespace! },
      name,
      resolver,
      server: serverOf(services, resolver),
      order: pinned ? 'hosts-file' : orderOf(name, dots, resolver),
      dots,
      attempts,
      targets: addresses.map((address) => ({ address, owner: ownerOf(services, pods, address) })),
      services: drawnServices(services, pods, addresses),
    },
  }
}

export const inFigure: PictureInFigure<DnsLookup> = {
  stages: (lookup) => lastStageOf(lookup) + 1,
  measures: (lookup, stage) => {
    const sent = lookup.attempts.filter(({ answer }, index) => answer && stage >= sentAt(index))
    const isOver = stage >= lastStageOf(lookup)
    return {
      server: lookup.server,
      queries: sent.length,
      answer: sent.findLast((_attempt, index) => stage >= answeredAt(index))?.answer,
      addresses: isOver ? lookup.targets.length : undefined,
      targets: isOver ? lookup.targets.map(({ owner, address }) => owner?.name ?? address).join(' ') : undefined,
    }
  },
}
