/** The interface of a builtin, and the parsing of its options. */

import type { Interpreter } from '../interpreter/context.ts'
import { printError } from '../interpreter/pipes.ts'
import { optionError } from '../options/not-modelled.ts'
import type { Task } from '../state.ts'

/** Returns an exit code, or undefined if it pushed a frame that will produce one. */
export type Builtin = (
  interpreter: Interpreter,
  task: Task,
  args: readonly string[],
  assignments: Readonly<Record<string, string>>,
) => number | undefined

export function failWith(interpreter: Interpreter, task: Task, message: string, code = 1): number {
  printError(interpreter, task, message)
  return code
}

export const isIdentifier = (name: string): boolean => /^[A-Za-z_]\w*(\[.+\])?$/s.test(name)

export const invalidIdentifier = (builtin: string, name: string): string =>
  `${builtin}: \`${name}': not a valid identifier`

export type Options = ReadonlyMap<string, string>

function parseOptions(
  name: string,
  letters: string,
  args: readonly string[],
): readonly [Options, readonly string[]] | string {
  const options = new Map<string, string>()
  let at = 0
  for (; /^-./.test(args[at] ?? ''); at++) {
    const group = args[at]!
    if (group === '--') return [options, args.slice(at + 1)]
    for (let offset = 1; offset < group.length; offset++) {
      const letter = group.charAt(offset)
      if (letter === ':' || !letters.includes(letter))
        return optionError(
          `bash ${name}`,
          group === '--help' ? group : `-${letter}`,
          `${name}: -${letter}: invalid option`,
        )
      const takesValue = letters.includes(`${letter}:`)
      const value = takesValue ? group.slice(offset + 1) || args[++at] : ''
      if (value === undefined) return `${name}: -${letter}: option requires an argument`
      options.set(letter, value)
      if (takesValue) break
    }
  }
  return [options, args.slice(at)]
}

/** Builds a builtin whose options are `letters`, in the notation of `getopts`. */
export const withOptions =
  (
    name: string,
    letters: string,
    run: (interpreter: Interpreter, task: Task, operands: readonly string[], options: Options) => number | undefined,
  ): Builtin =>
  (interpreter, task, args) => {
    const parsed = parseOptions(name, letters, args)
    return typeof parsed === 'string'
      ? failWith(interpreter, task, parsed, 2)
      : run(interpreter, task, parsed[1], parsed[0])
  }
