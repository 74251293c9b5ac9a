/**
 * Formats the fixes that `--find-fixes` and `--fix` have verified in the simulation: what each changes, its diff, and how it was tested.
 */

import { printable } from '../../../std/printable.ts'
import type { Fix, ShownPatch } from '../../model/results/fix-result.ts'
import type { Report } from '../../model/results/report.ts'
import {
  type FixItem,
  fixTitle,
  patchIntroduction,
  reasonLines,
  remedyItems,
  searchSummaryLines,
  unfixedItem,
  verificationLines,
} from '../results/fix-wording.ts'
import type { Colorize, TextStyle } from './style.ts'

type Lines = readonly string[]

const DIFF_TONES: Readonly<Record<string, TextStyle>> = { '+': 'passed', '-': 'error', '@': 'dim' }

function patchLines(patch: ShownPatch, fix: Fix, paint: Colorize): Lines {
  const painted = (line: string): string => {
    const tone = patch.type === 'values' ? undefined : DIFF_TONES[line.charAt(0)]
    return tone ? paint(tone, printable(line)) : printable(line)
  }
  return [...patchIntroduction(patch, fix).map(printable), ...patch.lines.map(painted)].map((line) => `  ${line}`)
}

const itemLines = ({ text, details }: FixItem): Lines => [
  `  ${printable(text)}`,
  ...details.map((line) => `    ${printable(line)}`),
]

const fixBlocks = (fix: Fix, report: Report, paint: Colorize): readonly Lines[] => [
  [
    paint('bold', printable(fixTitle(fix))),
    ...remedyItems(fix).flatMap(itemLines),
    ...fix.unfixed.map(unfixedItem).flatMap(itemLines),
  ],
  ...fix.patches.map((patch) => patchLines(patch, fix, paint)),
  reasonLines(fix).map((line) => `  ${line}`),
  verificationLines(fix, report.fixSearch).map((line) => `  ${paint('dim', printable(line))}`),
]

export const fixSearchBlocks = (report: Report, paint: Colorize): readonly Lines[] => [
  ...(report.fixSearch?.fixes ?? []).flatMap((fix) => fixBlocks(fix, report, paint)),
  searchSummaryLines(report).map(printable),
]
