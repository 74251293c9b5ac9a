/**
 * Follows the control flow of a shell script without running anything. It takes every branch whose condition is not known, and each function
 * here returns the states that the shell may be in afterwards: none after `exit`.
 */

import { nested } from '../../../shell/limits.ts'
import { DECLARATION_BUILTINS } from '../../../shell/parse.ts'
import { matchesPattern } from '../../../shell/pattern.ts'
import type { Assignment, Item, Node, Pipeline, Redirect, Script } from '../../../shell/syntax.ts'
import { spend } from '../../../std/budget.ts'
import { groupBy } from '../../../std/group-by.ts'
import { join, relative } from '../../model/files/paths.ts'
import { isFailureExpected, isStatusExamined } from './exit-status.ts'
import { noteUnknownStep } from './jobs.ts'
import { contentsOf, writeFile } from './outputs.ts'
import {
  type Call,
  copyOf,
  doubting,
  IN_UNCALLED_FUNCTION,
  MAY_BE_MEANT_TO_FAIL,
  ON_UNKNOWN_BRANCH,
  type Output,
  type Shell,
  textOutput,
  unlessActive,
  withDoubt,
} from './reading.ts'
import { expandGlob, isFolderAt, isGlob } from './repository.ts'
import { runBuiltin } from './shell-builtins.ts'
import { limitStates, mergeStates } from './shell-states.ts'
import { literalProgram, parseLeniently } from './shell-syntax.ts'
import { type Expansion, expandText, expandWords, testResult } from './shell-words.ts'
import { recordUnreadable } from './sources.ts'
import { ELEMENT_SEPARATOR, hasUnknown, unknown } from './unknowns.ts'

type NodeOf<Kind> = Extract<Node, { kind: Kind }>

/** The surroundings of a command. `line` is that of the first line of the parsed text. */
interface Frame extends Omit<Call, 'shell' | 'words'> {
  readonly output: Output[]
  /** Collects the states at `return`, `break` and `continue`. */
  readonly leaving: Shell[]
  /** The variables that end with the current function. */
  readonly locals?: Set<string>
}

const lineOf = (frame: Frame, node: Node): number => frame.line + (node.kind === 'simple' ? node.line - 1 : 0)

const callOf = (frame: Frame, shell: Shell, node: Node, words: readonly string[] = []): Call => ({
  ...frame,
  line: lineOf(frame, node),
  shell,
  words,
})

function fork({ reading }: Frame, shell: Shell): Shell {
  spend(reading.repository.budget, shell.variables.size / 8)
  return copyOf(shell)
}

function expansionOf(frame: Frame, shell: Shell, node: Node): Expansion {
  const substitute = (script: Script): readonly Output[] => {
    const inner = { ...frame, line: lineOf(frame, node), output: [], leaving: [] }
    runScript(inner, [fork(frame, shell)], script)
    return inner.output
  }
  return { reading: frame.reading, shell, substitute }
}

function assign(expansion: Expansion, { variables }: Shell, { name, value, list, index, adds }: Assignment): void {
  const text = list ? expandWords(expansion, list).join(ELEMENT_SEPARATOR) : expandText(expansion, value)
  const before = adds ? (variables.get(name) ?? unknown(name)) + (list ? ELEMENT_SEPARATOR : '') : ''
  variables.set(name, index ? unknown(name) : before + text)
}

function setVariable({ variables }: Shell, name: string, value: string | undefined): void {
  if (value === undefined) variables.delete(name)
  else variables.set(name, value)
}

function callFunction(frame: Frame, shell: Shell, name: string, parameters: string | undefined): readonly Shell[] {
  const called = frame.reading.functions.get(name)!
  const outer = fork(frame, shell).variables
  const inner: Frame = { ...frame, file: called.file, line: called.line, leaving: [], locals: new Set(['@']) }
  called.isCalled = true
  setVariable(shell, '@', parameters)
  const after = unlessActive(frame.reading, name, () => [...runNode(inner, shell, called.body), ...inner.leaving])
  const states = after ?? [shell]
  for (const state of states) for (const local of inner.locals!) setVariable(state, local, outer.get(local))
  return states
}

