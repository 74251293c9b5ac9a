/** How long a workload may need to get its replicas back before it counts as stuck. */
import { jsonAtPath } from '../../../std/json-value.ts'
import type { Workload } from '../../model/objects/workload.ts'

const MAX_MINUTES = 60

/** The whole minutes for which its manifest keeps a new Pod from being available. */
export function delayMinutesOf({ spec, object }: Pick<Workload, 'spec' | 'object'>): number {
  const probes = spec.containers.flatMap(({ readinessProbe, startupProbe }) => [readinessProbe, startupProbe])
  const delay =
    Math.max(0, ...probes.map((probe) => probe?.initialDelaySeconds ?? 0)) +
    Number(jsonAtPath(object, 'spec', 'minReadySeconds') ?? 0)
  return Math.min(MAX_MINUTES, Math.floor(delay / 60))
}

/** It exceeds the longest back-off of a container, and leaves time to replace the Pods one by one, each with the delays that it asks for. */
export const recoveryMinutesOf = (workload: Pick<Workload, 'spec' | 'object'>, pods: number): number =>
  Math.min(MAX_MINUTES, Math.max(10, pods * (2 + delayMinutesOf(workload))))
