/** The output formats of `kubefold check`. docs/reports.md describes them. */

export { requestedRules } from '../../../engine/check/report/results/advice.ts'
export {
  type ExitOptions,
  exitCodeOf,
  failsOnAdvice,
  withVerdict,
} from '../../../engine/check/report/results/exit-code.ts'
export { sourceReader } from '../../../engine/check/report/wording/source-lines.ts'
export {
  formatReports,
  includesJson,
  needsGraphs,
  type ReportFile,
  reportFiles,
  reportJsonText,
  writeReports,
} from './files.ts'
export { annotations } from './github.ts'
export { reportText } from './text.ts'
