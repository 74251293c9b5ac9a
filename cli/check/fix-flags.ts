/** The flags that search for verified fixes and write them, and when the search runs without them. */
import { REMEDY_NAMES, type RemedyName } from '../../engine/check/model/results/fix-result.ts'
import type { Report } from '../../engine/check/model/results/report.ts'
import { isCheapToFix } from '../../engine/check/report/results/fixable.ts'
import { type Flag, type ParsedArgs, UsageError } from '../arguments/command.ts'
import { unknownName } from '../arguments/suggest.ts'

export const FIX_FLAGS: Readonly<Record<string, Flag>> = {
  'find-fixes': {
    help: 'Search for changes to the manifests that make the failed scenarios and Checks pass, and print them as a diff. No file is changed.',
  },
  'no-find-fixes': {
    help: 'Do not search for fixes. By default, kubefold searches when a scenario fails in a small application.',
  },
  fix: { help: 'Search as --find-fixes does, write the changes to your files, and check the files again.' },
  'skip-remedy': {
    value: 'NAMES',
    isList: true,
    isRepeatable: true,
    completion: REMEDY_NAMES,
    example: 'replicas,budget',
    help: `Do not use these kinds of change in a fix. Separate them with commas. The kinds are ${REMEDY_NAMES.join(', ')}.`,
  },
  'allow-dirty': {
    help: 'Let --fix also edit files that have uncommitted changes or are not in git. By default, it edits only files that git can restore.',
  },
}

export function skippedRemediesOf(args: ParsedArgs): readonly RemedyName[] {
  const typed = args.list('skip-remedy').flatMap((names) => names.split(',').map((name) => name.trim()))
  const unknown = typed.find((name) => !REMEDY_NAMES.some((known) => known === name))
  if (unknown !== undefined) throw new UsageError(`--skip-remedy: ${unknownName('remedy', unknown, REMEDY_NAMES)}`)
  return REMEDY_NAMES.filter((name) => typed.includes(name))
}

const NEEDS_ALL = 'a shard has only a part of the results. Search for fixes without shards'

/** The reason and the fix for each flag that rules the search out. */
const CONFLICTS: Readonly<Record<string, string>> = {
  'no-find-fixes': 'that turns the search off. Remove one of the two',
  static: 'a fix is verified by the simulation, which --static turns off. Remove one of the two',
  base: 'a fix is verified on a first installation. Search for fixes without --base',
  watch: 'the search would delay every run. Search for fixes in a run of its own',
  time: 'each trial repeats a whole Check, which a time budget never ends. Use --runs',
  each: 'that runs the Checks on other manifests than their own. Remove one of the two',
  'write-baseline': 'that accepts every failure. Fix first, and then write the baseline',
  'list-lints': 'that reads no files. Remove one of the two',
  'emit-job': NEEDS_ALL,
  shard: NEEDS_ALL,
}

export function requireFixable(args: ParsedArgs, readsPipe: () => boolean): void {
  if (args.isSet('allow-dirty') && !args.isSet('fix')) throw new UsageError('--allow-dirty is only used with --fix')
  const flag = ['fix', 'find-fixes'].find(args.isSet)
  if (!flag) return
  for (const [other, reason] of Object.entries(CONFLICTS))
    if (args.given.includes(other))
      throw new UsageError(`--${flag} cannot be combined with --${other}, because ${reason}`)
  if (flag === 'fix' && (readsPipe() || args.positionals.includes('-')))
    throw new UsageError('--fix cannot write to standard input or a pipe. Name the files, or use --find-fixes')
}

export const FLAGS_AGAINST_FIXES: readonly string[] = Object.keys(CONFLICTS)

/**
 * Without `--fix` or `--find-fixes`, the search runs only if it is cheap and no flag rules it out. `--json` rules it
 * out too, because it prints the same as the library's `check`, which never searches.
 */
export function searchesForFixes(args: ParsedArgs, report: Report): boolean {
  if (args.isSet('fix') || args.isSet('find-fixes')) return true
  return ![...FLAGS_AGAINST_FIXES, 'json'].some((flag) => args.given.includes(flag)) && isCheapToFix(report)
}
