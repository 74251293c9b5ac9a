/** Reads a host as the name of a Service, which makes an address in a variable, an argument or a file an edge. */
import type { FieldPath } from '../../api/pod-template.ts'
import type { NameEdge } from '../edge.ts'
import type { NetworkAddress } from './addresses.ts'

export interface ServiceName {
  readonly namespace: string
  readonly name: string
  /** The Pod, as in `db-0.db`. */
  readonly hostname?: string | undefined
}

/** Reads the DNS labels `[POD.]SERVICE[.NAMESPACE]`. Undefined if there are more or fewer. */
export function serviceNameIn(
  labels: readonly string[],
  clientNamespace: string,
  startsWithPod = labels.length > 2,
): ServiceName | undefined {
  const [name, namespace = clientNamespace, ...rest] = startsWithPod ? labels.slice(1) : labels
  if (name === undefined || rest.length > 0) return undefined
  return { name, namespace, hostname: startsWithPod ? labels[0] : undefined }
}

/** The edge of an address that is written at `path`, and whose host names the Service. The name of a Pod bypasses the Service's ports. */
export const addressEdge = (
  { namespace, name, hostname }: ServiceName,
  path: FieldPath,
  { port, protocol }: Pick<NetworkAddress, 'port' | 'protocol'> = {},
): NameEdge => ({
  purpose: 'call',
  path,
  target: { kind: 'Service', group: '', namespace, name },
  ...(port !== undefined && hostname === undefined && { port: { value: port, path }, protocol }),
})
