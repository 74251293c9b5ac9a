/** The files of `kubefold risks --report`. The extension of each selects its format. docs/reports.md describes them. */
import type { RiskRun } from '../../../engine/check/model/risks/risk-run.ts'
import { runJson } from '../../../engine/check/report/risks/run-json.ts'
import type { Statement } from '../../../engine/check/report/risks/run-wording.ts'
import type { RiskVerdict } from '../../../engine/check/report/risks/verdict.ts'
import { UsageError } from '../../arguments/command.ts'
import { writeOutputs } from '../../disk/write-output.ts'
import { jsonText } from '../../process/printable.ts'
import { runMarkdown } from './run-markdown.ts'
import { risksSarif } from './sarif.ts'

type Format = (run: RiskRun, verdict: RiskVerdict, statements: readonly Statement[]) => string | Promise<string>

const FORMATS: Readonly<Record<string, Format>> = {
  // Loaded on demand, so that other runs do not pay for its libraries.
  '.html': async (...result) => (await import('./html/run-page.ts')).runHtml(...result),
  '.md': (run, _verdict, statements) => runMarkdown(run, statements),
  '.json': (run, verdict) => `${jsonText(runJson(run, verdict))}\n`,
  '.sarif': risksSarif,
}

interface RiskReportFile {
  readonly path: string
  readonly format: Format
}

function reportFile(path: string): RiskReportFile {
  const format = Object.entries(FORMATS).find(([extension]) => path.toLowerCase().endsWith(extension))?.[1]
  if (format) return { path, format }
  throw new UsageError(`--report: "${path}" has no known format. Use .html, .md, .json or .sarif.`)
}

/** Parses `risks.html,risks.sarif`. Call it before the search, so that a wrong extension fails at once. */
export const riskReportFiles = (paths: string | undefined): readonly RiskReportFile[] =>
  (paths?.split(',') ?? []).map(reportFile)

export async function writeRiskReports(files: readonly RiskReportFile[], ...result: Parameters<Format>): Promise<void> {
  const outputs = files.map(async ({ path, format }) => ({ path, contents: await format(...result) }))
  writeOutputs(await Promise.all(outputs), '--report: ')
}
