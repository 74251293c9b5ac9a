/**
 * Records the fields and named templates that an action asks for and that cannot exist, whatever the values are. The root context is
 * Helm's `$`, and a built-in object is that or one of its fixed parts, such as `.Release`.
 */
import type { Operand } from '../../../lang/go-template/parser.ts'
import type { Analysis } from './recorder.ts'
import type { Alternative, MissingField, SymbolicMap, SymbolicValue, UndefinedName } from './term.ts'

/** The fields of the root context of which templates read a further field. */
const ROOT_FIELDS: ReadonlySet<string> = new Set(['Values', 'Release', 'Chart', 'Capabilities', 'Template', 'Files'])

const isClosed = ({ computedEntries, mergedMaps }: SymbolicMap): boolean =>
  computedEntries.length + mergedMaps.length === 0

/** Whether the alternative cannot have a field of the root context, unless a template stores one in the values. */
function lacksRootField(alternative: Alternative, name: string): boolean {
  if (alternative.type !== 'map') return alternative.type !== 'opaque'
  return isClosed(alternative.table) && !alternative.table.fields.has(name)
}

const builtInWithout = (alternative: Alternative, name: string): SymbolicMap | undefined =>
  alternative.type === 'map' && alternative.table.builtIn !== undefined && !alternative.table.fields.has(name)
    ? alternative.table
    : undefined

/** The first name that cannot exist. `receivers` has what each name is looked up in. */
function missingFieldOf(
  { site, calls }: Analysis,
  names: readonly string[],
  receivers: readonly SymbolicValue[],
): MissingField | undefined {
  for (const [index, name] of names.entries()) {
    const { alternatives } = receivers[index]!
    if (alternatives.length === 0) return undefined
    if (alternatives.every((one) => builtInWithout(one, name))) {
      const owner = builtInWithout(alternatives[0]!, name)!
      return { type: 'not-in-built-in', site, names, index, owner, isInNamedTemplate: calls.length > 1 }
    }
    if (ROOT_FIELDS.has(name) && index < names.length - 1 && alternatives.every((one) => lacksRootField(one, name)))
      return { type: 'not-root-context', site, names, index, receiver: receivers[index]! }
  }
  return undefined
}

/** Records one evaluation of an operand such as `$.Release.Name`. It counts only if it finds nothing each time that it runs. */
export function recordFieldAccess(
  analysis: Analysis,
  operand: Operand,
  names: readonly string[],
  receivers: readonly SymbolicValue[],
): void {
  const { fieldAccesses, calls, guards, undefinedNames } = analysis
  const missing = missingFieldOf(analysis, names, receivers)
  const passing =
    missing?.type === 'not-root-context' ? calls.filter(({ site, dot }) => site && dot === receivers[0]) : []
  // The outermost call has lost the root context. The innermost one has failed to put it into a dict.
  const call = passing.at(missing?.index === 0 ? 0 : -1)
  if (!call || missing?.type !== 'not-root-context') {
    if (!missing || !fieldAccesses.has(operand)) fieldAccesses.set(operand, missing)
    return
  }
  // A named template may be right for its other callers, so the call is at fault. A condition since the call may test the argument.
  if (call.guardCount === guards.length) undefinedNames.push({ ...missing, site: call.site!, callee: call.name })
}

/** A template can add a field to a built-in object or to a value, for itself or for the templates that run after it. */
function mayBeAdded({ changedValues }: Analysis, missing: UndefinedName): boolean {
  if (missing.type === 'undefined-template') return false
  if (missing.type === 'not-root-context')
    return missing.receiver.alternatives.some((one) => one.type === 'reference' && changedValues.has(one.path[0]))
  const { owner, names, index } = missing
  return owner.fields.has(names[index]!) || (owner.isRootContext === true && !isClosed(owner))
}

/** The result, once all templates have run. */
export const undefinedNamesOf = (analysis: Analysis): readonly UndefinedName[] =>
  [...analysis.fieldAccesses.values(), ...analysis.undefinedNames].filter(
    (missing): missing is UndefinedName => missing !== undefined && !mayBeAdded(analysis, missing),
  )
