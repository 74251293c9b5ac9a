/** Formats the verified fixes as Markdown. */
import type { Fix } from '../../../engine/check/model/results/fix-result.ts'
import type { Report } from '../../../engine/check/model/results/report.ts'
import {
  type FixItem,
  fixTitle,
  patchIntroduction,
  reasonLines,
  remedyItems,
  searchSummaryLines,
  unfixedItem,
  verificationLines,
} from '../../../engine/check/report/results/fix-wording.ts'
import { fenced, inline, section } from './markdown-syntax.ts'

const itemLines = ({ text, details }: FixItem): readonly string[] => [
  `- ${inline(text)}`,
  ...details.map((line) => `  - ${inline(line)}`),
]

const fixSection = (fix: Fix, report: Report): readonly string[] =>
  section(
    fixTitle(fix),
    [...remedyItems(fix), ...fix.unfixed.map(unfixedItem)].flatMap(itemLines),
    reasonLines(fix).map((line) => `- ${inline(line)}`),
    ...fix.patches.flatMap((patch) => [
      patchIntroduction(patch, fix).map(inline),
      fenced(patch.type === 'values' ? 'yaml' : 'diff', patch.lines),
    ]),
    verificationLines(fix, report.fixSearch).map(inline),
  )

export const fixSections = (report: Report): readonly string[] => [
  ...(report.fixSearch?.fixes ?? []).flatMap((fix) => fixSection(fix, report)),
  ...searchSummaryLines(report).map(inline),
]
