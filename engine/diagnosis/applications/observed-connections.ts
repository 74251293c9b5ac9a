/** Follows a connection that has failed in a real container to the Services of the cluster. No packet is traced. */

import type { Service } from '../../api/types.generated.ts'
import { isAddress } from '../../cluster/network.ts'
import { serviceNamed } from '../../cluster/traffic/routes/host-names.ts'
import { storeOf } from '../../cluster/world.ts'
import { getObject, lenientStore, listObjects } from '../../etcd/store.ts'
import { isLoopback } from '../../std/host.ts'
import { similarName } from '../../std/similar-name.ts'
import { lenientWorld } from '../lookup/observed.ts'
import { selectedPods } from '../lookup/selected-pods.ts'
import { type Chain, explainedBy, type Inquiry, isFault, type Link, rootOf } from '../model/chain.ts'
import { whyNoEndpointAnswers } from '../requests/endpoints.ts'
import { readyPodsOf } from '../requests/services.ts'
import type { Complaint } from './complaints.ts'
import { localhostCause } from './connections.ts'
import { type ContainerInPod, containerField, logShows, podReference } from './program.ts'
import { fileSettings, type Setting, writtenVariables } from './settings.ts'

type ConnectionComplaint = Extract<Complaint, { type: 'connection' }>

/** The words of Java, pgx, Python and PHP. */
const UNKNOWN_HOST =
  /(?:UnknownHostException: |\blookup (?=[\w.-]{1,253}(?: on \S{1,50})?: no such host)|Error -[23] connecting to |getaddrinfo for )([\w.-]{1,253})/

export function parseUnknownHost(line: string): ConnectionComplaint | undefined {
  const [words, host] = UNKNOWN_HOST.exec(line) ?? []
  return words && host ? { type: 'connection', host, words } : undefined
}

const LOOKUP_FAILURE =
  /no such host|resolve|ENOTFOUND|EAI_AGAIN|host not found|not known|bad address|can't find|translate host|Unknown ?(?:MySQL )?(?:server )?host|name resolution/i

/** Whether only a Service could have this name. `api.example` may be a host outside the cluster. */
function isClusterName({ world }: ContainerInPod, host: string): boolean {
  const [, namespace, ...rest] = host.split('.')
  if (namespace === undefined || /\.svc(?:\.cluster\.local\.?)?$/.test(host)) return true
  return rest.length === 0 && getObject(lenientStore(storeOf(world)), 'namespaces', namespace) !== undefined
}

/** The setting that has the host, or else the container. */
function placeOfHost(subject: ContainerInPod, host: string): Setting['place'] {
  const seen = { ...subject, world: lenientWorld(subject.world) }
  const hasHost = (text: string): boolean => text.split(/[^\w.-]+/).includes(host)
  const setting = [...writtenVariables(seen), ...fileSettings(seen)].find(({ text }) => hasHost(text))
  const field = (['args', 'command'] as const).find((name) => subject.container[name]?.some(hasHost))
  return setting?.place ?? containerField(subject, ...(field ? [field] : []))
}

function unknownHostLink(subject: ContainerInPod, host: string): Link {
  const { world, pod, container } = subject
  const about = { container: container.name, host }
  const place = { ...placeOfHost(subject, host), evidence: [] }
  if (pod.spec.containers.some(({ name }) => name === host && name !== container.name))
    return { cause: { type: 'app-host-is-container', ...about }, ...place }
  const seen = listObjects(lenientStore(storeOf(world)), 'services').map(({ metadata }) => metadata)
  const services = seen.filter(({ namespace }) => namespace === pod.metadata.namespace).map(({ name }) => name)
  const [name = ''] = host.split('.')
  const namesake = seen.find((service) => service.name === name)
  const meant = namesake ? `${name}.${namesake.namespace}` : similarName(name, services)
  return { cause: { type: 'app-unknown-host', ...about, services, ...(meant && { meant }) }, ...place }
}

function serviceAt({ world, pod }: ContainerInPod, host: string): Service | undefined {
  const { namespace = '' } = pod.metadata
  if (!isAddress(host)) return serviceNamed(world, namespace, host)?.service
  return (listObjects(storeOf(world), 'services', namespace) as readonly Service[]).find(
    ({ spec }) => spec.clusterIP === host,
  )
}

function backendChains(inquiry: Inquiry, { world, pod }: ContainerInPod, service: Service): readonly Chain[] {
  if (service.spec.type === 'ExternalName' || readyPodsOf(world, service).length > 0) return []
  // The Pod's own Service lacks endpoints because of this failure, and not the other way round.
  if (selectedPods(world, service).some(({ metadata }) => metadata.uid === pod.metadata.uid)) return []
  return whyNoEndpointAnswers(inquiry, service).filter(
    (chain) => isFault(chain) && rootOf(chain).cause.type !== 'unknown',
  )
}

function causesAt(
  inquiry: Inquiry,
  subject: ContainerInPod,
  host: string,
  port: number | undefined,
  line: string,
): readonly Chain[] {
  if (isLoopback(host)) {
    const link = /refused/i.test(line) && localhostCause(subject, port, placeOfHost(subject, 'localhost'))
    return link ? [[link]] : []
  }
  const isKnownForm = isAddress(host) || isClusterName(subject, host)
  const service = serviceAt(isKnownForm ? subject : { ...subject, world: lenientWorld(subject.world) }, host)
  if (service) return backendChains(inquiry, subject, service)
  return isKnownForm && !isAddress(host) && LOOKUP_FAILURE.test(line) ? [[unknownHostLink(subject, host)]] : []
}

export function loggedConnectionChains(
  inquiry: Inquiry,
  subject: ContainerInPod,
  { host, port, words }: ConnectionComplaint,
  line: string,
): readonly Chain[] {
  // The pattern for `can't resolve NAME` also matches the next word of a sentence.
  if (host === undefined || (/^can't \w+ [\w-]+$/.test(words) && !line.includes('NXDOMAIN'))) return []
  const address = port ? `${host}:${port}` : host
  const symptom: Link = {
    cause: { type: 'app-connection-fails', container: subject.container.name, address },
    object: podReference(subject),
    evidence: logShows(subject, words),
  }
  return explainedBy(symptom, causesAt(inquiry, subject, host.toLowerCase(), port, line))
}