/** A `local` variable without a value hides the outer one. */
function declareLocals({ locals }: Frame, { variables }: Shell, operands: readonly string[]): void {
  for (const operand of operands) {
    locals?.add(operand.split('=', 1)[0]!)
    variables.delete(operand)
  }
}

function runSimple(frame: Frame, shell: Shell, node: NodeOf<'simple'>): readonly Shell[] {
  const expansion = expansionOf(frame, shell, node)
  const isDeclaration = DECLARATION_BUILTINS.test(literalProgram(node))
  const words = isDeclaration
    ? node.words.map((word) => expandText(expansion, word))
    : expandWords(expansion, node.words)
  const [program = '', ...parameters] = words
  const own = node.assignments.length > 0 && words.length > 0 && !isDeclaration ? fork(frame, shell) : shell
  if (program === 'local') declareLocals(frame, shell, parameters)
  for (const assignment of node.assignments) assign(expansion, own, assignment)
  if (words.length === 0) return [shell]
  if (/^(?:return|break|continue)$/.test(program)) frame.leaving.push(shell)
  if (/^(?:return|break|continue|exit)$/.test(program)) return []
  const { functions, active, readers } = frame.reading
  if (functions.has(program) && !active.has(program))
    return callFunction(frame, own, program, parameters.join(ELEMENT_SEPARATOR))
  const call = callOf(frame, own, node, words)
  const outputs = runBuiltin({ ...call, shell: program === 'read' ? shell : own }) ?? readers.command(call)
  spend(frame.reading.repository.budget, outputs.length)
  for (const output of outputs) frame.output.push(output)
  return [shell]
}

/** The result of a test, `undefined` if it is not known, and `'command'` for any other command. */
function conditionOf(frame: Frame, shell: Shell, { commands, negated }: Pipeline): boolean | undefined | 'command' {
  const node = commands[0]!
  const program = literalProgram(node)
  if (node.kind === 'arithmetic' || program === 'grep') return undefined
  if (node.kind !== 'test' && !(node.kind === 'simple' && (program === '[' || program === 'test'))) return 'command'
  const expansion = { ...expansionOf(frame, shell, node), substitute: () => [] }
  const words = node.words.map((word) => expandText(expansion, word))
  const result = testResult(node.kind === 'test' ? words : words.slice(1, program === '[' ? -1 : undefined))
  return result === undefined ? undefined : result !== negated
}

function runIf(outer: Frame, shell: Shell, { branches, otherwise }: NodeOf<'if'>): readonly Shell[] {
  let frame = outer
  const after: Shell[] = []
  for (const { condition, body } of branches) {
    const [first, ...others] = condition.flatMap(({ pipelines }) => pipelines)
    const result = others.length === 0 ? conditionOf(frame, shell, first!.pipeline) : undefined
    if (result === false) continue
    const tested = runScript(doubting({ ...frame, output: [] }, MAY_BE_MEANT_TO_FAIL), [fork(frame, shell)], condition)
    if (result !== true) frame = doubting(frame, ON_UNKNOWN_BRANCH)
    after.push(...runScript(frame, tested, body))
    if (result === true) return after
  }
  return [...after, ...runScript(frame, [shell], otherwise ?? [])]
}

function runCase(outer: Frame, shell: Shell, node: NodeOf<'case'>): readonly Shell[] {
  let frame = outer
  const expansion = expansionOf(frame, shell, node)
  const subject = expandText(expansion, node.subject)
  const after: Shell[] = []
  for (const { patterns, body, next } of node.clauses) {
    const texts = patterns.map((pattern) => expandText(expansion, pattern))
    const isKnown = !hasUnknown(subject) && !texts.some(hasUnknown)
    if (isKnown && !texts.some((pattern) => matchesPattern(subject, pattern))) continue
    if (!isKnown) frame = doubting(frame, ON_UNKNOWN_BRANCH)
    after.push(...runScript(frame, [fork(frame, shell)], body))
    if ((isKnown && !next) || texts.includes('*')) return after
  }
  return [...after, shell]
}

/** Reads the body of a loop once. The result also covers a loop that does not run at all. */
function runIteration(frame: Frame, shell: Shell, body: Script, { isCertain = false } = {}): Shell {
  const inner: Frame = { ...frame, leaving: [] }
  const after = [...runScript(inner, [fork(frame, shell)], body), ...inner.leaving]
  return mergeStates(isCertain && after.length > 0 ? after : [shell, ...after])
}

