/**
 * Finds the container of a Pod whose image rule has `meshProxy`.
 *
 * While that container is starting or does not run, requests to its Pod fail, and so do the `calls` and `needs` of the
 * other containers, init containers included. Probes and connections to localhost still arrive. Its `request` is added
 * to each request that the Pod handles. As a regular container of a Job, it never exits.
 */
import type { Container, Pod } from '../../../api/types.generated.ts'
import type { ImageSettings } from '../../../images/registry/image-settings.ts'
import { standInFor } from '../../../images/stand-in/choice.ts'
import { memoize } from '../../../std/cache.ts'
import { containersOf, initContainersOf, isSidecar } from '../../kubelet/kuberuntime/container-kind.ts'
import type { PodRecord } from '../../kubelet/pod-record.ts'
import { type ContainerRecord, latestContainer, processById } from '../../runtime/cri.ts'
import { hasStarted } from './started.ts'

/** The regular containers and the sidecars. */
export const longRunningContainers = (pod: Pod): readonly Container[] => [
  ...containersOf(pod),
  ...initContainersOf(pod).filter(isSidecar),
]

const hasMesh = memoize(({ rules }: ImageSettings) => rules.some(({ meshProxy }) => meshProxy))

/**
 * The proxy through which the connections of the container `name` pass, or `down` if it does not run or is still starting.
 * An init container is never the proxy, although it may have the same image, as `istio-init` does.
 */
export function meshProxyOf(
  settings: ImageSettings | undefined,
  { pod, runtime, processes }: PodRecord,
  name: string,
): ContainerRecord | 'down' | undefined {
  if (!settings || !hasMesh(settings)) return undefined
  const proxy = longRunningContainers(pod).find((container) => standInFor(settings, pod, container)?.rule?.meshProxy)
  if (!proxy || proxy.name === name) return undefined
  const container = latestContainer(runtime, proxy.name)
  if (container?.state !== 'running') return 'down'
  const main = processById(processes, container.id)
  return main && main.exitCode === undefined && hasStarted(main.state) ? container : 'down'
}
