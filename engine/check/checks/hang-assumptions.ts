/** Lists the exec probes of stand-ins that are assumed to fail while their container hangs. */

import type { World } from '../../cluster/world.ts'
import { workloadOf } from '../../kinds/core/pod/workload-title.ts'
import { recordsIn } from '../../node/kubelet/compact-pod.ts'
import { mayNoticeHang } from '../../node/kubelet/prober/exec-tcp-grpc.ts'
import { type RunningContainer, runningContainers } from '../../node/runtime/usage.ts'
import { uniqueSorted } from '../../std/lists.ts'
import { sortedValues } from '../../std/sorted.ts'
import type { Place } from '../model/findings/finding.ts'
import type { Assumption } from '../model/objects/assumption.ts'

const MESSAGE = 'Their exec probes cannot run, and were assumed to time out during a ContainerHang.'

const hasAssumedProbe = ({ container, spec }: RunningContainer): boolean =>
  container.standIn !== undefined &&
  [spec.livenessProbe, spec.readinessProbe].some((probe) => mayNoticeHang(probe?.exec?.command ?? []))

export function hangAssumptions({ machines }: World, place: Place): readonly Assumption[] {
  const probed = sortedValues(machines).flatMap(recordsIn).flatMap(runningContainers).filter(hasAssumedProbe)
  const workloads = uniqueSorted(probed.map(({ record }) => workloadOf(record.pod)))
  return workloads.map((subject) => ({ topic: 'behavior', subject, message: MESSAGE, place }))
}
