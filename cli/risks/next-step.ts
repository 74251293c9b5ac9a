/** Chooses the one step that ends the report of `kubefold risks`. It leads to a Check. */

import { hasOneTestedApplication } from '../../engine/check/model/risks/risk-run.ts'
import { firstCheckStep } from '../../engine/check/report/risks/run-text.ts'
import { shownRisksOf } from '../../engine/check/report/risks/wording.ts'
import type { AllRisks } from '../../engine/check/risks/find-risks.ts'
import { pathArgument } from '../../engine/std/shell-word.ts'
import type { ParsedArgs } from '../arguments/command.ts'
import { NETWORK_FLAGS } from '../fetch/flags.ts'
import { flagWords, quotedFlag } from '../parallel/flags.ts'
import { RISKS_FLAGS } from './flags.ts'
import { readsAnyPipe } from './input.ts'
import { canBeNamed } from './save.ts'

/** A suggested command leaves out what does not decide the risks. An address of a mirror may hold a password. */
const NOT_REPEATED = [
  ...['report', 'json', 'verbose', 'fail-on', 'time', 'jobs', 'shard', 'fetch'],
  ...Object.keys(NETWORK_FLAGS),
]

const SAVE = 'Next, save these risks as Checks:'

export function nextStepOf({ run, searches }: AllRisks, args: ParsedArgs): string | undefined {
  if (['fix', 'save', 'write-baseline'].some((flag) => args.given.includes(flag))) return undefined
  const paths = args.positionals.map(pathArgument)
  const flags = flagWords({ flags: RISKS_FLAGS }, args, NOT_REPEATED)
  const isPiped = args.positionals.includes('-') || readsAnyPipe(args)
  const inFiles = isPiped ? [] : searches.filter(({ examined }) => examined.every(canBeNamed))
  const withChecks = searches.filter(({ report }) => shownRisksOf(report).some(({ instances }) => instances[0]!.check))
  if (withChecks.length === 0) {
    const isPlainInput = inFiles.length > 0 && paths.length === 1 && flags.length === 0
    return isPlainInput && hasOneTestedApplication(run) ? firstCheckStep(paths[0]!) : undefined
  }
  if (!withChecks.some((search) => inFiles.includes(search)))
    return `${SAVE} write the ${isPiped ? 'input' : 'output of `kubefold render`'} to a file, and examine that with --save checks`
  // The values of these flags may be secret.
  if (flags.some((word) => word.startsWith('--set'))) return `${SAVE} repeat this command with --save checks`
  const words = [...paths, ...flags.map(quotedFlag)]
  return `${SAVE} kubefold risks ${words.join(' ')} --save checks`
}
