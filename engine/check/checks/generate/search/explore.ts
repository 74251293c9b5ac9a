/**
 * Searches the objects for which `where` is true. Random objects would not do: some rule refuses nearly all of them, which hides a hole in
 * any other. So the search stays close to the border between admitted and refused objects:
 *
 * 1. It edits the smallest object until the cluster admits it.
 * 2. From there, it makes `where` true in every way that it can find, with as few edits as possible.
 * 3. It edits each of those objects further, and follows the edits that bring it closer to admission. That finds exemptions.
 * 4. It applies random edits, also of fields that nothing is known to read.
 */
import fc from 'fast-check'
import type { Node } from '../../../../lang/cel/parser.ts'
import { stringifyJson } from '../../../../std/int64.ts'
import type { JsonObject } from '../../../../std/json-value.ts'
import { distinctBy, interleave, unique } from '../../../../std/lists.ts'
import { applyEdits, type Edit, groupedByField } from '../space/edit.ts'
import { type Candidate, candidateOf, isValidMatch } from './candidate.ts'
import type { ObjectSpace } from './object-space.ts'
import { randomEdits, sample, shuffled } from './random-edits.ts'
import { validationRepairs } from './validation-repairs.ts'

/** With this effort, a search in one namespace tries a few hundred to a few thousand objects. */
export const EFFORT = 300

export interface ExploreOptions {
  readonly seed: number
  /** Each stage may generate a multiple of this number of objects. */
  readonly effort: number
  /** Gets each object for which `where` is true. The search ends at the first for which it returns true. */
  readonly isWanted: (candidate: Candidate) => boolean
}

export interface Exploration {
  readonly found: Candidate | undefined
  readonly seen: readonly Candidate[]
  /** The object that came closest to admission, whatever `where` says about it. */
  readonly base: Candidate
}

interface Search extends ExploreOptions {
  readonly space: ObjectSpace
  readonly seen: Map<string, Candidate>
  /** The objects that the current stage may still generate. */
  left: number
  found?: Candidate
}

const WORK_SAMPLE = 10

const isOver = ({ left, found }: Search): boolean => left <= 0 || found !== undefined

function visit(search: Search, from: JsonObject, ...edits: readonly Edit[]): Candidate {
  const object = applyEdits(search.space.root, from, edits)
  const key = stringifyJson(object)
  const known = search.seen.get(key)
  if (known) return known
  const candidate = candidateOf(search.space, object)
  search.seen.set(key, candidate)
  search.left--
  // The API server does not report the work of its policies, so a sample of the objects measures it.
  if (search.seen.size % WORK_SAMPLE === 0) candidate.distanceToAdmission()
  if (candidate.matches && !search.found && search.isWanted(candidate)) search.found = candidate
  return candidate
}

/** Gives every field its turn early, in case the stage ends before all edits are tried. Edits that add no item come first. */
const inTurns = (edits: readonly Edit[]): readonly Edit[] => interleave(groupedByField(edits))

interface Goal {
  readonly distanceOf: (candidate: Candidate) => number
  readonly editsOf: (candidate: Candidate) => readonly Edit[]
  readonly allowsInvalid?: true
}

const isInvalid = ({ answer }: Candidate): boolean => answer().outcome === 'invalid'

/** Hill climbing. An edit that has not helped is tried again only after all others. */
function climb(search: Search, start: Candidate, { distanceOf, editsOf, allowsInvalid }: Goal): Candidate {
  const tried = new Set<Edit>()
  const improve = (current: Candidate): Candidate | undefined => {
    const distance = distanceOf(current)
    if (distance === 0) return undefined
    const edits = inTurns(editsOf(current))
    for (const edit of unique([...edits.filter((one) => !tried.has(one)), ...edits])) {
      if (isOver(search)) break
      tried.add(edit)
      const next = visit(search, current.object, edit)
      if (distanceOf(next) < distance && (allowsInvalid || !isInvalid(next) || isInvalid(current))) return next
    }
    return undefined
  }
  let best = start
  for (let next = improve(best); next; next = improve(best)) best = next
  return best
}

const admission = (space: ObjectSpace): Goal => ({
  distanceOf: (candidate) => candidate.distanceToAdmission().amount,
  editsOf: (candidate) =>
    isInvalid(candidate)
      ? validationRepairs(space.root, candidate.answer().status!)
      : space.editsFor(candidate.distanceToAdmission().obstacles),
})

const admissionOfMatch = (space: ObjectSpace): Goal => ({
  ...admission(space),
  distanceOf: (candidate) => (candidate.matches ? candidate.distanceToAdmission().amount : Number.POSITIVE_INFINITY),
})

const truthOf = (space: ObjectSpace, condition: Node): Goal => ({
  distanceOf: (candidate) => candidate.distanceTo(condition).amount,
  editsOf: (candidate) => space.editsFor(candidate.distanceTo(condition).obstacles),
})

const nearestToAdmission = (candidates: readonly Candidate[]): Candidate =>
  candidates.reduce((best, one) => (one.distanceToAdmission().amount < best.distanceToAdmission().amount ? one : best))

