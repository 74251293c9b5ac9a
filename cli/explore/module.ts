/** `kubefold explore FILE`: tests the controllers of a module that default-exports the options of the library's `explore`. */
import { type ExploreOptions, type ExploreReport, explore } from '../../engine/index.ts'
import { EXIT, type ParsedArgs, UsageError } from '../command.ts'
import { readTextFile } from '../text-file.ts'
import { loadOptions } from './module-loader.ts'

const MAX_RUNS = 10_000_000

const SUPPORTED: readonly string[] = ['replay', 'runs', 'seed', 'json', 'require-coverage']

/** The value is a plan, or a file that holds one. */
const planText = (value: string): string =>
  value.trimStart().startsWith('{') ? value : readTextFile(value, 'the plan')

function overridesOf(args: ParsedArgs): Partial<ExploreOptions> {
  const unsupported = args.given.find((flag) => !SUPPORTED.includes(flag))
  if (unsupported)
    throw new UsageError(`--${unsupported} cannot be used with a FILE. These flags can: --${SUPPORTED.join(', --')}`)
  const replay = args.text('replay')
  return {
    ...(replay !== undefined && { replay: planText(replay) }),
    ...(args.given.includes('runs') && { randomRuns: args.number('runs', { min: 0, max: MAX_RUNS }) }),
    ...(args.given.includes('seed') && { seed: args.number('seed', { min: 0 }) }),
  }
}

/** `explore` throws only for invalid options and for errors in the module's set-up. */
function reportFor(file: string, options: ExploreOptions): ExploreReport {
  try {
    return explore(options)
  } catch (error) {
    throw new UsageError(`${file}: ${error instanceof Error ? error.message.replace(/^explore: /, '') : error}`)
  }
}

const lacksCoverage = ({ invariants, faults, isExhaustive }: ExploreReport): boolean =>
  !isExhaustive || invariants.some(({ exercised }) => exercised === 0) || faults.some(({ fired }) => fired === 0)

export async function exploreModule(file: string, args: ParsedArgs): Promise<number> {
  const overrides = overridesOf(args)
  const report = reportFor(file, { ...(await loadOptions(file)), ...overrides })
  const { text, ...data } = report
  const hint = report.ok || overrides.replay ? '' : `\n\nTo repeat a failure: kubefold explore ${file} --replay 'PLAN'`
  console.log(args.isSet('json') ? JSON.stringify(data, null, 2) : text + hint)
  return !report.ok || (args.isSet('require-coverage') && lacksCoverage(report)) ? EXIT.failed : EXIT.ok
}
