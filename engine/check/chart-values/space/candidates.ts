/**
 * Lists the candidates for a chart, the most promising first. They are built from goals (template branches to reach and values to try). A
 * combination is a list of overrides that meets many goals in one render. An override is excluded from combinations if it stops the chart
 * from rendering or renames every object.
 */

import { groupBy } from '../../../std/group-by.ts'
import { interleave } from '../../../std/lists.ts'
import { analyzeChart } from '../../load/template-analysis/uses.ts'
import { ignoredValueCandidates } from '../../load/unused-values/ignored-values.ts'
import type { ChartRenderer } from '../../model/applications/values-renderer.ts'
import type { Candidate, ValueOverride } from '../../model/findings/values-candidate.ts'
import { overridesToTry } from './choices.ts'
import { goalsOf, type TemplateGoal } from './goals.ts'
import { type CandidateSpace, combineGoals, completeCandidate, overridesForGoals } from './packing.ts'
import { runTrialRenders } from './probing.ts'
import { randomCandidates } from './random.ts'
import { buildValueTree, isTruthy, keyNameOf, settableDescendants, type ValueNode } from './tree.ts'

export interface Candidates {
  /** The most promising come first. */
  readonly systematic: readonly Candidate[]
  readonly random: (index: number) => Candidate
}

type Overrides = readonly ValueOverride[]

/** Helm allows 53 characters. */
const LONG_RELEASE_NAME = 'a-release-with-the-longest-name-that-helm-will-accept'
const MAX_COMBINATIONS = 24
/** For the goals that switch a boolean on. */
const MAX_FLAG_COMBINATIONS = 2
/** For the goals of one template, or those that need one excluded override. */
const MAX_COMBINATIONS_PER_GROUP = 3
/**
 * The number of random candidates that are tried early, because they cover most pairs of values long before the list of
 * pairs is reached.
 */
const EARLY_RANDOM = 40
/** An excluded override gets combinations of its own only if this many goals need it. */
const MIN_GOALS_PER_EXCLUDED_OVERRIDE = 10
const MAX_PAIRS = 1000

/** Whether the goal fills in a value that is empty by default, and is not a boolean flag (origin `switch`). */
const fillsEmptyValue = ({ override, node }: TemplateGoal): boolean =>
  override?.origin !== 'switch' && !isTruthy(node?.currentValue)
const enablesBoolean = ({ override }: TemplateGoal): boolean => override?.value === true

/**
 * Adds the most deeply nested goals first, so that a goal which disables a component does not exclude all goals inside
 * it.
 */
function combinationsForAllGoals(space: CandidateSpace): readonly Overrides[] {
  const goals = [...space.overrideGoals, ...space.branchGoals].sort((a, b) => b.guards.length - a.guards.length)
  return combineGoals(space, goals, MAX_COMBINATIONS, space.overrideGoals.filter(fillsEmptyValue))
}

/**
 * Builds separate combinations for the goals that need an excluded override. Such an override may have stopped the
 * chart from rendering only because it conflicted with another one.
 */
function combinationsWithExcludedOverrides(space: CandidateSpace): readonly Overrides[] {
  const { root, excludedOverrides } = space
  const needed = (goal: TemplateGoal) =>
    overridesForGoals(root, [goal]).filter((override) => excludedOverrides.has(override))
  const groups = groupBy([...space.overrideGoals, ...space.branchGoals], (goal) =>
    needed(goal)
      .map(({ path }) => path.join('.'))
      .join(),
  )
  return [...groups]
    .filter(([key, goals]) => key !== '' && goals.length >= MIN_GOALS_PER_EXCLUDED_OVERRIDE)
    .flatMap(([, goals]) => {
      const allowed = needed(goals[0]!)
      return combineGoals(
        {
          ...space,
          excludedOverrides: new Set([...excludedOverrides].filter((override) => !allowed.includes(override))),
        },
        goals,
        MAX_COMBINATIONS_PER_GROUP,
      )
    })
}

const byTemplate = (goals: readonly TemplateGoal[]): readonly (readonly TemplateGoal[])[] => [
  ...groupBy(goals, ({ template }) => template).values(),
]

/** Keeps one goal for each override: that of the first place where a template uses it. */
const oncePerOverride = (goals: readonly TemplateGoal[]): readonly TemplateGoal[] =>
  goals.filter(({ override }, index) => override !== goals[index - 1]?.override)

/** Returns pairs of goals, starting with those that are closest in the list. */
function pairsOf(goals: readonly TemplateGoal[]): readonly (readonly TemplateGoal[])[] {
  const pairs: TemplateGoal[][] = []
  for (let distance = 1; distance < goals.length && pairs.length < MAX_PAIRS; distance++)
    for (const [index, goal] of goals.slice(distance).entries()) pairs.push([goals[index]!, goal])
  return pairs
}

/** These rename or move every object, so they are tried apart from the other values. */
const nameOverridesOf = (root: ValueNode): Overrides =>
  settableDescendants(root)
    .filter((node) => /^(name|fullname|namespace)Override$/.test(keyNameOf(node)) && !isTruthy(node.currentValue))
    .flatMap((node) => overridesToTry(node).slice(0, 1))

