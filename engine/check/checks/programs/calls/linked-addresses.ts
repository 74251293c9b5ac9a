/**
 * Gives the calls of the graph of links the addresses that a report and a saved Check may show. An address from a Secret is replaced by
 * the name and the port that its Service has in the manifests, so only the link itself is disclosed.
 */
import type { Service } from '../../../../api/types.generated.ts'
import { ordinalIn } from '../../../../diagnosis/requests/meant-service.ts'
import { calledService, type PredictedConnection } from '../../../deploy/calls/attempts.ts'
import { serviceBackends } from '../../../deploy/calls/resolve.ts'
import { isForMetrics } from '../../../deploy/monitor/routes.ts'
import { isCredentialKey } from '../../../load/secrets/credentials.ts'
import type { ManifestIndex } from '../../../model/objects/inventory.ts'
import { hostOf } from './addresses.ts'

interface LinkedAddress {
  readonly host: string
  readonly port: number
}

function firstPortOf({ metadata, spec }: Service): number | undefined {
  const ports = spec?.ports ?? []
  return ports.find(({ name = '', protocol = 'TCP' }) => protocol === 'TCP' && !isForMetrics(metadata.name, name))?.port
}

/** A password may look like an address, and a call to that address would disclose it. */
export const isPassword = ({ call: { host, configValue } }: PredictedConnection): boolean =>
  isCredentialKey(configValue.key) && configValue.text.trim().replace(/:\d+$/, '') === host

/** Undefined if the port is unknown, or if only a Secret has the host or the port. */
export function linkedAddressOf(link: PredictedConnection, index: ManifestIndex): LinkedAddress | undefined {
  const { host, from, isSecret } = link.call
  const service = calledService(link)
  const port = link.call.port ?? (service && firstPortOf(service.object))
  if (!port) return undefined
  if (!isSecret) return { host, port }
  if (!service || link.outcome.type === 'unknown-pod') return undefined
  if (!service.object.spec?.ports?.some((one) => one.port === port || one.targetPort === port)) return undefined
  const [pod = '', parent] = host.split('.')
  const namesPod =
    parent === service.name && serviceBackends(service, [index]).some((one) => ordinalIn(one, pod) !== undefined)
  const serviceHost = hostOf(service, from.namespace)
  return { host: namesPod ? `${pod}.${serviceHost}` : serviceHost, port }
}
