/** A container that needs longer to finish its work than its grace period leaves is killed in the middle of it. */

import { DEFAULT_GRACE_SECONDS, gracePeriodOf, preStopSleepSeconds } from '../../../kinds/core/pod/lifecycle.ts'
import { parseDuration } from '../../../std/duration.ts'
import { jsonTextAt } from '../../../std/json-value.ts'
import { setGracePeriod } from '../../fixes/remedies/shutdown.ts'
import type { RiskCondition } from '../../model/risks/risk-report.ts'
import type { Experiment, ExperimentFamily } from '../experiment/experiment.ts'
import { isKnown, mainContainersOf, questionAbout, rolloutOf, type SubjectContainer, someStatus } from './containers.ts'
import { longWorkEvidenceOf } from './evidence.ts'
import { secondsText } from './probes.ts'

interface Shutdown {
  readonly container: SubjectContainer
  /** The seconds from SIGTERM until it exits. */
  readonly length: number
  readonly condition?: RiskCondition
}

function askedShutdown(container: SubjectContainer, length: number, evidence?: string): Shutdown {
  const needs = `${secondsText(length)} to finish its work`
  const condition = questionAbout(
    container,
    {
      clause: `${container.name} needs ${needs}`,
      text: `Can ${container.name} need ${needs} after SIGTERM?`,
      evidence,
    },
    { yes: { onSigterm: { exitAfter: secondsText(length) } }, no: { onSigterm: 'drain' } },
  )
  return { container, length, condition }
}

/** The kubelet waits this long after SIGTERM, even if the hook has used up the grace period. */
const MIN_WAIT_SECONDS = 2

function shutdownOf(container: SubjectContainer): Shutdown | undefined {
  const grace = gracePeriodOf(container.workload)
  const hook = preStopSleepSeconds(container.spec)
  const left = Math.max(MIN_WAIT_SECONDS, grace - hook)
  if (isKnown(container, 'onSigterm')) {
    const stated = parseDuration(jsonTextAt(container.rule, 'onSigterm', 'exitAfter'))
    return typeof stated === 'number' && stated / 1000 > left ? { container, length: stated / 1000 } : undefined
  }
  if (hook > 0 && left === MIN_WAIT_SECONDS)
    return askedShutdown(container, 10, 'it has a preStop hook, so it has work to finish')
  // A longer grace period was chosen by someone who knows the program.
  const evidence = grace <= DEFAULT_GRACE_SECONDS ? longWorkEvidenceOf(container) : undefined
  return evidence === undefined ? undefined : askedShutdown(container, 60, evidence)
}

function experimentOf({ container, length, condition }: Shutdown): Experiment {
  const { workload, name } = container
  const grace = gracePeriodOf(workload)
  const hook = preStopSleepSeconds(container.spec)
  const period = 30 * Math.ceil((hook + length + 10) / 30)
  const suspect = {
    type: 'slow-shutdown',
    manifest: workload.manifest,
    field: [...workload.specPath, 'terminationGracePeriodSeconds'],
    cause: `its grace period is ${secondsText(grace)}${hook > 0 ? `, and its preStop hook sleeps for ${secondsText(hook)} of that time` : ''}`,
    fixes: [
      {
        summary: `set terminationGracePeriodSeconds: ${period} in ${name}`,
        changes: [setGracePeriod(workload, period)],
        ...(condition && { needsDecision: true as const }),
      },
    ],
  }
  return {
    ...rolloutOf(container),
    category: 'a slow shutdown',
    operation: 'rollout',
    ...(condition && { condition }),
    duration: secondsText(period + 30),
    watches: [
      {
        type: 'outage',
        expect: { never: someStatus(container, 'has(c.state.terminated) && c.state.terminated.exitCode == 137') },
        effect: `${name} is killed with work in progress`,
        suspects: () => [suspect],
      },
    ],
  }
}

/** No step can change `onSigterm`, so all questions share one setup. */
export const slowShutdowns: ExperimentFamily = (subject) => {
  const shutdowns = mainContainersOf(subject).flatMap((container) => shutdownOf(container) ?? [])
  const images = shutdowns
    .filter(({ condition }) => condition)
    .map(({ container, length }) => ({ ...container.rule, onSigterm: { exitAfter: secondsText(length) } }))
  return shutdowns.map((one) => ({ ...experimentOf(one), ...(one.condition && { setup: { images } }) }))
}
