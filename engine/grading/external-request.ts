/**
 * Grades a task of a course exercise by sending a simulated HTTP request from outside the cluster to the first Gateway
 * or to the Ingress controller.
 */
import { storeOf, type World } from '../cluster/world.ts'
import { GATEWAYS, type Gateway } from '../controllers/gateway/objects.ts'
import { listObjects } from '../etcd/store.ts'
import { parseUrl, type Url } from '../images/http-clients.ts'
import { isFetchFailure } from '../images/program.ts'
import { matchesHostname, readCertificate } from '../std/certificate.ts'
import { lazyPart } from '../std/part.ts'
import { sortedValues } from '../std/sorted.ts'
import type { Check } from './exercise.ts'
import type { CheckFailure } from './grade.ts'

const externalClient = lazyPart<typeof import('../cluster/external-client.ts')>('extras')

type RequestCheck = Extract<Check, { request: unknown }>

/** The node ports of the Ingress add-on's Service. */
const PORTS = { http: 30080, https: 30443 }

/** The address and port that an external client connects to. */
function externalAddressOf(world: World, { port, isSecure }: Url): { readonly address: string; readonly port: number } {
  const [gateway] = listObjects(storeOf(world), GATEWAYS) as readonly Gateway[]
  if (gateway) return { address: gateway.status?.addresses?.[0]?.value ?? '0.0.0.0', port }
  return { address: sortedValues(world.machines)[0]!.identity.address, port: isSecure ? PORTS.https : PORTS.http }
}

export function checkExternalRequest(
  world: World,
  { request: target, contains, headers = {} }: RequestCheck,
): CheckFailure | undefined {
  const url = parseUrl(target)!
  const { host, path, isSecure } = url
  const { address, port } = externalAddressOf(world, url)
  const request = {
    method: 'GET',
    path,
    headers: [['Host', host], ...Object.entries(headers)],
    body: '',
    remote: '',
    local: `${host}:${port}`,
    isSecure,
  } as const
  const response = externalClient().fetchFrom({ world }, address, port, request)
  if (isFetchFailure(response)) return { says: 'shows-else', facts: { what: target, code: '–', text: response.error } }
  const text = response.body.trim()
  if (!text.includes(contains) || response.code !== 200)
    return { says: 'shows-else', facts: { what: target, code: String(response.code), text: text.slice(0, 120) } }
  const certificate = readCertificate(response.certificate ?? '')
  if (!isSecure || (certificate && matchesHostname(certificate, host))) return undefined
  return { says: 'wrong-certificate', facts: { what: target, text: certificate?.commonName ?? '–' } }
}
