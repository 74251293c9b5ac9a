/** Converts the report of `kubefold risks` to its JSON output. Programs rely on these fields: add to them, and never rename or remove one. */

import type { Millis } from '../../../std/time.ts'
import type { Place } from '../../model/findings/finding.ts'
import type { ApplicationModel } from '../../model/risks/application-model.ts'
import { OPERATION_NAMES, type OperationName } from '../../model/risks/risk-operations.ts'
import type {
  ExperimentResult,
  Harm,
  Risk,
  RiskCondition,
  RiskInstance,
  RiskReport,
  TableCell,
  TableRow,
} from '../../model/risks/risk-report.ts'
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
  /** The worst harm to this object. */
  harm: harmJson(harm),
  /** The index in `experiments` of the experiment that showed the worst harm. */
  experiment: worst?.experiment ?? experiment,
  ...(rootCause && { rootCause }),
  /** The experiment that weighs most. Its `weight` serves only to compare the risks of one report. */
  heaviest: { experiment, effect, trigger, cause, weight },
  /** A fix that has passed a simulation. With `needsDecision`, `--fix` does not write it. */
  fix: fix
    ? {
        summary: fix.summary,
        caveat: [fix.caveat, fix.deploymentWarning].filter(Boolean).join(' ') || null,
        needsDecision: fix.needsDecision === true,
        remainingHarm: fix.remainingHarm ? harmJson(fix.remainingHarm) : null,
      }
    : null,
  /** A Check that fails now and passes with the fix. It has no `spec.manifests`. */
  check: check ?? null,
})

const riskJson = (risk: Risk, entry: number | undefined) => ({
  type: risk.type,
  /** The risks that the text report lists come first, in the same order. */
  shown: entry !== undefined,
  /** Its number in the text report. Missing safeguards are separate risks with the same number. */
  entry: entry ?? null,
  /** It describes the first instance. `effect`, `trigger` and `cause` are its parts: what goes wrong, when and why. */
  message: riskSentence(risk),
  effect: risk.effect,
  trigger: risk.trigger,
  cause: risk.cause,
  condition: risk.condition ? conditionJson(risk.condition) : null,
  /** What to do if no fix has passed a simulation. It has not been tried. */
  suggestion: risk.suggestion ?? null,
  instances: risk.instances.map(instanceJson),
})

const experimentJson = (experiment: ExperimentResult) => ({
  trigger: experiment.trigger,
  /** Its kind, such as `a rollout`. */
  category: experiment.category,
  /** Its column in `table`. */
  operation: experiment.operation,
  timesPerYear: experiment.timesPerYear,
  targets: experiment.targets,
  condition: experiment.condition ? conditionJson(experiment.condition) : null,
  /** `survived`, `harmed` or `undecided`. */
  verdict: experiment.verdict,
  reason: experiment.reason ?? null,
  harm: experiment.harm ? harmJson(experiment.harm) : null,
  effect: experiment.effect ?? null,
  /** The worst harm for which no cause was found in the manifests. */
  unexplainedEffect: experiment.unexplainedEffect ?? null,
  durationSeconds: inSeconds(experiment.duration),
  /** When each workload or source of traffic became `up`, `degraded` or `down`. One that stayed up is not listed. */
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
  /** `examined` names the applications that were deployed together, and `others` the rest that have a workload. */
  applications: report.applications ?? { examined: [], others: [] },
  exitCode: exit,
  risks: report.risks.map((risk) => riskJson(risk, riskNumberOf(report, risk))),
  /**
   * The keys of `cells` are those of `OPERATIONS`. A workload is identified by its title, such as `Deployment
   * default/web`. If the experiment of a cell has a `condition`, `survived` holds only under it.
   */
  table: report.table.map(rowJson),
  patches: report.patches.map(({ object, name, summary, patches }) => ({
    object,
    name,
    summary,
    patches: patches.map(({ type, lines }) => ({ type, text: `${lines.join('\n')}\n` })),
  })),
  /**
   * The categories of experiments that every workload which they concern has survived. One is left out if it was tried
   * only under a condition, or if anything was down during it, even if no manifest could prevent that.
   */
  survives: report.survives,
  model: modelJson(report.model),
  experiments: report.experiments.map(experimentJson),
  /** The number of experiments that were not run because the time ran out. */
  untriedExperiments: report.untriedExperiments,
  /** The number of simulated runs. */
  runs: report.runs,
  /** What kept manifests from being loaded or from becoming ready. */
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