/** A glob with more matches is passed to the body as it is. */
const MAX_ITERATIONS = 50

function loopItems({ reading }: Frame, { folder }: Shell, word: string): readonly string[] {
  const matches = isGlob(word) && !hasUnknown(word) ? expandGlob(reading.repository, join(folder, word)) : []
  const items = matches.filter((path) => !word.endsWith('/') || isFolderAt(reading.repository, path))
  if (items.length === 0 || items.length > MAX_ITERATIONS) return [word]
  const suffix = word.endsWith('/') ? '/' : ''
  return items.map((path) => (word.startsWith('/') ? path : relative(folder, path)) + suffix)
}

function runFor(frame: Frame, shell: Shell, node: NodeOf<'for'>): readonly Shell[] {
  const words = node.words ? expandWords(expansionOf(frame, shell, node), node.words) : [unknown(node.name)]
  const items = words.flatMap((word) => loopItems(frame, shell, word))
  let state = shell
  for (const item of items.length > 4 * MAX_ITERATIONS ? [unknown(node.name)] : items) {
    state.variables.set(node.name, item)
    state = runIteration(frame, state, node.body, { isCertain: !hasUnknown(item) })
  }
  return [state]
}

function runCompound(frame: Frame, shell: Shell, node: Node): readonly Shell[] {
  switch (node.kind) {
    case 'simple':
      return runSimple(frame, shell, node)
    case 'group':
      return runScript(frame, [shell], node.body)
    case 'subshell':
      runScript({ ...frame, leaving: [] }, [fork(frame, shell)], node.body)
      return [shell]
    case 'if':
      return runIf(frame, shell, node)
    case 'case':
      return runCase(frame, shell, node)
    case 'for':
      return runFor(frame, shell, node)
    case 'while':
      // A loop that parses options sees each parameter in turn.
      shell.variables.delete('@')
      return [runIteration(doubting(frame, ON_UNKNOWN_BRANCH), shell, [...node.condition, ...node.body])]
    case 'function':
      frame.reading.functions.set(node.name, { body: node.body, file: frame.file, line: frame.line, isCalled: false })
      return [shell]
    default:
      return [shell]
  }
}

const runNode = (frame: Frame, shell: Shell, node: Node): readonly Shell[] =>
  nested(frame.reading.stack, () => runRedirected(frame, shell, node))

function runRedirected(frame: Frame, shell: Shell, node: Node): readonly Shell[] {
  spend(frame.reading.repository.budget)
  const redirects = node.kind === 'function' ? [] : node.redirects
  if (redirects.length === 0) return runCompound(frame, shell, node)
  const call = callOf(frame, shell, node)
  const targetOf = ({ target }: Redirect): string => expandText(expansionOf(frame, shell, node), target)
  const from = redirects.findLast(({ descriptor, kind }) => descriptor === 0 && kind !== '<&')
  const to = redirects.findLast(({ descriptor, kind }) => descriptor === 1 && kind.startsWith('>'))
  const redirected = from && (from.kind === '<' ? contentsOf(call, targetOf(from)) : textOutput(targetOf(from)))
  const inner: Frame = { ...frame, input: redirected ?? frame.input, output: to ? [] : frame.output }
  const after = runCompound(inner, shell, node)
  if (to && to.kind !== '>&') writeFile(call, targetOf(to), inner.output, { appends: to.kind === '>>' })
  return after
}

function runPipeline(outer: Frame, shell: Shell, { commands, negated }: Pipeline): readonly Shell[] {
  const isTested = negated || literalProgram(commands.at(-1)!) === 'grep'
  const frame = isTested ? doubting(outer, MAY_BE_MEANT_TO_FAIL) : outer
  if (commands.length === 1) return runNode(frame, shell, commands[0]!)
  let { input } = frame
  for (const node of commands) {
    const output = node === commands.at(-1) ? frame.output : []
    runNode({ ...frame, input, output, leaving: [] }, fork(frame, shell), node)
    input = output
  }
  return [shell]
}

/** Whether the result of the last test rules out what follows the operator. */
const isSkipped = (after: string, result: ReturnType<typeof conditionOf>): boolean =>
  (after === '&&' && result === false) || (after === '||' && result === true)

