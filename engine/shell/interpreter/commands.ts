/** Expands a simple or compound command and starts it. */

import { evaluate } from '../arithmetic.ts'
import { withElement, withList } from '../arrays.ts'
import { evaluateConditional, wordsTested } from '../conditionals.ts'
import { type Expansion, expandPattern, expandText, expandWords, substitutionsIn } from '../expand.ts'
import { matchesPattern } from '../pattern.ts'
import type { Task } from '../state.ts'
import type { Assignment, Node, Word } from '../syntax.ts'
import type { Interpreter } from './context.ts'
import { startCommand } from './lookup.ts'
import { printError, write } from './pipes.ts'
import { applyRedirects, wordsOf } from './redirects.ts'
import { type Advance, scriptFrame, spawn } from './tasks.ts'
import { expansionFor, runSubstitutions, setVariable } from './variables.ts'

const wordsAssigned = ({ index = [], value, list = [] }: Assignment): readonly Word[] => [index, value, ...list]

const wordsNeeded = (node: Node): readonly Word[] => {
  switch (node.is) {
    case 'function':
      return []
    case 'simple':
      return [...node.assignments.flatMap(wordsAssigned), ...node.words, ...wordsOf(node.redirects)]
    case 'for':
      return [...(node.words ?? []), ...wordsOf(node.redirects)]
    case 'case':
      return [node.subject, ...wordsOf(node.redirects)]
    case 'test':
      return [...node.words, ...wordsOf(node.redirects)]
    default:
      return wordsOf(node.redirects)
  }
}

/** `[[ a && "$(b)" ]]` short-circuits, so b runs only if it is needed. */
const wordsOfNode =
  (work: Interpreter, task: Task, node: Node) =>
  (outputs: readonly string[]): readonly Word[] =>
    node.is === 'test' && substitutionsIn(node.words).length > 0
      ? [...wordsTested(node.words, expansionFor(work, task, outputs)), ...wordsOf(node.redirects)]
      : wordsNeeded(node)

export const advanceNode: Advance<'node'> = (work, task, frame) => {
  const { child } = frame
  const outputs = runSubstitutions(work, task, frame, wordsOfNode(work, task, frame.node))
  // Starting the next substitution counts as progress, so that its task is scheduled.
  if (!outputs) return frame.child !== child
  startNode(work, task, frame.node, expansionFor(work, task, outputs))
  return true
}

function startNode(work: Interpreter, task: Task, node: Node, expansion: Expansion): void {
  if (node.is === 'simple') return startSimple(work, task, node, expansion)
  task.frames.pop()
  if (node.is === 'function') {
    task.scope.functions = { ...task.scope.functions, [node.name]: node.body }
    task.scope.lastCode = 0
    return
  }
  const start = prepareCompound(task, node, expansion, work)
  const channels = applyRedirects(work, task, node.redirects, expansion)
  if (typeof channels === 'string') return void failWithError(work, task, channels)
  if (node.redirects.length > 0) task.frames.push({ is: 'restore', channels: task.channels })
  task.channels = channels
  start()
}

/** Quotes a word for display. */
const quoteForTrace = (word: string): string =>
  /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`

/** Prints the `set -x` trace, with one more `+` for each level of substitution. */
function trace(work: Interpreter, task: Task, text: string): void {
  if (task.scope.options.xtrace) write(work, task, 2, `${'+'.repeat(1 + (task.scope.depth ?? 0))} ${text}\n`)
}

function failWithError(work: Interpreter, task: Task, text: string): void {
  printError(work, task, text)
  task.scope.lastCode = 1
}

type Compound = Exclude<Node, { is: 'simple' | 'function' }>

/** Expands the words of a compound command and returns a function that starts it. */
function prepareCompound(task: Task, node: Compound, expansion: Expansion, work: Interpreter): () => void {
  switch (node.is) {
    case 'group':
      return () => void task.frames.push(scriptFrame(node.body))
    case 'subshell':
      return () =>
        void task.frames.push({ is: 'subshell', child: spawn(work, task, [scriptFrame(node.body)], task.channels).id })
    case 'if':
      return () => void task.frames.push({ is: 'if', node, branch: 0, condition: false })
    case 'while':
      return () => void task.frames.push({ is: 'while', node, condition: false, code: 0 })
    case 'for': {
      const values = node.words ? expandWords(node.words, expansion) : task.scope.positional
      return () => void task.frames.push({ is: 'for', node, values, index: 0 })
    }
    case 'case': {
      const subject = expandText(node.subject, expansion)
      return () => startCase(task, node, subject, expansion)
    }
    case 'test': {
      const { code, asked, groups } = evaluateConditional(node.words, expansion)
      for (const question of asked) trace(work, task, `[[ ${question} ]]`)
      return () => {
        if (groups) task.scope.variables = withList(task.scope.variables, 'BASH_REMATCH', groups)
        task.scope.lastCode = code
      }
    }
    case 'arithmetic': {
      const value = evaluate(expandText(node.text, expansion), {
        get: (name) => expansion.get(name) ?? '',
        set: expansion.set,
      })
      return () => void (task.scope.lastCode = value !== 0 && typeof value === 'number' ? 0 : 1)
    }
  }
}

function startCase(task: Task, node: Extract<Node, { is: 'case' }>, subject: string, expansion: Expansion): void {
  const clause = node.clauses.find(({ patterns }) =>
    patterns.some((pattern) => {
      const { text, quoted } = expandPattern(pattern, expansion)
      return matchesPattern(subject, text, quoted)
    }),
  )
  task.scope.lastCode = 0
  if (clause) task.frames.push(scriptFrame(clause.body))
}

/**
 * Expands an assignment and returns a function that applies it, so that the rest of the command still sees the old
 * value.
 */
function prepareAssignment(task: Task, one: Assignment, expansion: Expansion): readonly [string, string, () => void] {
  const { name, adds, index, list } = one
  const { scope } = task
  const key = index && expansion.keyOf(name, expandText(index, expansion))
  const old = adds ? (expansion.get(key === undefined ? name : `${name}[${key}]`) ?? '') : ''
  const text = list ? '' : old + expandText(one.value, expansion)
  const values = list && expandWords(list, expansion)
  const assign = () => {
    if (values)
      scope.variables = withList(scope.variables, name, values, {
        adds: adds ?? false,
        ...(one.keyed && { kind: 'keyed' }),
      })
    else if (key !== undefined) scope.variables = withElement(scope.variables, name, key, text)
    else setVariable(task, name, text)
  }
  return [name, text, assign]
}

function startSimple(work: Interpreter, task: Task, node: Extract<Node, { is: 'simple' }>, expansion: Expansion): void {
  const assignments = node.assignments.map((one) => prepareAssignment(task, one, expansion))
  const argv = expandWords(node.words, expansion)
  const channels = applyRedirects(work, task, node.redirects, expansion)
  task.frames.pop()
  if (typeof channels === 'string') return failWithError(work, task, channels)
  for (const [name, value] of assignments) trace(work, task, `${name}=${quoteForTrace(value)}`)
  if (argv.length > 0) trace(work, task, argv.map(quoteForTrace).join(' '))
  if (argv.length === 0) {
    for (const [, , assign] of assignments) assign()
    if (substitutionsIn(wordsNeeded(node)).length === 0) task.scope.lastCode = 0
    return
  }
  if (node.redirects.length > 0) task.frames.push({ is: 'restore', channels: task.channels })
  task.channels = channels
  startCommand(work, task, argv, Object.fromEntries(assignments))
  for (const [at, [, , assign]] of assignments.entries()) if (node.assignments[at]!.list) assign()
}
