/** The flags `--lint` and `--list-lints`. */

import type { LintSelection } from '../../engine/check/model/applications/config.ts'
import { choiceProblem, isEnabled, LINTS, parseSwitch } from '../../engine/check/rules/lints/lints.ts'
import { columns, type ParsedArgs, UsageError } from '../arguments/command.ts'

function parseSetting(setting: string): readonly [string, boolean] {
  const [name = '', value = 'on'] = setting.split('=').map((part) => part.trim())
  const problem = choiceProblem(name)
  if (problem) throw new UsageError(`--lint: ${problem}`)
  const isOn = parseSwitch(value)
  if (isOn === undefined) throw new UsageError(`--lint: "${name}" must be set to on or off, not "${value}"`)
  return [name, isOn]
}

/** Parses `--lint all,latest-tag=off`. */
export const lintChoiceOf = (args: ParsedArgs): LintSelection =>
  Object.fromEntries((args.text('lint') ?? '').split(',').filter(Boolean).map(parseSetting))

export function listOfLints(): string {
  const rows = LINTS.map((named) => {
    const { description, formerName } = named.lint
    const alias = formerName ? ` (alias: ${formerName})` : ''
    return [`${isEnabled(named, []) ? '*' : ' '} ${named.name}`, `${named.group}: ${description}${alias}`] as const
  })
  return `${columns(rows)}\n\nLints marked * are on by default. Change that with --lint NAME or --lint NAME=off, where NAME is a lint, a group or "all".`
}
