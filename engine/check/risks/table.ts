/** Sums up the experiments in a table of workloads by operations. */
import { groupBy } from '../../std/group-by.ts'
import type { Finding } from '../model/findings/finding.ts'
import type { ModelWorkload } from '../model/risks/application-model.ts'
import { type NotApplicable, OPERATION_NAMES, type OperationName } from '../model/risks/risk-operations.ts'
import type { ExperimentResult, RiskReport, TableCell, TableRow } from '../model/risks/risk-report.ts'
import { byHarm } from './run/harm.ts'
import type { WorkloadResult } from './run/workload-result.ts'

interface TableOutcome {
  readonly workloads: readonly WorkloadResult[]
  readonly result: Pick<ExperimentResult, 'tracks'>
}

interface TableEntry extends Pick<ExperimentResult, 'operation' | 'category' | 'targets' | 'condition'> {
  /** Absent if the time was too short for the experiment. `index` is its position in the report. */
  readonly performed?: (TableOutcome & { readonly index: number }) | undefined
}

type Candidate = WorkloadResult & Pick<TableCell, 'experiment'>

function candidatesOf({ targets, performed }: TableEntry): readonly Candidate[] {
  if (performed) return performed.workloads.map((result) => ({ ...result, experiment: performed.index }))
  return targets.map((workload) => ({ workload, verdict: 'not-tested', reason: 'the time ran out' }))
}

/** One open question is enough to keep a workload from having survived. */
const PRECEDENCE: readonly Candidate['verdict'][] = [
  'harmed',
  'not-tested',
  'excused',
  'survived',
  'unharmed',
  'missed',
]

const byPrecedence = (one: Candidate, other: Candidate): number =>
  one.harm && other.harm
    ? byHarm(one.harm, other.harm)
    : PRECEDENCE.indexOf(one.verdict) - PRECEDENCE.indexOf(other.verdict)

function tableOf(
  workloads: readonly Pick<ModelWorkload, 'workload' | 'name'>[],
  entries: readonly TableEntry[],
  notApplicable: readonly NotApplicable[],
  findings: readonly Finding[],
): readonly TableRow[] {
  const keyOfCell = ({ workload, operation }: Omit<NotApplicable, 'reason'>): string => `${operation} ${workload}`
  const certainFirst = entries.toSorted((one, other) => Number(!!one.condition) - Number(!!other.condition))
  const candidates = groupBy(
    certainFirst.flatMap((entry) => candidatesOf(entry).map((one) => ({ ...one, operation: entry.operation }))),
    keyOfCell,
  )
  const reasons = new Map(notApplicable.map((one) => [keyOfCell(one), one.reason]))
  // Such a workload may still run in the simulation, with a stand-in for the object that it lacks.
  const broken = new Set(findings.filter(({ severity }) => severity === 'error').map(({ object }) => object))
  const cellOf = (workload: string, operation: OperationName): TableCell => {
    const key = keyOfCell({ workload, operation })
    const first = candidates.get(key)?.toSorted(byPrecedence)[0]
    if (!first) return { verdict: 'not-tested', reason: reasons.get(key) ?? 'no experiment applies to it' }
    const { workload: _workload, operation: _operation, verdict, ...details } = first
    const untried = reasons.get(key)
    const { assumption: _assumption, ...measured } = details
    const provesNothing = verdict === 'unharmed' || verdict === 'excused'
    if ((verdict === 'survived' || provesNothing) && untried)
      return { verdict: 'not-tested', ...measured, reason: untried }
    if (verdict === 'survived' && broken.has(workload))
      return { verdict: 'not-tested', ...measured, reason: 'it has an error even without a fault', wasUnharmed: true }
    if (provesNothing) return { verdict: 'not-tested', ...measured, wasUnharmed: true }
    return { verdict: verdict === 'missed' ? 'not-tested' : verdict, ...details }
  }
  return workloads.map(({ workload, name }) => {
    const cells = Object.fromEntries(OPERATION_NAMES.map((operation) => [operation, cellOf(workload, operation)]))
    return { workload, name, cells: cells as TableRow['cells'] }
  })
}

/** A cell gives the reason for an outage that belongs to the fault, but a bare list of categories cannot. */
const hadOutage = ({ result }: TableOutcome): boolean =>
  result.tracks.some(({ changes }) => changes.some(({ health }) => health === 'down'))

/** The categories of the experiments without a condition, if each workload that they concern has survived their operation. */
function survivedCategories(table: readonly TableRow[], entries: readonly TableEntry[]): readonly string[] {
  const rows = new Map(table.map(({ workload, cells }) => [workload, cells]))
  const isSurvived = (entry: TableEntry): boolean => {
    if (entry.performed && hadOutage(entry.performed)) return false
    const verdicts = candidatesOf(entry).map(({ workload }) => rows.get(workload)?.[entry.operation].verdict)
    return verdicts.length > 0 && verdicts.every((verdict) => verdict === 'survived')
  }
  const certain = entries.filter(({ condition }) => !condition)
  return [...groupBy(certain, ({ category }) => category)]
    .filter(([, members]) => members.every(isSurvived))
    .map(([category]) => category)
}

/** @param outcomes By the index in the plan, and in the order of the report. */
export function tabulate(
  { workloads }: { readonly workloads: readonly Pick<ModelWorkload, 'workload' | 'name'>[] },
  plan: {
    readonly experiments: readonly { readonly experiment: TableEntry }[]
    readonly notApplicable: readonly NotApplicable[]
    readonly findings: readonly Finding[]
  },
  outcomes: ReadonlyMap<number, TableOutcome>,
): Pick<RiskReport, 'table' | 'survives'> {
  const performed = new Map([...outcomes].map(([planned, outcome], index) => [planned, { ...outcome, index }]))
  const entries = plan.experiments.map(({ experiment }, planned) => ({
    ...experiment,
    performed: performed.get(planned),
  }))
  const table = tableOf(workloads, entries, plan.notApplicable, plan.findings)
  return { table, survives: survivedCategories(table, entries) }
}
