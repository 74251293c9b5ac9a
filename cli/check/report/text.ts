/** The text report as the command prints it. By default it quotes files from the disk, and has colors in a terminal. */

import type { Finding } from '../../../engine/check/model/findings/finding.ts'
import type { Report } from '../../../engine/check/model/results/report.ts'
import type { FindingStyle } from '../../../engine/check/report/text/findings.ts'
import * as text from '../../../engine/check/report/text/report.ts'
import { type QuotedFindings, sourceReader } from '../../../engine/check/report/wording/source-lines.ts'
import { diskFiles } from '../../disk/files.ts'
import { wantsColor } from './color.ts'

export type TextOptions = Partial<text.TextOptions>

const withDefaults = ({
  readSource = sourceReader(undefined, diskFiles),
  color = wantsColor(),
  ...options
}: TextOptions): text.TextOptions => ({ ...options, readSource, color })

export const styleOf = (options: TextOptions, quoted?: QuotedFindings): FindingStyle =>
  text.styleOf(withDefaults(options), quoted)

export const findingsText = (findings: readonly Finding[], options: TextOptions = {}): string =>
  text.findingsText(findings, withDefaults(options))

export const reportText = (report: Report, options: TextOptions = {}): string =>
  text.reportText(report, withDefaults(options))
