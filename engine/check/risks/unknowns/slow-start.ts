/**
 * A container that starts more slowly than its probes allow is killed again and again, and never becomes ready.
 *
 * Without any hint of a slow start, the question is asked about one entry point, and only if the report has room for it.
 */

import { secondsAllowedBy } from '../../../kinds/core/pod/lifecycle.ts'
import { parseDuration } from '../../../std/duration.ts'
import { jsonMapAt, jsonTextAt } from '../../../std/json-value.ts'
import { seconds } from '../../../std/time.ts'
import { setField } from '../../model/applications/remedy.ts'
import { ORDINARY_PROGRAM } from '../../model/runs/ordinary-program.ts'
import type { CandidateFix, Experiment, ExperimentFamily, Subject } from '../experiment/experiment.ts'
import {
  imageStep,
  isKnown,
  questionAbout,
  rolloutOf,
  type SubjectContainer,
  someStatus,
  subjectContainersOf,
} from './containers.ts'
import { slowStartEvidenceOf } from './evidence.ts'
import { secondsText } from './probes.ts'

/** A probe that waits longer than this was set up for a slow start. */
const GENEROUS_SECONDS = 60

const ORDINARY_SECONDS = ORDINARY_PROGRAM.startup / seconds(1)

/** The seconds after which the kubelet may kill a container that does not listen yet. */
function allowanceOf({ spec }: SubjectContainer): number {
  const probe = spec.startupProbe ?? spec.livenessProbe
  return probe ? secondsAllowedBy(probe) : Infinity
}

/** The longest that the user gave, in seconds. */
function statedStartupOf({ rule }: SubjectContainer): number {
  const startup = parseDuration(jsonTextAt(rule, 'startup', 'to') || jsonTextAt(rule, 'startup'))
  return typeof startup === 'number' ? startup / 1000 : 0
}

/** In seconds. A program that needed longer than its probes allow would never start. */
export const longestStartOf = (container: SubjectContainer): number =>
  statedStartupOf(container) || allowanceOf(container)

function evidenceOf({ model }: Subject, container: SubjectContainer): string | undefined {
  const { spec, workload } = container
  const allowance = allowanceOf(container)
  const readinessDelay = spec.readinessProbe?.initialDelaySeconds ?? 0
  if (!spec.startupProbe && readinessDelay > allowance)
    return `its readiness probe waits for ${secondsText(readinessDelay)}`
  if (allowance >= GENEROUS_SECONDS) return undefined
  const loadsData = model.stores.some(
    (store) => store.workload === workload.model.workload && store.container === spec.name && store.medium === 'claim',
  )
  return slowStartEvidenceOf(container) ?? (loadsData ? 'it may have to load or recover its data first' : undefined)
}

const HANDLERS: readonly string[] = ['httpGet', 'grpc', 'tcpSocket', 'exec', 'timeoutSeconds']

function startupProbeFix({ workload, spec, path, name }: SubjectContainer, startup: number): CandidateFix {
  const allowance = Math.max(300, 60 * Math.ceil(startup / 30))
  const current = jsonMapAt(workload.manifest.object, ...path, spec.startupProbe ? 'startupProbe' : 'livenessProbe')
  const handler = Object.fromEntries(Object.entries(current).filter(([key]) => HANDLERS.includes(key)))
  const probe = { ...handler, periodSeconds: 5, failureThreshold: allowance / 5 }
  return {
    summary: `give ${name} a startupProbe that waits for up to ${secondsText(allowance)}`,
    changes: [setField(workload.manifest, [...path, 'startupProbe'], probe)],
  }
}

/** Without `question`, `startup` is what the user gave. */
function experimentOf(
  container: SubjectContainer,
  startup: number,
  question?: { evidence: string | undefined },
): Experiment {
  const { workload, spec, name, path } = container
  const allowance = secondsText(allowanceOf(container))
  const probe = spec.startupProbe ? 'startup' : 'liveness'
  const needs = `${secondsText(startup)} to start`
  const condition =
    question &&
    questionAbout(
      container,
      { clause: `${name} needs ${needs}`, text: `Can ${name} need ${needs}?`, ...question },
      {
        yes: { startup: secondsText(startup) },
        no: { startup: secondsText(Math.min(ORDINARY_SECONDS, allowanceOf(container))) },
      },
    )
  const rollout = rolloutOf(container)
  const suspect = {
    type: 'slow-start',
    manifest: workload.manifest,
    field: [...path, `${probe}Probe`],
    cause: `its ${probe} probe kills it after about ${allowance}`,
    fixes: [startupProbeFix(container, startup)],
  }
  return {
    ...rollout,
    category: 'a slow start',
    operation: 'rollout',
    timesPerYear: 12,
    ...(condition && { condition }),
    steps: [imageStep(container, { startup: secondsText(startup) }), ...rollout.steps],
    // The second restart shows that it is a loop.
    duration: secondsText(2 * startup + 90),
    watches: [
      {
        type: 'stuck',
        expect: { never: someStatus(container, 'c.restartCount > 1') },
        effect: `new Pods of ${name} restart in a loop`,
        suspects: () => [suspect],
      },
    ],
  }
}

/** It outlasts the allowance whenever the first probe comes. */
const slowStartupOf = (container: SubjectContainer): number => {
  const probe = container.spec.startupProbe ?? container.spec.livenessProbe
  return 30 * Math.ceil((allowanceOf(container) + (probe?.periodSeconds || 10) + 10) / 30)
}

/** Without evidence, only the least patient probe of the application is worth a question, and only if it waits for at most this long. */
const IMPATIENT_SECONDS = 30

export const slowStarts: ExperimentFamily = (subject) => {
  const probed = subjectContainersOf(subject).filter((container) => allowanceOf(container) < Infinity)
  const stated = probed
    .filter((container) => isKnown(container, 'startup') && statedStartupOf(container) > allowanceOf(container))
    .map((container) => experimentOf(container, statedStartupOf(container)))
  const open = probed.filter((container) => container.isReady && !isKnown(container, 'startup'))
  const evident = open.filter((container) => evidenceOf(subject, container))
  const entered = new Set(subject.model.entryPoints.map(({ workload }) => workload))
  const impatient = probed
    .filter((one) => allowanceOf(one) <= IMPATIENT_SECONDS && entered.has(one.workload.model.workload))
    .filter(({ spec, workload }) => spec === workload.spec.containers[0])
    .sort((one, other) => allowanceOf(one) - allowanceOf(other))
    .slice(0, 1)
  const asked = evident.length > 0 ? evident : impatient.filter((container) => open.includes(container))
  return [
    ...stated,
    ...asked.map((one) => experimentOf(one, slowStartupOf(one), { evidence: evidenceOf(subject, one) })),
  ]
}
