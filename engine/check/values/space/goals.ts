/**
 * Lists the goals of `kubefold check --search-values` for a chart: each template branch, and each new value at each
 * place where it is used. A goal's guards are the `if`, `with` and `range` conditions around that place. The search
 * then builds sets of values that meet the goals.
 */
import { distinctBy } from '../../../std/lists.ts'
import type { BranchEntry, Condition, ValueUse } from '../uses/use.ts'
import { canEvaluateTo, type Goal, newAssignment } from './assignment.ts'
import { choicesOf } from './choices.ts'
import { isSet, nameOf, settableBelow, toleratesMissing, usesBelow, type ValueNode } from './tree.ts'

export interface TemplateGoal extends Goal {
  /** The template file, or empty if none is known to read the value. */
  readonly template: string
}

export interface Goals {
  readonly branches: readonly TemplateGoal[]
  readonly settings: readonly TemplateGoal[]
  /** Values that a user has to give once the guards hold. */
  readonly requiredValues: readonly Goal[]
}

/** A value such as `commonLabels` is used in every template, whose branches are goals anyway. */
const MAX_PLACES = 4

/** Returns a function that gives equal lists of conditions the same key. */
function guardKeys(): (guards: readonly Condition[]) => string {
  const byText = new Map<string, number>()
  const byIdentity = new Map<Condition, number>()
  const idOf = (guard: Condition): number => {
    if (!byIdentity.has(guard)) {
      const text = JSON.stringify(guard)
      if (!byText.has(text)) byText.set(text, byText.size)
      byIdentity.set(guard, byText.get(text)!)
    }
    return byIdentity.get(guard)!
  }
  return (guards) => guards.map(idOf).join()
}

const ESSENTIAL = /^(hosts?|hostnames?|paths|parentRefs|minAvailable|values)$/

/**
 * Whether a user has to set this value. A route without hosts, or a field that is written empty, is the user's mistake
 * and not the chart's.
 */
function isRequiredByUse(node: ValueNode, use: ValueUse): boolean {
  if (use.usage.type === 'required') return true
  const isWritten = use.usage.type === 'printed' && use.target !== undefined && use.path.length === node.path.length
  return ESSENTIAL.test(nameOf(node)) || (isWritten && node.current !== undefined && !toleratesMissing(use, node.path))
}

/** Goals that fill in an empty value wherever a template needs it, so that the search does not report the user's omission. */
function requiredValueGoals(node: ValueNode, root: ValueNode): readonly Goal[] {
  if (isSet(node.current) || node.current === false || node.current === 0) return []
  const setting = choicesOf(node).find(({ value }) => isSet(value))
  const defaults = newAssignment(root)
  const isNew = ({ guards, usage }: ValueUse) =>
    usage.type === 'required' || !guards.every((one) => canEvaluateTo(defaults, one))
  const uses = setting ? usesBelow(node).filter((use) => isRequiredByUse(node, use) && isNew(use)) : []
  return uses.map(({ guards }) => ({ guards, node, setting: setting! }))
}

export function goalsOf(root: ValueNode, entries: readonly BranchEntry[]): Goals {
  const keyOf = guardKeys()
  const nodes = settableBelow(root)
  const defaults = newAssignment(root)
  const branches = distinctBy(
    entries.map(({ guards, rendered }) => ({ guards, template: rendered })),
    ({ guards }) => keyOf(guards),
  )
  const settings = nodes.flatMap((node) => {
    const uses = node.uses.length > 0 ? node.uses : usesBelow(node)
    const places =
      choicesOf(node).length > 0 ? distinctBy(uses, ({ guards }) => keyOf(guards)).slice(0, MAX_PLACES) : []
    return choicesOf(node).flatMap((setting) =>
      (places.length > 0 ? places : [{ guards: [], rendered: '' }]).map(({ guards, rendered }) => ({
        guards,
        node,
        setting,
        template: rendered,
      })),
    )
  })
  return {
    branches: branches.filter(({ guards }) => !guards.every((guard) => canEvaluateTo(defaults, guard))),
    settings,
    requiredValues: nodes.flatMap((node) => requiredValueGoals(node, root)),
  }
}
