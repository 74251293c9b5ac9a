/** The output formats of `kubefold check`. docs/reports.md describes them. */
export { type ExitOptions, exitCodeOf } from '../../../engine/check/results/exit-code.ts'
export { reportJson } from '../../../engine/check/results/json.ts'
export { needsGraphs, type ReportFile, reportFiles, reportJsonText, writeReports } from './files.ts'
export { annotations } from './github.ts'
export { sourceReader } from './source-lines.ts'
export { reportText, type TextOptions } from './text.ts'
