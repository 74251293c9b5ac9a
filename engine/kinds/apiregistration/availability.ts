/**
 * Detects an unavailable APIService, and formats the error that the discovery client reports for it.
 *
 * Upstream: staging/src/k8s.io/client-go/discovery/{discovery_client.go,aggregated_discovery.go}
 */
import type { APIService } from '../../api/types.generated.ts'

/** Whether the API is served by a Service that has not passed the availability check. */
export const isUnavailable = ({ spec, status }: APIService): boolean =>
  Boolean(spec?.service) && !status?.conditions?.some((one) => one.type === 'Available' && one.status === 'True')

/** The discovery client's error for group versions such as `metrics.k8s.io/v1beta1`. */
export function staleDiscoveryMessage(versions: readonly string[]): string {
  const causes = versions.toSorted().map((version) => `${version}: stale GroupVersion discovery: ${version}`)
  return `unable to retrieve the complete list of server APIs: ${causes.join(', ')}`
}
