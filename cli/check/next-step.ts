/** The one command that a text report suggests. It repeats the user's paths and flags, so that it works as printed. */
import { dirname } from 'node:path'
import type { Report } from '../../engine/check/model/results/report.ts'
import { filesOfTriedFixes } from '../../engine/check/report/results/fixable.ts'
import {
  commandLineOf,
  FIND_FIXES,
  FIND_RISKS,
  type SuggestedCommand,
  suggestedCommandOf,
} from '../../engine/check/report/results/next-step.ts'
import { unique } from '../../engine/std/lists.ts'
import { pathArgument } from '../../engine/std/shell-word.ts'
import type { ParsedArgs } from '../arguments/command.ts'
import { flagWords, quotedFlag } from '../parallel/flags.ts'
import { printable } from '../process/printable.ts'
import { isChecked, refusalToWrite } from './fix/write-fixes.ts'
import { FLAGS_AGAINST_FIXES } from './fix-flags.ts'
import { CHECK_FLAGS, FLAGS_SHARED_WITH_RISKS } from './flags.ts'

interface NextStep extends SuggestedCommand {
  readonly addedPaths: readonly string[]
  readonly omittedFlags: readonly string[]
}

interface CheckedInput {
  /** The paths of the command line, or else the folder of the Config. */
  readonly editablePaths: readonly string[]
  /** The Config lists `sources`. */
  readonly hasSources: boolean
  readonly readsPipe: boolean
}

const FIND_FIXES_STEP: NextStep = {
  ...FIND_FIXES,
  addedPaths: [],
  omittedFlags: FLAGS_AGAINST_FIXES,
}

const FIND_RISKS_STEP: NextStep = {
  ...FIND_RISKS,
  addedPaths: [],
  // A flag that `risks` defines for itself, such as `--fail-on`, means something else there.
  omittedFlags: [
    ...Object.keys(CHECK_FLAGS).filter((name) => !Object.hasOwn(FLAGS_SHARED_WITH_RISKS, name)),
    'write-baseline',
    'allow-dirty',
  ],
}

/** Offers `--fix` only for tried fixes in files that it may write, which those of a chart are not. */
function fixStep(report: Report, args: ParsedArgs, { editablePaths }: CheckedInput): NextStep {
  const files = filesOfTriedFixes(report)
  const outside = files.filter((file) => !isChecked(file, editablePaths))
  // A first path would replace the input that the Config names.
  if (files.length === 0 || (outside.length > 0 && args.positionals.length === 0)) return FIND_FIXES_STEP
  const addedPaths = unique(outside.map((file) => (dirname(file) === '.' ? file : dirname(file))))
  const refusal = refusalToWrite(
    files.map((path) => ({ path, before: '', after: '' })),
    { checkedPaths: [...editablePaths, ...addedPaths], allowsDirty: false, cache: args.text('cache') },
  )
  if (refusal?.type !== 'refused')
    return { ...FIND_FIXES_STEP, purpose: 'To write the fix', addedPaths, addedFlags: ['--fix'] }
  if (refusal.cause !== 'uncommitted') return FIND_FIXES_STEP
  return {
    ...FIND_FIXES_STEP,
    purpose: 'To write the fix into files that are not committed to git',
    addedPaths,
    addedFlags: ['--fix', '--allow-dirty'],
  }
}

/** `risks` needs a path. Without one, `check` has read the sources of the Config, or else the working directory. */
function risksStep(args: ParsedArgs, { editablePaths, hasSources }: CheckedInput): NextStep {
  if (args.positionals.length > 0) return FIND_RISKS_STEP
  return { ...FIND_RISKS_STEP, addedPaths: hasSources ? editablePaths : ['.'] }
}

function commandLine(step: NextStep, args: ParsedArgs): string {
  const flags = flagWords({ flags: CHECK_FLAGS }, args, step.omittedFlags).map(quotedFlag)
  return commandLineOf(step, [...args.positionals, ...step.addedPaths], flags)
}

/** Describes a command that cannot be printed. */
function instruction({ command, addedPaths, addedFlags, omittedFlags }: NextStep, args: ParsedArgs): string {
  if (command === 'risks') return 'run `kubefold risks` on the same input'
  const added = [...addedPaths.map(pathArgument), ...addedFlags].join(' ')
  const omitted = omittedFlags.filter((name) => args.given.includes(name)).map((name) => `--${name}`)
  return `add ${added} to this command${omitted.length > 0 ? `, without ${omitted.join(' and ')}` : ''}`
}

export function nextStepOf(report: Report, args: ParsedArgs, input: CheckedInput): string | undefined {
  const suggested = suggestedCommandOf(report)
  if (!suggested) return undefined
  const isPiped = input.readsPipe || args.positionals.includes('-')
  let step: NextStep
  if (suggested.command === 'risks') step = risksStep(args, input)
  else step = isPiped ? FIND_FIXES_STEP : fixStep(report, args, input)
  const line = commandLine(step, args)
  // Reports end up in public logs, and the value of a flag such as `--set`, or a URL, may hold a credential.
  const mayHoldSecret = args.given.some((name) => name.startsWith('set')) || line.includes('://')
  if (isPiped || mayHoldSecret || printable(line) !== line)
    return `${step.purpose}, ${printable(instruction(step, args))}.`
  return `${step.purpose}: ${line}`
}
