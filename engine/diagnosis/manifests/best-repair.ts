/** Tries the repairs for a flaw, and names the mistake after whose repair the document parses and fits its schema. */

import type { YamlNode } from '../../std/yaml/node.ts'
import type { LayoutMistake } from '../causes/manifests/mistakes.ts'
import type { KnownKinds } from './kinds.ts'
import { indentOf, isItem, keyOf, type Lines, linesBefore, opensBlock } from './lines.ts'
import { type Flaw, fieldName, isError, pathOnLine, type Reading, readDocument } from './reading.ts'
import { type Repair, repaired, repairsFor } from './repairs.ts'

export interface Search {
  readonly kinds: KnownKinds
  /** How much more text may be parsed for the whole file. */
  charactersLeft: number
}

export interface Draft {
  readonly lines: Lines
  readonly reading: Reading
}

interface Trial extends Draft {
  readonly repair: Repair
  /** The tree of the document or, if it has another syntax error further down, of the lines before that. */
  readonly root: YamlNode
  readonly cost: number
}

const ERROR_COST = 3
const SYNTAX_COST = 7

const costOf = ({ flaws }: Reading): number => flaws.reduce((sum, flaw) => sum + (isError(flaw) ? ERROR_COST : 1), 0)

const syntaxErrorOf = ({ flaws }: Reading): Flaw | undefined => flaws.find(({ type }) => type === 'syntax')

function read(lines: Lines, search: Search): Reading {
  search.charactersLeft -= lines.reduce((sum, line) => sum + line.length + 1, 0)
  return readDocument(lines, search.kinds)
}

/** The lines before a later syntax error, which may be noticed one line after its cause. */
function readUpTo(lines: Lines, later: Flaw, atLeast: number, search: Search): Reading | undefined {
  const [previous = 0] = linesBefore(lines, later.line - 1, 1)
  return previous >= atLeast ? read(lines.slice(0, previous), search) : undefined
}

/** Labels and data accept any key, so a stray field would fit into them although it is not known to belong there. */
function joinsLinesAbove({ lines }: Draft, repair: Repair, after: Lines, flaw: Flaw): boolean {
  const [previous] = linesBefore(lines, repair.start, 1)
  const movesRight = indentOf(after[repair.start]!) > indentOf(lines[repair.start]!)
  const isStray = flaw.type === 'unknown' || flaw.type === 'duplicate'
  return (
    isStray && movesRight && repair.type === 'indentation' && previous !== undefined && !opensBlock(lines[previous]!)
  )
}

/** Whether the line has become a field that the schema names. Then the same line with another key does not fit. */
function isNamedField(lines: Lines, { start }: Repair, reading: Reading, search: Search): boolean {
  const key = keyOf(lines[start]!)
  if (key === undefined) return true
  const renamed = lines.with(start, lines[start]!.replace(key, 'unknown-key'))
  return costOf(read(renamed, search)) > costOf(reading)
}

/** A repair must not hide a line from the schema, as the continuation of a string or inside a value of the wrong type. */
const isExamined = ({ flaws }: Reading, path: readonly string[] | undefined): boolean =>
  path !== undefined &&
  !flaws.some(
    (flaw) =>
      (flaw.type === 'undecodable' || flaw.type === 'unknown') &&
      flaw.path.every((step, index) => step === path[index]),
  )

function tryRepair(draft: Draft, flaw: Flaw, repair: Repair, search: Search): Trial | undefined {
  const lines = repaired(draft.lines, repair)
  const reading = read(lines, search)
  const later = syntaxErrorOf(reading)
  if (later && flaw.type !== 'syntax') return undefined
  const judged = later ? readUpTo(lines, later, Math.max(flaw.line, repair.start + 1), search) : reading
  if (!judged?.root || !judged.object) return undefined
  // Without its kind, the document would have no schema to violate.
  if (draft.reading.served && !judged.served) return undefined
  const isLayout = ['indentation', 'missing-dash', 'extra-dash'].includes(repair.type)
  const isSuspect = (line: number): boolean => line === repair.start + 1 || line === flaw.line
  const stillWrong = judged.flaws.some((other) => isError(other) && other.type !== 'kind' && isSuspect(other.line))
  if (stillWrong && (isLayout || flaw.type !== 'syntax')) return undefined
  if (isLayout && !isExamined(judged, pathOnLine(judged.root, repair.start + 1))) return undefined
  if (flaw.type !== 'syntax' && !isImprovement(draft.reading, judged)) return undefined
  if (joinsLinesAbove(draft, repair, lines, flaw) && !isNamedField(lines, repair, reading, search)) return undefined
  const cost = costOf(judged) + (later ? SYNTAX_COST + 1 - later.line / lines.length : 0)
  return { repair, lines, reading, root: judged.root, cost }
}

/** A second `image` in a container is a duplicate, and not the start of a container without a name. */
function isImprovement(before: Reading, after: Reading): boolean {
  const gaps = ({ flaws }: Reading): number => flaws.filter((flaw) => !isError(flaw)).length
  const wasUndecodable = before.flaws.some(({ type }) => type === 'undecodable')
  const errors = (reading: Reading): number => reading.flaws.length - gaps(reading)
  // The fields inside a value of the wrong type have not been examined yet.
  if (wasUndecodable && errors(after) < errors(before)) return true
  return costOf(after) < costOf(before) && gaps(after) <= gaps(before)
}

function mistakeOf(draft: Draft, { repair, lines, root }: Trial): LayoutMistake {
  const { type, start, end } = repair
  const parentIn = (tree: YamlNode): string => fieldName(pathOnLine(tree, start + 1)?.slice(0, -1) ?? [])
  const key = keyOf(lines[start]!)
  if (type === 'missing-dash') return { type, key, list: parentIn(root) }
  if (type === 'extra-dash') return { type, key, belongsUnder: parentIn(root) }
  if (type !== 'indentation') return { type }
  const before = draft.reading.root
  return {
    type,
    key,
    isItem: isItem(lines[start]!),
    readUnder: before && pathOnLine(before, start + 1) && parentIn(before),
    belongsUnder: parentIn(root),
    spaces: indentOf(draft.lines[start]!),
    rightSpaces: indentOf(lines[start]!),
    lastLine: end,
  }
}

export interface Repaired extends Draft {
  readonly line: number
  readonly mistake: LayoutMistake
}

export function bestRepair(draft: Draft, flaw: Flaw, search: Search): Repaired | undefined {
  let best: Trial | undefined
  for (const repair of repairsFor(draft.lines, flaw)) {
    // A better repair may be among those that were not tried.
    if (search.charactersLeft <= 0) return undefined
    const trial = tryRepair(draft, flaw, repair, search)
    if (trial && (!best || trial.cost < best.cost)) best = trial
    if (best?.cost === 0) break
  }
  return (
    best && { lines: best.lines, reading: best.reading, line: best.repair.start + 1, mistake: mistakeOf(draft, best) }
  )
}