/** Returns candidates with another name or namespace, both for the default values and for each of `combinations`. */
function renamingCandidates(
  space: CandidateSpace,
  nameOverrides: Overrides,
  combinations: readonly Overrides[],
): readonly Candidate[] {
  const outermost = nameOverrides.filter(({ path }) => path.length === 1 || path[0] === 'global')
  return [[], ...combinations].flatMap((overrides) => [
    ...outermost.map((nameOverride) => completeCandidate(space, [...overrides, nameOverride])),
    { ...completeCandidate(space, overrides), releaseName: LONG_RELEASE_NAME },
  ])
}

function distinctCandidates(candidates: readonly Candidate[]): readonly Candidate[] {
  const ids = new Map<ValueOverride, number>()
  const overrideNumber = (override: ValueOverride): number => {
    if (!ids.has(override)) ids.set(override, ids.size)
    return ids.get(override)!
  }
  const candidateIdentity = ({ overrides, releaseName = '' }: Candidate) =>
    releaseName + overrides.map(overrideNumber).sort().join()
  const changing = candidates.filter(
    ({ overrides, releaseName, apiVersions }) => overrides.length > 0 || releaseName || apiVersions,
  )
  return [...groupBy(changing, candidateIdentity).values()].map((group) => group[0]!)
}

/** Lists of overrides that each meet one goal, two goals, or the goals of one template. The templates take turns. */
function smallOverrideSets(space: CandidateSpace, nameOverrides: ReadonlySet<ValueOverride>): readonly Overrides[] {
  const overridesFor = (goals: readonly TemplateGoal[]): Overrides => overridesForGoals(space.root, goals)
  const alone = (goal: TemplateGoal): Overrides => overridesFor([goal])
  const singleGoals = oncePerOverride(space.overrideGoals)
  const changesByTemplate = byTemplate(singleGoals.filter((goal) => !fillsEmptyValue(goal)))

  const excluded = singleGoals.filter(({ override }) => space.excludedOverrides.has(override!)).map(alone)
  const singleChanges = interleave(changesByTemplate).map(alone)
  // An override that broke a large combination may work within one template.
  const templateSpace = { ...space, excludedOverrides: nameOverrides }
  const templateCombinations = byTemplate([...space.overrideGoals, ...space.branchGoals]).map((goals) =>
    combineGoals(templateSpace, goals, MAX_COMBINATIONS_PER_GROUP, goals.filter(fillsEmptyValue)),
  )
  const pairs = interleave(changesByTemplate.map(pairsOf)).slice(0, MAX_PAIRS).map(overridesFor)
  const singleFills = singleGoals.filter(fillsEmptyValue).map(alone)
  return [...excluded, ...interleave([singleChanges, interleave(templateCombinations)]), ...pairs, ...singleFills]
}

/**
 * Orders the candidates: large combinations, then renamed releases, random ones, values that the chart may ignore, and
 * single overrides and pairs.
 */
export function candidatesOf(renderer: ChartRenderer, seed: number): Candidates {
  const { uses, branches } = analyzeChart(renderer.chart)
  const root = buildValueTree(renderer.chart, renderer.values, uses)
  const nameOverrides = nameOverridesOf(root)
  const initialSpace: CandidateSpace = {
    ...goalsOf(root, branches),
    root,
    excludedOverrides: new Set(nameOverrides),
    apiVersions: [],
  }
  const combineEnabledFlags = (space: CandidateSpace) =>
    combineGoals(space, space.overrideGoals.filter(enablesBoolean), MAX_FLAG_COMBINATIONS)
  // Trial renders find the overrides to exclude, and the lists of overrides with which a template fails.
  const { space, failingOverrideSets } = runTrialRenders(renderer, initialSpace, (trialSpace) => [
    ...combineEnabledFlags(trialSpace),
    ...combinationsForAllGoals(trialSpace),
  ])
  const random = randomCandidates(space, seed)
  const flagCombinations = combineEnabledFlags(space)
  const combinations = combinationsForAllGoals(space)
  const largeOverrideSets = [
    ...flagCombinations,
    ...failingOverrideSets,
    ...combinations,
    ...combinationsWithExcludedOverrides(space),
  ]
  const smallSets = smallOverrideSets(space, initialSpace.excludedOverrides)
  const systematic = distinctCandidates([
    ...largeOverrideSets.map((overrides) => completeCandidate(space, overrides)),
    ...renamingCandidates(space, nameOverrides, [...flagCombinations.slice(0, 1), ...combinations.slice(0, 1)]),
    // Negative indexes keep these apart from the random candidates that follow the systematic ones.
    ...Array.from({ length: EARLY_RANDOM }, (_, index) => random(-1 - index)),
    ...ignoredValueCandidates(renderer),
    ...smallSets.map((overrides) => completeCandidate(space, overrides)),
  ])
  return { systematic, random }
}
