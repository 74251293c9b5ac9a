/**
 * Works out how long the servers without a readiness or startup probe take to start.
 *
 * The kubelet calls such a container ready at once. If an image rule says `startup: 30s`, the Pod is therefore ready 30 seconds before
 * its server listens, and requests to its Service fail until then. No status shows that, so code that waits for the application takes the
 * time from the image rules.
 */

import { matchesSelector } from '../../../api/selector.ts'
import type { Container, Service } from '../../../api/types.generated.ts'
import { ruleOfContainer } from '../../../diagnosis/outages/containers.ts'
import type { ImageSettings } from '../../../images/registry/image-settings.ts'
import { secondsAllowedBy } from '../../../kinds/core/pod/lifecycle.ts'
import { startupTime } from '../../../node/programs/stand-in/server.ts'
import { type Millis, seconds } from '../../../std/time.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { ManifestIndex } from '../../model/objects/inventory.ts'
import { isBatchWorkload, type Workload } from '../../model/objects/workload.ts'

/**
 * The time for which a container is ready but does not listen yet. It is 0 if a probe covers the start. It is also 0 if the liveness
 * probe kills the container before it listens, because no wait helps then.
 */
function unprobedStartupOf({ manifest }: Workload, container: Container, images: ImageSettings): Millis {
  const { readinessProbe, startupProbe, livenessProbe } = container
  const rule = readinessProbe || startupProbe ? undefined : ruleOfContainer(images, container, titleOf(manifest))
  const time = rule ? startupTime(rule, container) : 0
  return livenessProbe && time > seconds(secondsAllowedBy(livenessProbe)) ? 0 : time
}

/** The longest such time among the long-running workloads that a Service selects. */
export function longestUnprobedStartup(
  workloads: readonly Workload[],
  index: ManifestIndex,
  images: ImageSettings,
): Millis {
  const hasService = ({ namespace, labels }: Workload): boolean =>
    index
      .allInNamespace<Service>('Service', namespace)
      .some(({ object: { spec } }) => spec?.selector && matchesSelector({ matchLabels: spec.selector }, labels))
  const servers = workloads.filter((workload) => !isBatchWorkload(workload) && hasService(workload))
  const times = servers.flatMap((server) => server.spec.containers.map((one) => unprobedStartupOf(server, one, images)))
  return Math.max(0, ...times)
}
