/** Converts the report of `kubefold risks` to its JSON output. Programs rely on these fields: add to them, and never rename or remove one. */

import type { Millis } from '../../../std/time.ts'
import type { ApplicationModel } from '../../model/application-model.ts'
import type { Place } from '../../model/finding.ts'
import { OPERATION_NAMES, type OperationName } from '../../model/risk-operations.ts'
import type {
  ExperimentResult,
  Harm,
  Risk,
  RiskCondition,
  RiskInstance,
  RiskReport,
  TableCell,
  TableRow,
} from '../../model/risk-report.ts'
import { riskNumberOf } from './entries.ts'
import { riskSentence } from './wording.ts'

const placeJson = ({ file, line, column }: Place) => ({ file, line, column })

const inSeconds = (time: Millis): number => time / 1000

const harmJson = ({ type, share, duration, mayFail, endsWithFault }: Harm) => ({
  type,
  share: share ?? null,
  durationSeconds: duration === undefined ? null : inSeconds(duration),
  mayFail: mayFail === true,
  endsWithFault: endsWithFault === true,
})

const conditionJson = ({ clause, evidence, question }: RiskCondition) => ({
  clause,
  evidence: evidence ?? null,
  question: question ? { text: question.text, yes: question.yes, no: question.no } : null,
})

const instanceJson = ({
  object,
  name,
  place,
  harm,
  experiment,
  worst,
  effect,
  trigger,
  cause,
  rootCause,
  weight,
  fix,
  check,
}: RiskInstance) => ({
  object,
  name,
  ...placeJson(place),
  harm: harmJson(harm),
  experiment: worst?.experiment ?? experiment,
  ...(rootCause && { rootCause }),
  heaviest: { experiment, effect, trigger, cause, weight },
  fix: fix
    ? {
        summary: fix.summary,
        caveat: [fix.caveat, fix.deploymentWarning].filter(Boolean).join(' ') || null,
        needsDecision: fix.needsDecision === true,
        remainingHarm: fix.remainingHarm ? harmJson(fix.remainingHarm) : null,
      }
    : null,
  check: check ?? null,
})

const riskJson = (risk: Risk, entry: number | undefined) => ({
  type: risk.type,
  shown: entry !== undefined,
  entry: entry ?? null,
  message: riskSentence(risk),
  effect: risk.effect,
  trigger: risk.trigger,
  cause: risk.cause,
  condition: risk.condition ? conditionJson(risk.condition) : null,
  suggestion: risk.suggestion ?? null,
  instances: risk.instances.map(instanceJson),
})

const experimentJson = (experiment: ExperimentResult) => ({
  trigger: experiment.trigger,
  category: experiment.category,
  operation: experiment.operation,
  timesPerYear: experiment.timesPerYear,
  targets: experiment.targets,
  condition: experiment.condition ? conditionJson(experiment.condition) : null,
  verdict: experiment.verdict,
  reason: experiment.reason ?? null,
  harm: experiment.harm ? harmJson(experiment.harm) : null,
  effect: experiment.effect ?? null,
  unexplainedEffect: experiment.unexplainedEffect ?? null,
  durationSeconds: inSeconds(experiment.duration),
  tracks: experiment.tracks.map(({ name, type, changes }) => ({
    name,
    type,
    changes: changes.map(({ at, health }) => ({ atSeconds: inSeconds(at), health })),
  })),
  timeline: experiment.timeline.map(({ at, message }) => ({ atSeconds: inSeconds(at), message })),
})

const cellJson = ({ verdict, reason, experiment, harm }: TableCell) => ({
  verdict,
  reason,
  experiment: experiment ?? null,
  harm: harm ? harmJson(harm) : null,
})

function rowJson({ workload, name, cells }: TableRow) {
  const entries = OPERATION_NAMES.map((operation) => [operation, cellJson(cells[operation])])
  return { workload, name, cells: Object.fromEntries(entries) as Record<OperationName, ReturnType<typeof cellJson>> }
}

const modelJson = ({
  workloads,
  entryPoints,
  calls,
  stores,
  quorums,
  setup,
  notes,
  questions = [],
}: ApplicationModel) => ({
  workloads: workloads.map(({ workload, name, replicas, place }) => ({
    workload,
    name,
    replicas,
    ...placeJson(place),
  })),
  entryPoints: entryPoints.map(({ type, name, source, workload, place }) => ({
    type,
    name,
    source: source ?? null,
    workload,
    ...placeJson(place),
  })),
  calls: calls.map(({ from, container, url, to, origin, place }) => ({
    from,
    container,
    url,
    to: to ?? null,
    origin,
    ...placeJson(place),
  })),
  stores: stores.map(({ workload, container, directory, medium, isGuess, place }) => ({
    workload,
    container,
    directory,
    medium,
    guessed: isGuess,
    ...placeJson(place),
  })),
  quorums: quorums.map(({ workload, members, needed, isGuess, place }) => ({
    workload,
    members,
    needed,
    guessed: isGuess,
    ...placeJson(place),
  })),
  setup,
  notes,
  questions: questions.map(({ text, answer }) => ({ text, answer })),
})

export const risksJson = (report: RiskReport, exit: number) => ({
  path: report.path,
  applications: report.applications ?? { examined: [], others: [] },
  exitCode: exit,
  risks: report.risks.map((risk) => riskJson(risk, riskNumberOf(report, risk))),
  table: report.table.map(rowJson),
  patches: report.patches.map(({ object, name, summary, patches }) => ({
    object,
    name,
    summary,
    patches: patches.map(({ type, lines }) => ({ type, text: `${lines.join('\n')}\n` })),
  })),
  survives: report.survives,
  model: modelJson(report.model),
  experiments: report.experiments.map(experimentJson),
  untriedExperiments: report.untriedExperiments,
  runs: report.runs,
  findings: report.findings.map(({ place, severity, rule, object, message, fix }) => ({
    ...placeJson(place),
    severity,
    rule,
    object: object ?? null,
    message,
    fix: fix ?? null,
  })),
  assumptions: report.assumptions.map(({ topic, subject, message, place }) => ({
    topic,
    subject,
    message,
    ...placeJson(place),
  })),
})
