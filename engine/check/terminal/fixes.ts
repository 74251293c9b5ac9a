/** Implements `kubefold check --find-fixes` in the terminal of the course, for Checks. It writes no file. */
import { findFixes } from '../fixes/search/find-fixes.ts'
import type { CheckResult } from '../model/check-result.ts'
import type { FileTree } from '../model/file-tree.ts'
import type { Fix } from '../model/fix-result.ts'
import { clean } from '../model/paths.ts'
import {
  type FixItem,
  fixTitle,
  patchIntroduction,
  reasonLines,
  remedyItems,
  unfixedItem,
  verificationLines,
} from '../report/results/fix-wording.ts'
import { runOptionsOf, type TerminalRequest } from './run-options.ts'

interface TerminalFixRequest extends TerminalRequest {
  readonly checks: readonly CheckResult[]
}

const indented = (line: string): string => `  ${line}`

const itemLines = ({ text, details }: FixItem): readonly string[] => [text, ...details.map(indented)]

function linesOfFix(fix: Fix): readonly string[] {
  const body = [
    ...[...remedyItems(fix), ...fix.unfixed.map(unfixedItem)].flatMap(itemLines),
    ...fix.patches.flatMap((patch) => [...patchIntroduction(patch, fix), ...patch.lines]),
    ...reasonLines(fix),
    ...verificationLines(fix),
  ]
  return [fixTitle(fix), ...body.map(indented)]
}

export function fixLines(files: FileTree, request: TerminalFixRequest): readonly string[] {
  // The search loads the input again, and finds each Check by its path, which the loader has cleaned.
  const checks = request.checks.map((check) => ({ ...check, place: { ...check.place, file: clean(check.place.file) } }))
  const { fixes, notSearched } = findFixes(files, runOptionsOf(request), { applications: [], checks }).search
  if (fixes.length === 0) return ['There is no broken Check to fix.']
  const rest =
    notSearched > 0 ? [`Not searched: ${notSearched} more that are broken. Name their files in another run.`] : []
  return [...fixes.flatMap(linesOfFix), ...rest]
}
