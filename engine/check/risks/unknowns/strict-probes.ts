/** A liveness probe that tolerates only a few seconds turns a short slowdown, as under a burst of load, into a restart of every Pod. */

import { toleranceOf } from '../../../kinds/core/pod/lifecycle.ts'
import { jsonAtPath } from '../../../std/json-value.ts'
import { setField } from '../../model/applications/remedy.ts'
import { isNeeded } from '../experiment/dependents.ts'
import type { Experiment, ExperimentFamily } from '../experiment/experiment.ts'
import { mainContainersOf, pathStep, type SubjectContainer } from './containers.ts'
import { probedPathOf, restartWatch, secondsText } from './probes.ts'

/** With its defaults, a probe tolerates 20 seconds. */
const STRICT_TOLERANCE_SECONDS = 10
const SLOW_RESPONSE_SECONDS = 3
const SLOWDOWN_SECONDS = 15

function experimentOf(container: SubjectContainer): readonly Experiment[] {
  const { spec, workload, name, rule } = container
  const probe = spec.livenessProbe
  const path = probedPathOf(container, 'livenessProbe')
  if (!probe || path === undefined || jsonAtPath(rule, 'paths', path, 'bypassesQueue')) return []
  const timeout = probe.timeoutSeconds || 1
  if (toleranceOf(probe) >= STRICT_TOLERANCE_SECONDS || timeout >= SLOW_RESPONSE_SECONDS) return []
  const field = [...container.path, 'livenessProbe']
  const failures = probe.failureThreshold || 3
  const threshold = Math.max(3, Math.ceil(30 / (probe.periodSeconds || 10)))
  const fix = {
    summary: `set timeoutSeconds: 5 and failureThreshold: ${threshold} in the livenessProbe of ${name}`,
    changes: [
      setField(workload.manifest, [...field, 'timeoutSeconds'], 5),
      setField(workload.manifest, [...field, 'failureThreshold'], threshold),
    ],
  }
  const cause = `its liveness probe gives up after ${failures === 1 ? 'one timeout' : `${failures} timeouts`} of ${timeout}s`
  const respondIn = (latency: number, after?: string) =>
    pathStep(container, path, { latency: secondsText(latency) }, after)
  return [
    {
      trigger: `${name} answers slowly for ${SLOWDOWN_SECONDS}s`,
      category: 'a short slowdown',
      operation: 'stall',
      interrupts: true,
      timesPerYear: 12,
      targets: [workload.model.workload],
      steps: [respondIn(SLOW_RESPONSE_SECONDS), respondIn(0, secondsText(SLOWDOWN_SECONDS))],
      watches: [
        restartWatch(container, {
          type: 'strict-liveness-probe',
          manifest: workload.manifest,
          field,
          cause,
          fixes: [fix],
        }),
      ],
    },
  ]
}

export const strictProbes: ExperimentFamily = (subject) =>
  mainContainersOf(subject)
    .filter(({ workload, isModelled }) => !isModelled && isNeeded(subject, workload))
    .flatMap(experimentOf)
