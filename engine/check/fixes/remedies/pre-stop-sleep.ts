/**
 * The remedy that keeps a terminating container serving until its endpoint is removed.
 *
 * An existing hook that runs another command or sends a request is kept.
 */

import type { ContainerWithPath } from '../../../api/pod-template.ts'
import { gracePeriodOf, preStopDoesWork, preStopSleepSeconds } from '../../../kinds/core/pod/lifecycle.ts'
import { type FieldChange, setField } from '../../model/applications/remedy.ts'
import { servesRequests } from './related-objects.ts'
import { appContainersOf, type Proposal, type Target } from './remedy.ts'
import { setGracePeriod } from './shutdown.ts'

const SLEEP_SECONDS = [5, 15] as const

const VERSION_CAVEAT = 'The sleep action needs Kubernetes 1.30 or later.'

/** A command stays a command, because the cluster may be too old for the sleep action. */
function setSleep(
  { workload: { manifest } }: Target,
  { container, path }: ContainerWithPath,
  seconds: number,
): FieldChange {
  const hook = [...path, 'lifecycle', 'preStop']
  const command = container.lifecycle?.preStop?.exec?.command
  if (!command) return setField(manifest, [...hook, 'sleep', 'seconds'], seconds)
  const last = command.length - 1
  return setField(
    manifest,
    [...hook, 'exec', 'command', last],
    String(command[last]).replace(/[\d.]+[smh]?(?=\s*$)/, String(seconds)),
  )
}

export function preStopSleep(target: Target, durations: readonly number[] = SLEEP_SECONDS): readonly Proposal[] {
  const { workload } = target
  const grace = gracePeriodOf(workload)
  return appContainersOf(target).flatMap(({ container, path }) => {
    const { name, lifecycle } = container
    const hook = lifecycle?.preStop
    if (preStopDoesWork(container)) return []
    const longer = durations.filter((seconds) => seconds > preStopSleepSeconds(container))
    return longer.map((seconds, rank): Proposal => {
      // The sleep counts against the grace period. If it would take over half of it, the program keeps the time that it had.
      const longerGrace = grace < 2 * seconds ? seconds + Math.max(grace, SLEEP_SECONDS[0]) : undefined
      const withGrace = longerGrace ? `, within a grace period of ${longerGrace}s` : ''
      return {
        remedy: 'pre-stop-sleep',
        container: name,
        summary: `give container "${name}" a preStop sleep of ${seconds}s${withGrace}`,
        changes: [
          setSleep(target, { container, path }, seconds),
          ...(longerGrace ? [setGracePeriod(workload, longerGrace)] : []),
        ],
        parameters: { seconds, isNew: !hook },
        rank: servesRequests(target) ? rank : undefined,
        ...(!target.settings.hasVersion && !hook && { caveat: VERSION_CAVEAT }),
      }
    })
  })
}
