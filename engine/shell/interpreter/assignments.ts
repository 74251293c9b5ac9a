/** Assignments to variables, array elements and whole arrays. */
import { enforce } from '../../std/budget.ts'
import { clearArray, declareArray, elementName, nextKey, variableOf } from '../arrays.ts'
import { type Expansion, expandText, expandWords } from '../expand.ts'
import { SHELL_VARIABLES } from '../limits.ts'
import type { Task } from '../state.ts'
import type { Assignment, Word } from '../syntax.ts'
import { assertWritable } from './variables.ts'

/** The value that `name+=text` assigns. For `declare -i` it is a sum. */
export function appended(task: Task, target: string, text: string, expansion: Expansion): string {
  const old = expansion.get(target) ?? ''
  return variableOf(task.scope, target.split('[', 1)[0]!)?.attributes?.includes('i')
    ? `${old || 0}+(${text || 0})`
    : old + text
}

/** Splits the element `[key]=value` of an array literal. */
function splitKeyed(word: Word): readonly [key: Word, value: Word] | undefined {
  const [first] = word
  if (first?.kind !== 'text' || first.quoted || !first.text.startsWith('[')) return undefined
  const parts = word.with(0, { ...first, text: first.text.slice(1) })
  const at = parts.findIndex((part) => part.kind === 'text' && !part.quoted && part.text.includes(']='))
  const part = parts[at]
  if (part?.kind !== 'text') return undefined
  const end = part.text.indexOf(']=')
  return [
    [...parts.slice(0, at), { ...part, text: part.text.slice(0, end) }],
    [{ ...part, text: part.text.slice(end + 2) }, ...parts.slice(at + 1)],
  ]
}

type Element = readonly [index: string | undefined, value: string]

function expandElement(word: Word, expansion: Expansion): readonly Element[] {
  const keyed = splitKeyed(word)
  if (keyed) return [[expandText(keyed[0], expansion), expandText(keyed[1], expansion)]]
  return expandWords([word], expansion).map((value) => [undefined, value])
}

function assignList(
  { scope }: Task,
  { name, adds, keyed }: Assignment,
  elements: readonly Element[],
  expansion: Expansion,
): void {
  assertWritable(scope, name)
  enforce(SHELL_VARIABLES, elements.length)
  declareArray(scope, name, keyed && 'keyed')
  if (!adds) clearArray(scope, name)
  const isKeyed = variableOf(scope, name)!.array === 'keyed'
  for (let at = 0; at < elements.length; at++) {
    const [index, value] = elements[at]!
    if (index !== undefined) expansion.set(elementName(name, expansion.keyOf(name, index)), value)
    else if (isKeyed) expansion.set(elementName(name, value), elements[++at]?.[1] ?? '')
    else expansion.set(elementName(name, nextKey(scope, name)), value)
  }
}

export interface Prepared {
  readonly name: string
  readonly value: string
  readonly assign: () => void
}

/** Expands an assignment without applying it, so that the rest of the command can still see the old value. */
export function prepareAssignment(task: Task, assignment: Assignment, expansion: Expansion): Prepared {
  const { name, adds, index, list } = assignment
  if (list) {
    const elements = list.flatMap((word) => expandElement(word, expansion))
    return { name, value: '', assign: () => assignList(task, assignment, elements, expansion) }
  }
  const target = index ? elementName(name, expansion.keyOf(name, expandText(index, expansion))) : name
  const text = expandText(assignment.value, expansion)
  const value = adds ? appended(task, target, text, expansion) : text
  return { name, value, assign: () => expansion.set(target, value) }
}