/** A command other than a test is taken to succeed. What follows its `||` is read too, but does not change the state. */
function runItem(outer: Frame, shell: Shell, { pipelines }: Item): readonly Shell[] {
  let frame = outer
  const skipping: Shell[] = []
  let states: readonly Shell[] = [shell]
  let result: ReturnType<typeof conditionOf> = 'command'
  for (const [at, { after, pipeline }] of pipelines.entries()) {
    const first = states[0] ?? skipping[0]
    if (!first || isSkipped(after, result)) continue
    if (after === '||' && result === 'command') {
      frame = doubting(frame, ON_UNKNOWN_BRANCH)
      runPipeline({ ...frame, output: [], leaving: [] }, fork(frame, first), pipeline)
      skipping.push(...skipping.splice(0).flatMap((state) => runPipeline(frame, state, pipeline)))
      continue
    }
    if (result === undefined) {
      frame = doubting(frame, ON_UNKNOWN_BRANCH)
      skipping.push(...states.map((state) => fork(frame, state)))
    }
    result = pipelines.length > 1 ? conditionOf(frame, first, pipeline) : 'command'
    const mayFail = isFailureExpected(pipelines.slice(at + 1), frame.reading)
    const inner = mayFail ? doubting(frame, MAY_BE_MEANT_TO_FAIL) : frame
    states = limitStates(states.flatMap((state) => runPipeline(inner, state, pipeline)))
  }
  return [...states, ...skipping]
}

/** A command whose settings differ between the states may never run with some of them, because two conditions can exclude each other. */
function runInEachState(frame: Frame, states: readonly Shell[], item: Item): readonly Shell[] {
  if (states.length === 1) return runItem(frame, states[0]!, item)
  const { commands } = frame.reading
  const start = commands.length
  const after = states.flatMap((state) => runItem(frame, state, item))
  const readings = groupBy([...commands.slice(start).entries()], ([, command]) => JSON.stringify(command))
  const reason = 'the settings of the command depend on a condition that is not known'
  for (const same of readings.values())
    if (same.length < states.length)
      for (const [at, command] of same)
        commands[start + at] = withDoubt(command, { about: 'content', reason, place: command.place })
  return after
}

function runScript(frame: Frame, shells: readonly Shell[], script: Script): readonly Shell[] {
  let states = shells
  for (const [at, item] of script.entries()) {
    const mayFail = isStatusExamined(item, script[at + 1], frame.reading)
    const after = runInEachState(mayFail ? doubting(frame, MAY_BE_MEANT_TO_FAIL) : frame, states, item)
    if (after.length > 1) spend(frame.reading.repository.budget, (after.length * after[0]!.variables.size) / 16)
    states = limitStates(after)
  }
  return states
}

/** Reads shell code, and leaves the call's shell in a state that covers all in which the code may end. */
export function readScript(call: Call, text: string): readonly Output[] {
  const { reading, shell } = call
  spend(reading.repository.budget, text.length / 64)
  const frame: Frame = { ...call, output: [], leaving: [] }
  let states: readonly Shell[] = [fork(frame, shell)]
  const parts = parseLeniently(text)
  // Line by line, the branches of a script are lost.
  if (parts.length > 1) noteUnknownStep(call, 'a part of the script could not be read')
  for (const { offset, script, text: source } of parts) {
    const line = call.line + offset
    if (!script) recordUnreadable({ ...call, line }, source)
    const after = runScript({ ...frame, line }, states, script ?? [])
    // If every path ends in `exit`, the last state is still the best one for the functions that nothing has called.
    if (after.length > 0) states = after
  }
  const merged = mergeStates([...states, ...frame.leaving])
  for (const [name, value] of merged.variables) shell.variables.set(name, value)
  shell.folder = merged.folder
  return frame.output
}

/** A function that no command names may still be called, by `"$@"` or from another file. */
export function readUncalledFunctions(call: Call): void {
  const frame: Frame = {
    ...doubting(call, IN_UNCALLED_FUNCTION),
    output: [],
    leaving: [],
  }
  // Callers usually follow the functions that they call.
  for (const [name, defined] of [...call.reading.functions].toReversed())
    if (!defined.isCalled) callFunction(frame, fork(frame, call.shell), name, undefined)
}
