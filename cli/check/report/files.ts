/** The files of `--report`. The extension of each selects its format. */
import type { Report } from '../../../engine/check/report.ts'
import { reportJson } from '../../../engine/check/results/json.ts'
import { UsageError } from '../../command.ts'
import { writeOutput } from '../write-output.ts'
import { junit } from './junit.ts'
import { markdown } from './markdown.ts'
import { jsonText } from './printable.ts'
import { sarif } from './sarif.ts'

type Format = (report: Report, exit: number) => string

export const reportJsonText: Format = (report, exit) => jsonText(reportJson(report, exit))

const FORMATS: Readonly<Record<string, Format>> = {
  '.sarif': sarif,
  '.xml': junit,
  '.md': markdown,
  '.json': (report, exit) => `${reportJsonText(report, exit)}\n`,
}

export interface ReportFile {
  readonly path: string
  readonly format: Format
}

function reportFile(path: string): ReportFile {
  const format = Object.entries(FORMATS).find(([extension]) => path.toLowerCase().endsWith(extension))?.[1]
  if (format) return { path, format }
  throw new UsageError(`--report: "${path}" has no known format. Use .sarif, .xml (JUnit), .md or .json.`)
}

/** Parses `out.sarif,junit.xml`. Call it before checking, so that a wrong extension fails at once. */
export const reportFiles = (paths: string | undefined): readonly ReportFile[] =>
  (paths?.split(',') ?? []).map(reportFile)

export function writeReports(files: readonly ReportFile[], report: Report, exit: number): void {
  for (const { path, format } of files) writeOutput(path, format(report, exit), '--report: ')
}