/** Leaves a plateau, on which no single edit helps, by editing all the fields that stand in the way at once. */
function jump(search: Search, start: Candidate, goal: Goal): Candidate {
  let best = start
  search.left = 4 * search.effort
  for (let attempt = 0; attempt < search.effort && goal.distanceOf(best) > 0 && !isOver(search); attempt++) {
    const edits = goal
      .editsOf(best)
      .filter(({ field, growsAt }) => field.schema.is === 'scalar' && growsAt === undefined)
    const oneForEachField = distinctBy(shuffled(edits, search.seed + attempt), ({ field }) => field)
    const next = visit(search, best.object, ...oneForEachField)
    if (goal.distanceOf(next) < goal.distanceOf(best) && !isInvalid(next)) best = climb(search, next, goal)
  }
  return best
}

/** A climb can end in a dead end, so it is repeated from other objects and in other orders. */
const RESTARTS = 3

/** This does not depend on the effort, because all later stages need an admitted object. */
const MAX_OBJECTS_TO_ADMISSION = 2000

function findAdmitted(search: Search): Candidate {
  const { space, seed } = search
  const goal = admission(space)
  const ends: Candidate[] = []
  for (const start of [space.smallest, ...space.existing, ...Array(RESTARTS).fill(space.smallest)]) {
    search.left = MAX_OBJECTS_TO_ADMISSION
    const editsOf: Goal['editsOf'] = (one) => shuffled(goal.editsOf(one), seed + ends.length)
    ends.push(climb(search, visit(search, start), ends.length === 0 ? goal : { ...goal, editsOf }))
    if (goal.distanceOf(ends.at(-1)!) === 0) break
  }
  return jump(search, nearestToAdmission(ends), goal)
}

/** Divides a number of objects among tasks. What one leaves goes to the later ones. */
function share<Task>(search: Search, total: number, tasks: readonly Task[], run: (task: Task, index: number) => void) {
  search.left = 0
  for (const [index, task] of tasks.entries()) {
    search.left += total / tasks.length
    if (!isOver(search)) run(task, index)
  }
}

const MAX_DETOURS = 5

/** The edit that meets one test may fail another, as when removing an image's tag changes its default pull policy. A detour keeps it anyway. */
function satisfy(search: Search, base: Candidate, condition: Node): Candidate {
  const goal = truthOf(search.space, condition)
  const stuck = climb(search, base, goal)
  const { obstacles } = stuck.distanceTo(condition)
  let detours = 0
  for (const edit of inTurns(goal.editsOf(stuck))) {
    if (isOver(search) || detours === MAX_DETOURS) break
    const next = visit(search, stuck.object, edit)
    const remaining = next.distanceTo(condition).obstacles
    if (obstacles.every((one) => remaining.includes(one)) || isInvalid(next)) continue
    detours++
    const editsOf: Goal['editsOf'] = (one) => goal.editsOf(one).filter(({ field }) => field !== edit.field)
    const end = climb(search, next, { ...goal, editsOf })
    if (goal.distanceOf(end) === 0) return end
  }
  // If no valid object will do, the next stage may repair an invalid one.
  return climb(search, stuck, { ...goal, allowsInvalid: true })
}

/** One object for each alternative of `where`, and for each field whose edit alone makes `where` true. */
function findMatches(search: Search, base: Candidate): readonly Candidate[] {
  const { space, effort } = search
  const edited: (Edit & { readonly result: Candidate })[] = []
  search.left = 12 * effort
  for (const edit of inTurns(space.editsFor([space.where])))
    if (!isOver(search)) edited.push({ ...edit, result: visit(search, base.object, edit) })
  const matches: Candidate[] = []
  share(search, 12 * effort, space.alternatives, (alternative) => {
    matches.push(satisfy(search, base, alternative))
  })
  for (const group of groupedByField(edited.filter(({ result }) => result.matches)))
    matches.push(nearestToAdmission(group.map(({ result }) => result)))
  if (!matches.some(isValidMatch)) matches.push(jump(search, matches[0] ?? base, truthOf(space, space.where)))
  return unique(matches).filter((candidate) => candidate.matches)
}

function searchAround(search: Search, matches: readonly Candidate[]): void {
  const { space, seed, effort } = search
  const goal = admissionOfMatch(space)
  const climbed: Candidate[] = []
  share(search, 3 * effort, matches, (match) => climbed.push(climb(search, match, goal)))
  const tryEveryEdit = (match: Candidate, edits: readonly Edit[]): void => {
    // The offset keeps the climb going around an object that is already admitted.
    climb(search, match, { distanceOf: (one) => 1 + goal.distanceOf(one), editsOf: () => edits })
  }
  const [first, ...others] = unique(climbed).filter(isValidMatch)
  search.left = 6 * effort
  if (first) tryEveryEdit(first, space.allEdits)
  share(search, 3 * effort, others, (match, index) => tryEveryEdit(match, shuffled(space.allEdits, seed + index)))
}

function searchRandomly(search: Search, base: Candidate): void {
  const { space, seed, effort } = search
  const starts = [base, ...[...search.seen.values()].filter(isValidMatch)]
  for (const [choice, edits] of sample(fc.tuple(fc.nat(), randomEdits(space)), seed, 2 * effort)) {
    const candidate = visit(search, starts[choice % starts.length]!.object, ...edits)
    if (search.found) return
    if (isValidMatch(candidate)) starts.push(candidate)
  }
}

export function explore(space: ObjectSpace, options: ExploreOptions): Exploration {
  const search: Search = { ...options, space, seen: new Map(), left: 0 }
  const base = findAdmitted(search)
  searchAround(search, findMatches(search, base))
  if (!search.found) searchRandomly(search, base)
  return { found: search.found, seen: [...search.seen.values()], base }
}
