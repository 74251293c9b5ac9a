/**
 * Lists what `--search-values` should cover in a chart. A goal is a template branch to reach, or an override to try at a place where a
 * template reads the value.
 */
import { distinctBy } from '../../../std/lists.ts'
import type { BranchEntry, Condition, ValueUse } from '../../load/template-analysis/use.ts'
import { type CoverageGoal, canEvaluateTo, newAssignment } from './assignment.ts'
import { overridesToTry } from './choices.ts'
import { isTruthy, keyNameOf, settableDescendants, toleratesMissing, usesBelow, type ValueNode } from './tree.ts'

export interface TemplateGoal extends CoverageGoal {
  /** The template file, or empty if none is known to read the value. */
  readonly template: string
}

export interface Goals {
  /** The branches that the current values do not reach. */
  readonly branchGoals: readonly TemplateGoal[]
  readonly overrideGoals: readonly TemplateGoal[]
  /** Values that a user has to give once the guards hold. */
  readonly requiredValueGoals: readonly CoverageGoal[]
}

/** Limits the goals for a value such as `commonLabels`, which nearly every template reads. */
const MAX_USES_PER_VALUE = 4

/** Returns a function that gives equal lists of conditions the same key. */
function newGuardKeyFunction(): (guards: readonly Condition[]) => string {
  const byText = new Map<string, number>()
  const byIdentity = new Map<Condition, number>()
  const guardNumber = (guard: Condition): number => {
    if (!byIdentity.has(guard)) {
      const text = JSON.stringify(guard)
      if (!byText.has(text)) byText.set(text, byText.size)
      byIdentity.set(guard, byText.get(text)!)
    }
    return byIdentity.get(guard)!
  }
  return (guards) => guards.map(guardNumber).join()
}

/** Keys without which an object is invalid, and which charts leave empty on purpose, such as `ingress.hosts: []`. */
const MANDATORY_KEY_NAME = /^(hosts?|hostnames?|paths|parentRefs|minAvailable|values)$/

/**
 * Whether a user has to set this value. A route without hosts, or a field that is written empty, is the user's mistake
 * and not the chart's.
 */
function isRequiredByUse(node: ValueNode, use: ValueUse): boolean {
  if (use.usage.type === 'required') return true
  const isPrintedIntoField =
    use.usage.type === 'printed' && use.target !== undefined && use.path.length === node.path.length
  return (
    MANDATORY_KEY_NAME.test(keyNameOf(node)) ||
    (isPrintedIntoField && node.currentValue !== undefined && !toleratesMissing(use, node.path))
  )
}

/** Goals that fill in an empty value wherever a template needs it, so that the search does not report the user's omission. */
function goalsToFillRequiredValue(node: ValueNode, root: ValueNode): readonly CoverageGoal[] {
  if (isTruthy(node.currentValue) || node.currentValue === false || node.currentValue === 0) return []
  const override = overridesToTry(node).find(({ value }) => isTruthy(value))
  const defaults = newAssignment(root)
  // A use that the current values already reach stays empty, as in the plain check. The value is filled in only for a branch that the
  // search turns on, or for a call of `required`, which fails without it.
  const needsFilling = ({ guards, usage }: ValueUse) =>
    usage.type === 'required' || !guards.every((guard) => canEvaluateTo(defaults, guard))
  const uses = override ? usesBelow(node).filter((use) => isRequiredByUse(node, use) && needsFilling(use)) : []
  return uses.map(({ guards }) => ({ guards, node, override: override! }))
}

export function goalsOf(root: ValueNode, entries: readonly BranchEntry[]): Goals {
  const guardsKey = newGuardKeyFunction()
  const nodes = settableDescendants(root)
  const defaults = newAssignment(root)
  const branches = distinctBy(
    entries.map(({ guards, renderedTemplate }) => ({ guards, template: renderedTemplate })),
    ({ guards }) => guardsKey(guards),
  )
  const overrideGoals = nodes.flatMap((node): readonly TemplateGoal[] => {
    const overrides = overridesToTry(node)
    if (overrides.length === 0) return []
    const uses = node.uses.length > 0 ? node.uses : usesBelow(node)
    const distinctUses = distinctBy(uses, ({ guards }) => guardsKey(guards)).slice(0, MAX_USES_PER_VALUE)
    // A switch that no template is known to read may still enable a subchart.
    const places = distinctUses.length > 0 ? distinctUses : [{ guards: [], renderedTemplate: '' }]
    return overrides.flatMap((override) =>
      places.map(({ guards, renderedTemplate }) => ({ guards, node, override, template: renderedTemplate })),
    )
  })
  return {
    branchGoals: branches.filter(({ guards }) => !guards.every((guard) => canEvaluateTo(defaults, guard))),
    overrideGoals,
    requiredValueGoals: nodes.flatMap((node) => goalsToFillRequiredValue(node, root)),
  }
}
