/** What the probes of a container ask for, how much they tolerate, and how a fix changes them. */

import { HEALTH_CHECK } from '../../../images/grpc-health.ts'
import { probedRequestOf } from '../../../node/programs/stand-in/probed-request.ts'
import { formatDuration } from '../../../std/duration.ts'
import { seconds } from '../../../std/time.ts'
import { SHALLOW_PROBE_CAVEATS } from '../../fixes/remedies/adjustments.ts'
import { setField } from '../../model/applications/remedy.ts'
import { probedPathsOf } from '../../rules/images/application-containers.ts'
import type { CandidateFix, ExpectationWatch, Suspect } from '../experiment/experiment.ts'
import { lengthText } from '../experiment/watches.ts'
import { type SubjectContainer, someStatus } from './containers.ts'

export type ProbeField = 'livenessProbe' | 'readinessProbe'

export const secondsText = (count: number): string => formatDuration(seconds(count)).replace(/m0s$/, 'm')

/** Undefined if the probe sends no request. */
export function probedPathOf({ spec }: SubjectContainer, field: ProbeField): string | undefined {
  const command = spec[field]?.exec?.command
  if (command) return probedRequestOf(command)?.path.split('?', 1)[0]
  return probedPathsOf(spec).find(({ probe }) => probe === field)?.path
}

export const pathName = (path: string): string => (path === HEALTH_CHECK ? 'the gRPC health check' : path)

/** Replaces the handler of the probe. The owner has a better choice, a path that calls nothing, but only the owner knows one. */
export function connectOnlyFixes(
  { spec, workload, path }: SubjectContainer,
  field: ProbeField,
): readonly CandidateFix[] {
  const probe = spec[field]!
  const handler = (['httpGet', 'grpc', 'exec'] as const).find((key) => probe[key])!
  const port = (probe.httpGet ?? probe.grpc)?.port ?? probedRequestOf(probe.exec?.command ?? [])?.port
  if (port === undefined) return []
  return [
    {
      summary: `let the ${field} of ${workload.model.name} only connect to port ${port}, with tcpSocket`,
      caveat: SHALLOW_PROBE_CAVEATS[field],
      needsDecision: true,
      changes: [
        setField(workload.manifest, [...path, field, 'tcpSocket'], { port }),
        setField(workload.manifest, [...path, field, handler], undefined),
      ],
    },
  ]
}

/** The harm lasts while a restarted container is not ready. Without a readiness probe it is ready at once, so no outage can be measured. */
export function restartWatch(container: SubjectContainer, suspect: Suspect): ExpectationWatch {
  const restarted = `the Pods of ${container.name} are restarted`
  const { workload } = container.workload.model
  const suspects = () => [suspect]
  if (!container.spec.readinessProbe)
    return {
      type: 'minor',
      workload,
      expect: { never: someStatus(container, 'c.restartCount > 0') },
      effect: restarted,
      suspects,
    }
  return {
    type: 'outage',
    workload,
    expect: { never: someStatus(container, 'c.restartCount > 0 && !c.ready') },
    effect: (duration) => `${restarted} and unready ${lengthText(duration)}`,
    suspects,
  }
}
