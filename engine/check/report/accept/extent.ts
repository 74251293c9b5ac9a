/**
 * Records which paths and rules a run of `kubefold check` has examined. An entry that suppresses a finding, in `ignore`
 * of the Config or in a baseline file, is reported as unused only if its finding could have appeared in this run.
 */

import { isWithin } from '../../../std/paths.ts'
import { matchesWildcard } from '../../../std/wildcard.ts'
import { workTreeOf } from '../../load/files/read-gate.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { baseName, join, relative } from '../../model/files/paths.ts'
import { REMOTE_ROOT } from '../../model/files/remote-source.ts'
import { levelOf } from '../../model/findings/finding-level.ts'
import { isRiskRule } from '../../model/findings/risk-rule.ts'
import { isScenarioRule, scenarioRuleName } from '../../model/findings/scenario-rule.ts'
import { stableTitle } from '../../model/findings/stable-text.ts'
import type { Report } from '../../model/results/report.ts'
import { isEnabled, lintNamed } from '../../rules/lints/lints.ts'
import { ruleRequires } from '../../rules/rule-names.ts'
import { allFindings } from '../results/findings.ts'
import type { AcceptOptions } from './accept-options.ts'

export interface RunScope {
  /** The checked paths, relative to the root: the git work tree, or else the folder of the Config. */
  readonly paths: readonly string[]
  /** The path of a file from the root. A fetched file has only its name, which outlasts a new version of its source. */
  readonly pathOf: (file: string) => string
  /** Whether these paths, relative to the root, were checked as a whole. */
  readonly covers: (paths: readonly string[]) => boolean
  /** Whether the rule ran. If an object is given, which may be a pattern, whether it ran on that object. */
  readonly hasExamined: (rule: string, object: string | undefined) => boolean
}

function hasRunInCheck(rule: string, report: Report, options: AcceptOptions): boolean {
  const { isStatic } = report
  const named = lintNamed(rule)
  const mode = isStatic ? 'static' : 'simulation'
  if (named) return (named.lint.onlyIn ?? mode) === mode && isEnabled(named, [options.lints, options.config.lints])
  if (ruleRequires(rule, 'base') && !options.hasBase) return false
  if (ruleRequires(rule, 'fetch-images')) return options.fetchesImages === true
  if (isScenarioRule(rule)) return (report.scenarios ?? []).some((name) => rule === scenarioRuleName(name))
  // With `limitsRuns`, the search of a Check was cut short and may have missed the failure.
  if (ruleRequires(rule, 'check-file')) return !isStatic && !options.limitsRuns
  if (rule === 'assumption') return options.forbidsAssumptions
  return !(isStatic && ruleRequires(rule, 'simulation'))
}

function hasRun(rule: string, report: Report, options: AcceptOptions): boolean {
  if (options.findsRisks) return isRiskRule(rule) && !options.limitsRuns
  return !isRiskRule(rule) && hasRunInCheck(rule, report, options)
}

export function runScopeOf(files: FileTree, report: Report, options: AcceptOptions): RunScope {
  const { config } = options
  const given = options.paths.filter((path) => path !== '-')
  const paths = (given.length > 0 ? given : [config.sources ? config.directory : '.']).map((path) =>
    files.realPath(files.normalize(path)),
  )
  const root = workTreeOf(files, paths[0]!) ?? files.realPath(config.directory)
  const findings = allFindings(report)
  // An error without an object is about a file or a build, whose objects are then missing.
  const isIncomplete = findings.some(
    (finding) => finding.gap || finding.isInconclusive || (levelOf(finding) === 'error' && !finding.object),
  )
  const checkedObjects = new Set(
    report.applications.flatMap(({ objects }) => objects.map(({ object }) => stableTitle(object))),
  )
  const wasChecked = (object: string): boolean =>
    checkedObjects.has(object) ||
    (object.includes('*') && [...checkedObjects].some((title) => matchesWildcard(title, object)))
  return {
    paths: paths.map((path) => relative(root, path) || '.').sort(),
    pathOf: (file) =>
      isWithin(file, REMOTE_ROOT) ? `<remote>/${baseName(file)}` : relative(root, files.realPath(file)) || '.',
    // `isNarrowed` means that flags select a part of the input or change it.
    covers: (wanted) =>
      !options.isNarrowed && wanted.every((one) => paths.some((path) => isWithin(join(root, one), path))),
    hasExamined: (rule, object) =>
      hasRun(rule, report, options) && (!isIncomplete || (object !== undefined && wasChecked(object))),
  }
}
