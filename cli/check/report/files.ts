/** The files of `--report`. The extension of each selects its format. */
import type { Report } from '../../../engine/check/model/results/report.ts'
import { reportJson } from '../../../engine/check/report/results/json.ts'
import type { AdviceOptions } from '../../../engine/check/report/wording/advice.ts'
import type { ReadSource } from '../../../engine/check/report/wording/source-lines.ts'
import { UsageError } from '../../arguments/command.ts'
import { writeOutputs } from '../../disk/write-output.ts'
import { jsonText } from '../../process/printable.ts'
import { junit } from './junit.ts'
import { markdown } from './markdown.ts'
import { sarif } from './sarif.ts'

export interface ReportContext extends AdviceOptions {
  readonly readSource: ReadSource
  /** The address of the playground, in which links replay counterexamples. */
  readonly page: string
}

type Format = (report: Report, exit: number, context: ReportContext) => string | Promise<string>

/** Loaded on demand, so that other runs do not pay for its libraries. */
const html: Format = async (...input) => (await import('./html/page.ts')).html(...input)

export const reportJsonText = (report: Report, exit: number): string => jsonText(reportJson(report, exit))

const FORMATS: Readonly<Record<string, Format>> = {
  '.sarif': sarif,
  '.xml': junit,
  '.md': markdown,
  '.html': html,
  '.json': (report, exit) => `${reportJsonText(report, exit)}\n`,
}

export interface ReportFile {
  readonly path: string
  readonly format: Format
}

function reportFile(path: string): ReportFile {
  const format = Object.entries(FORMATS).find(([extension]) => path.toLowerCase().endsWith(extension))?.[1]
  if (format) return { path, format }
  throw new UsageError(`--report: "${path}" has no known format. Use .sarif, .xml (JUnit), .md, .html or .json.`)
}

/** Parses `out.sarif,junit.xml`. Call it before checking, so that a wrong extension fails at once. */
export const reportFiles = (paths: string | undefined): readonly ReportFile[] =>
  (paths?.split(',') ?? []).map(reportFile)

export const includesJson = (files: readonly ReportFile[]): boolean =>
  files.some(({ format }) => format === FORMATS['.json'])

export const needsGraphs = (files: readonly ReportFile[]): boolean => files.some(({ format }) => format === html)

export const formatReports = (
  files: readonly ReportFile[],
  report: Report,
  exit: number,
  context: ReportContext,
): Promise<readonly string[]> => Promise.all(files.map(({ format }) => format(report, exit, context)))

/** `texts` has the contents of each file. */
export function writeReports(files: readonly ReportFile[], texts: readonly string[]): void {
  const outputs = files.map(({ path }, index) => ({ path, contents: texts[index]! }))
  writeOutputs(outputs, '--report: ')
}
