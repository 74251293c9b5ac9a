/**
 * The JSON output of a whole run of `kubefold risks`. Programs rely on these fields: add to them, and never rename or
 * remove one. A later release may add kinds of risks, and may change the wording of sentences.
 */
import type { Finding } from '../../model/findings/finding.ts'
import type { RiskReport } from '../../model/risks/risk-report.ts'
import type { RiskRun } from '../../model/risks/risk-run.ts'
import { risksJson } from './json.ts'
import type { RiskVerdict } from './verdict.ts'

const OUTCOMES = { 0: 'passed', 1: 'failed', 4: 'inconclusive' } as const

const findingJson = ({ place: { file, line, column }, rule, object, message }: Finding) => ({
  file,
  line,
  column,
  rule,
  object: object ?? null,
  message,
})

const applicationJson = (report: RiskReport, exit: number) => ({
  ...risksJson(report, exit),
  /** What is accepted, and therefore not in `risks`. `acceptedBy` is `base` if the old revision has the risk too. */
  accepted: (report.accepted ?? []).map((one) => ({
    ...findingJson(one),
    acceptedBy: one.acceptedBy,
    reason: one.reason ?? null,
  })),
  untested: (report.untested ?? []).map(findingJson),
})

/** The top level describes the first application. */
export const runJson = ({ reports: [first, ...others], ...run }: RiskRun, { exit }: RiskVerdict) => ({
  ...applicationJson(first!, exit),
  otherReports: others.map((report) => applicationJson(report, exit)),
  /** Only the top level has this field and those below. `exitCode` always covers all applications. */
  outcome: OUTCOMES[exit],
  base: run.base ? { name: run.base.name, commit: run.base.commit ?? null } : null,
  /** The applications that were skipped because they are as in the base. */
  unchanged: run.unchanged,
  /** The applications that were not reached within `--time`. */
  unreached: run.unreached,
  /** The findings about ignores and baseline entries that accept nothing. */
  unusedExceptions: run.unusedExceptions.map(findingJson),
  /** The text that the library's option `writeBaseline` asks for. */
  baseline: run.baseline ?? null,
})
