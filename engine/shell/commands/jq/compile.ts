/** Turns jq's command line into a program: the parsed and checked filter, and its global variables. */
import { type Budget, enforce } from '../../../std/budget.ts'
import { absolutePath, type CommandHost, isFileFailure } from '../../command.ts'
import { isBuiltIn } from './calls.ts'
import type { Program } from './evaluate.ts'
import { parseAll, parseOne } from './inputs.ts'
import { type Halt, isJqError, type Json, objectOf } from './json.ts'
import type { JqSyntaxError } from './lex.ts'
import { JQ_PROGRAM_LENGTH, spendOnText } from './limits.ts'
import { type NamedArgument, type Options, optionError } from './options.ts'
import { parseProgram } from './parser.ts'
import type { Filter } from './syntax.ts'
import { undefinedNames } from './undefined-names.ts'

const usageError = (message: string): Halt => ({ exitCode: 2, stderr: `jq: ${message}\n` })

function readFile(host: CommandHost, path: string, context = ''): string {
  const text = host.files.read(absolutePath(host.directory, path))
  if (isFileFailure(text)) throw usageError(`${context}Could not open ${path}: ${text.failure}`)
  return text
}

function parseArgument(text: string, option: string, budget: Budget): Json {
  try {
    return parseOne(text, budget)
  } catch (thrown) {
    if (!isJqError(thrown)) throw thrown
    throw { exitCode: 2, stderr: optionError(`invalid JSON text passed to --${option}`).err! } satisfies Halt
  }
}

function namedValue(host: CommandHost, { option, name, text }: NamedArgument, budget: Budget): Json {
  if (option === 'arg') return text
  if (option === 'argjson') return parseArgument(text, option, budget)
  const context = `Bad JSON in --${option} ${name} ${text}: `
  const content = readFile(host, text, context)
  try {
    return option === 'rawfile' ? content : parseAll(content, budget)
  } catch (thrown) {
    throw isJqError(thrown) ? usageError(context + thrown.jq) : thrown
  }
}

/** If a name is given twice, the first value counts. */
function globalVariables(host: CommandHost, options: Options, budget: Budget): ReadonlyMap<string, Json> {
  const named = new Map<string, Json>()
  for (const argument of options.named)
    if (!named.has(argument.name)) named.set(argument.name, namedValue(host, argument, budget))
  const positional = options.positional.map(({ text, isJson }) =>
    isJson ? parseArgument(text, 'jsonargs', budget) : text,
  )
  return new Map<string, Json>([
    ['$ENV', objectOf(host.environment)],
    ['$__prog_args', named],
    ...[...named].map(([name, value]) => [`$${name}`, value] as const),
    ['$ARGS', objectOf({ positional, named })],
  ])
}

/** Formats compile errors as jq does: the source line, padded by the error's column. */
function compileErrors(source: string, errors: readonly JqSyntaxError[], budget: Budget): Halt {
  const messages = errors.map(({ syntax, at }) => {
    spendOnText(budget, source.length * 2)
    const start = at === 0 ? 0 : source.lastIndexOf('\n', at - 1) + 1
    const line = source.slice(start).split('\n', 1)[0]!
    const number = source.slice(0, start).split('\n').length
    return `jq: error: ${syntax} at <top-level>, line ${number}:\n${line}${' '.repeat(at - start)}\n`
  })
  return {
    exitCode: 3,
    stderr: `${messages.join('')}jq: ${errors.length} compile error${errors.length > 1 ? 's' : ''}\n`,
  }
}

function parse(source: string, budget: Budget): Filter {
  try {
    return parseProgram(source)
  } catch (thrown) {
    if (typeof thrown !== 'object' || thrown === null || !('syntax' in thrown)) throw thrown
    throw compileErrors(source, [thrown as JqSyntaxError], budget)
  }
}

/** Throws a Halt if an argument or the filter is invalid. */
export function compile(host: CommandHost, options: Options, budget: Budget): Program {
  const variables = globalVariables(host, options, budget)
  const { program = '.', flags } = options
  const source = flags.has('from-file') ? readFile(host, program) : program
  enforce(JQ_PROGRAM_LENGTH, source.length)
  const filter = parse(source, budget)
  const unknown = undefinedNames(filter, (name) => variables.has(name) || isBuiltIn(name))
  if (unknown.length === 0) return { filter, variables }
  throw compileErrors(
    source,
    unknown.map(({ name, at }) => ({ syntax: `${name} is not defined`, at })),
    budget,
  )
}
