/** The flags of `kubefold risks`, and how their values are read. */

import { HARM_TYPES } from '../../engine/check/model/risks/risk-report.ts'
import { parseThreshold, THRESHOLD_SYNTAX, type Threshold } from '../../engine/check/report/risks/verdict.ts'
import { type Flag, type ParsedArgs, parseFlags, UsageError } from '../arguments/command.ts'
import { CHECK_FLAGS, FLAGS_SHARED_WITH_RISKS } from '../check/flags.ts'
import { diskFiles } from '../disk/files.ts'
import { flagWords } from '../parallel/flags.ts'

type Flags = Readonly<Record<string, Flag>>

const OWN_FLAGS: Flags = {
  application: {
    value: 'NAME',
    example: 'shop',
    help: 'Examine only this application, if PATH has several. By default, kubefold examines all of them.',
  },
  traces: {
    value: 'FILE',
    isRepeatable: true,
    completion: 'file',
    example: 'traces.json',
    help: 'Learn from recorded traces which workload calls which, how often and how fast. The file is OTLP JSON, or JSON from Jaeger or Tempo.',
  },
  all: { help: 'Show every risk, instead of the worst.' },
  verbose: { help: 'Describe the worst seven risks in full, and print the patches and the result of each operation.' },
  fix: {
    help: 'Write the fixes that passed a trial to your files. It leaves out a fix that needs your decision, and the fix of a risk that depends on something kubefold does not know.',
  },
  save: {
    value: 'DIR',
    completion: 'folder',
    example: 'checks',
    help: 'Save each listed risk as a Check in this folder. A Check is a test that `kubefold check` runs, and it fails until the risk is fixed.',
  },
  'fail-on': {
    value: 'HARM',
    completion: HARM_TYPES,
    example: '30s',
    help: `Exit with 1 if a risk does this much harm, or more. HARM is ${THRESHOLD_SYNTAX}. A risk that depends on something kubefold does not know never fails the run.`,
  },
  base: {
    ...CHECK_FLAGS.base!,
    help: 'Report only the risks that were added or made clearly worse since a git ref, such as origin/main. Unchanged applications are skipped. REF can also be a folder with the old files.',
  },
  report: {
    ...CHECK_FLAGS.report!,
    example: 'risks.html',
    help: 'Also write the report to files, such as risks.html. The extension selects the format: .html, .md, .json or .sarif. Separate the files with commas.',
  },
  time: {
    value: 'TIME',
    example: '2m',
    help: 'Stop searching after this long, in real time. The report counts what was not tried.',
  },
}

export const RISKS_FLAGS: Flags = { ...OWN_FLAGS, ...FLAGS_SHARED_WITH_RISKS }

/** The command line after `kubefold risks`, without the flags in `omitted`. */
export const argvOf = (args: ParsedArgs, omitted?: readonly string[]): readonly string[] => [
  ...flagWords({ flags: RISKS_FLAGS }, args, omitted),
  '--',
  ...args.positionals,
]

/** The flags that `kubefold check` has too, with its defaults for the others, so that both commands read their input alike. */
export const asCheckArgs = (args: ParsedArgs): ParsedArgs =>
  parseFlags(
    { flags: CHECK_FLAGS, maxPositionals: Number.POSITIVE_INFINITY },
    argvOf(
      args,
      Object.keys(OWN_FLAGS).filter((name) => !Object.hasOwn(CHECK_FLAGS, name)),
    ),
  )

export function thresholdOf(args: ParsedArgs): Threshold | undefined {
  const text = args.text('fail-on')
  const threshold = text === undefined ? undefined : parseThreshold(text)
  if (text !== undefined && !threshold) throw new UsageError(`--fail-on must be ${THRESHOLD_SYNTAX}, not "${text}"`)
  return threshold
}

/** Rejects the flags that do not go together, before any work is done. */
export function requireCompatible(args: ParsedArgs, readsPipe: boolean): void {
  if (args.isSet('allow-dirty') && !args.isSet('fix')) throw new UsageError('--allow-dirty is only used with --fix')
  const partial = ['base', 'time', 'application', 'fix'].find((flag) => args.given.includes(flag))
  if (partial && args.given.includes('write-baseline'))
    throw new UsageError(`--write-baseline accepts all risks of the input as it is. Use it without --${partial}`)
  const writing = ['fix', 'save'].find((flag) => args.given.includes(flag))
  if (!writing) return
  const folder = args.text('save')
  if (folder === '' || (folder && diskFiles.stat(folder)?.isFolder === false))
    throw new UsageError('--save needs a folder: --save DIR')
  if (args.given.includes('shard'))
    throw new UsageError(`a shard has only a part of the results. Use --${writing} without --shard`)
  if (readsPipe || args.positionals.includes('-'))
    throw new UsageError(`--${writing} needs files, and not standard input or a pipe. Name the files`)
}
