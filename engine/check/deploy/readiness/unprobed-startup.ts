/** Without a probe, a Pod is ready before its server listens, so only the image rules say how long to wait for that. */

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

/** It is 0 if the liveness probe kills the container first, because no wait helps then. */
function unprobedStartupOf({ manifest }: Workload, container: Container, images: ImageSettings): Millis {
  const { readinessProbe, startupProbe, livenessProbe } = container
  const rule = readinessProbe || startupProbe ? undefined : ruleOfContainer(images, container, titleOf(manifest))
  const time = rule ? startupTime(rule, container) : 0
  return livenessProbe && time > seconds(secondsAllowedBy(livenessProbe)) ? 0 : time
}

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
