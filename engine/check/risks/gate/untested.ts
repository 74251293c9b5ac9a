/** Finds the workloads about which a pass would claim too much. */
import { groupBy } from '../../../std/group-by.ts'
import { jsonAtPath } from '../../../std/json-value.ts'
import { notTestedFinding } from '../../findings/risks/risk-findings.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { kindOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { OPERATION_NAMES, OPERATIONS, type OperationName } from '../../model/risks/risk-operations.ts'
import type { TableCell, TableRow } from '../../model/risks/risk-report.ts'

/** Also true for a manifest that is too invalid to be read as a workload. */
export const claimsToBeWorkload = (manifest: Manifest): boolean =>
  ['Deployment', 'StatefulSet', 'DaemonSet'].includes(kindOf(manifest))

/** It has no Pod that must stay available, so it lacks no test unless the base had one. */
const isIdleByDesign = (manifest: Manifest): boolean =>
  ['Job', 'CronJob'].includes(kindOf(manifest)) || jsonAtPath(manifest.object, 'spec', 'replicas') === 0

function commonestReason({ cells }: TableRow): string {
  const byReason = [...groupBy(Object.values(cells), ({ reason }) => reason)]
  return byReason.sort(([, one], [, other]) => other.length - one.length)[0]![0]
}

/** A gate asks whether an operation was tried. It does not demand a proof that no experiment can give for these manifests. */
export const verdictForGate = ({ verdict, wasUnharmed }: TableCell): TableCell['verdict'] =>
  wasUnharmed ? 'survived' : verdict

/** Undefined if the base has nothing to compare with. */
export type VerdictInBase = (workload: string, operation: OperationName) => TableCell['verdict'] | undefined

/** Certain harm that an experiment now leaves open is no step back, but harm that is no longer looked for is. */
const isLost = ({ experiment }: TableCell, before: ReturnType<VerdictInBase>): boolean =>
  before === 'survived' || (before === 'harmed' && experiment === undefined)

export function untestedFindings(
  manifests: readonly Manifest[],
  table: readonly TableRow[],
  verdictInBase?: VerdictInBase,
): readonly Finding[] {
  const rows = new Map(table.map((row) => [row.workload, row]))
  return manifests.flatMap((manifest) => {
    const location = { object: titleOf(manifest), place: manifest.place }
    const row = rows.get(location.object)
    if (!row) return claimsToBeWorkload(manifest) ? notTestedFinding(location, 'it was not deployed') : []
    const untested = OPERATION_NAMES.filter((operation) => verdictForGate(row.cells[operation]) === 'not-tested')
    if (untested.length === OPERATION_NAMES.length && !isIdleByDesign(manifest))
      return notTestedFinding(location, commonestReason(row))
    const lost = untested.find((operation) => isLost(row.cells[operation], verdictInBase?.(row.workload, operation)))
    return lost ? notTestedFinding(location, row.cells[lost].reason, OPERATIONS[lost].phrase) : []
  })
}
