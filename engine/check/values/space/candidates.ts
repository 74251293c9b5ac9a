/**
 * Lists the candidates that `kubefold check --search-values` renders to find bugs in a chart; a candidate is a set of settings (changed
 * Helm values), like a few `--set` flags. A goal is a template branch to reach or a value to try, its guards are the `if` conditions around
 * it, and a pack is a list of settings that meets many goals at once. A masking setting would hide the effect of the others, because it
 * stops the chart from rendering or renames every object, so packs leave it out.
 */

import { groupBy } from '../../../std/group-by.ts'
import { interleave } from '../../../std/lists.ts'
import type { Candidate, Setting } from '../candidate.ts'
import { suspectCandidates } from '../evaluate/ignored-values.ts'
import type { ChartRenderer } from '../renderer.ts'
import { analyzeChart } from '../uses/uses.ts'
import { choicesOf } from './choices.ts'
import { goalsOf, type TemplateGoal } from './goals.ts'
import { candidateOf, pack, type SearchSpace, settingsForGoals } from './packing.ts'
import { probe } from './probing.ts'
import { randomCandidates } from './random.ts'
import { isSet, nameOf, settableBelow, treeOf, type ValueNode } from './tree.ts'

export interface Candidates {
  /** The most promising come first. */
  readonly systematic: readonly Candidate[]
  readonly random: (index: number) => Candidate
}

type Settings = readonly Setting[]

/** Helm allows 53 characters. */
const LONG_RELEASE_NAME = 'a-release-with-the-longest-name-that-helm-will-accept'
const MAX_CHART_PACKS = 24
/**
 * The number of random candidates that are tried early, because they cover most pairs of values long before the list of
 * pairs is reached.
 */
const EARLY_RANDOM = 40
const MIN_MASKED_GOALS = 10
const MAX_PAIRS = 1000

/** Whether the goal fills in a value that is empty by default, and is not a boolean flag (origin `switch`). */
const fillsEmptyValue = ({ setting, node }: TemplateGoal): boolean =>
  setting?.origin !== 'switch' && !isSet(node?.current)
const enablesBoolean = ({ setting }: TemplateGoal): boolean => setting?.value === true

/**
 * Packs the most deeply nested goals first, so that a goal which disables a component does not exclude all goals inside
 * it.
 */
function chartPacks(space: SearchSpace): readonly Settings[] {
  const goals = [...space.settings, ...space.branches].sort((a, b) => b.guards.length - a.guards.length)
  return pack(space, goals, MAX_CHART_PACKS, space.settings.filter(fillsEmptyValue))
}

/**
 * Builds separate packs for the goals that need a masking setting. Such a setting may have stopped the chart from
 * rendering only because it conflicted with another one.
 */
function maskedPacks(space: SearchSpace): readonly Settings[] {
  const { root, masking } = space
  const needed = (goal: TemplateGoal) => settingsForGoals(root, [goal]).filter((one) => masking.has(one))
  const groups = groupBy([...space.settings, ...space.branches], (goal) =>
    needed(goal)
      .map(({ path }) => path.join('.'))
      .join(),
  )
  return [...groups]
    .filter(([key, goals]) => key !== '' && goals.length >= MIN_MASKED_GOALS)
    .flatMap(([, goals]) => {
      const allowed = needed(goals[0]!)
      return pack({ ...space, masking: new Set([...masking].filter((one) => !allowed.includes(one))) }, goals, 3)
    })
}

const byTemplate = (goals: readonly TemplateGoal[]): readonly (readonly TemplateGoal[])[] => [
  ...groupBy(goals, ({ template }) => template).values(),
]

/** Keeps one goal for each setting: that of the first place where a template uses it. */
const oncePerSetting = (goals: readonly TemplateGoal[]): readonly TemplateGoal[] =>
  goals.filter(({ setting }, index) => setting !== goals[index - 1]?.setting)

/** Returns pairs of goals, starting with those that are closest in the list. */
function pairsOf(goals: readonly TemplateGoal[]): readonly (readonly TemplateGoal[])[] {
  const pairs: TemplateGoal[][] = []
  for (let distance = 1; distance < goals.length && pairs.length < MAX_PAIRS; distance++)
    for (const [index, goal] of goals.slice(distance).entries()) pairs.push([goals[index]!, goal])
  return pairs
}

/** These rename or move every object, so they are tried apart from the other values. */
const overridesOf = (root: ValueNode): Settings =>
  settableBelow(root)
    .filter((node) => /^(name|fullname|namespace)Override$/.test(nameOf(node)) && !isSet(node.current))
    .flatMap((node) => choicesOf(node).slice(0, 1))

/** Returns candidates with another name or namespace, both for the default values and for each of `packs`. */
function renamingCandidates(space: SearchSpace, overrides: Settings, packs: readonly Settings[]): readonly Candidate[] {
  const outermost = overrides.filter(({ path }) => path.length === 1 || path[0] === 'global')
  return [[], ...packs].flatMap((settings) => [
    ...outermost.map((override) => candidateOf(space, [...settings, override])),
    { ...candidateOf(space, settings), releaseName: LONG_RELEASE_NAME },
  ])
}

function withoutRepeats(candidates: readonly Candidate[]): readonly Candidate[] {
  const ids = new Map<Setting, number>()
  const idOf = (setting: Setting) => ids.get(setting) ?? ids.set(setting, ids.size).size - 1
  const keyOf = ({ settings, releaseName = '' }: Candidate) => releaseName + settings.map(idOf).sort().join()
  const changing = candidates.filter(
    ({ settings, releaseName, apiVersions }) => settings.length > 0 || releaseName || apiVersions,
  )
  return [...groupBy(changing, keyOf).values()].map((group) => group[0]!)
}

/** Orders the candidates: packs, then renamed releases, random ones, values that the chart may ignore, and single settings and pairs. */
export function candidatesOf(renderer: ChartRenderer, seed: number): Candidates {
  const { uses, branches } = analyzeChart(renderer.chart)
  const root = treeOf(renderer.chart, renderer.values, uses)
  const overrides = overridesOf(root)
  const initialSpace: SearchSpace = { ...goalsOf(root, branches), root, masking: new Set(overrides), apiVersions: [] }
  const packEnabledBooleans = (space: SearchSpace) => pack(space, space.settings.filter(enablesBoolean), 2)
  // Trial renders find the masking settings, and the lists of settings with which a template fails.
  const { space, failing } = probe(renderer, initialSpace, (one) => [...packEnabledBooleans(one), ...chartPacks(one)])
  const settingsFor = (goals: readonly TemplateGoal[]) => settingsForGoals(root, goals)
  const settingGoals = oncePerSetting(space.settings)
  const changeGoals = settingGoals.filter((goal) => !fillsEmptyValue(goal))
  const random = randomCandidates(space, seed)
  const goalsByTemplate = byTemplate([...space.settings, ...space.branches])
  const [booleanPacks, packs] = [packEnabledBooleans(space), chartPacks(space)]
  const combinedSettings = [...booleanPacks, ...failing, ...packs, ...maskedPacks(space)]
  const focusedSettings = [
    ...settingGoals.filter(({ setting }) => space.masking.has(setting!)).map((goal) => settingsFor([goal])),
    ...interleave([
      interleave(byTemplate(changeGoals)).map((goal) => settingsFor([goal])),
      interleave(
        goalsByTemplate.map((goals) =>
          pack({ ...space, masking: initialSpace.masking }, goals, 3, goals.filter(fillsEmptyValue)),
        ),
      ),
    ]),
    ...interleave(byTemplate(changeGoals).map(pairsOf)).slice(0, MAX_PAIRS).map(settingsFor),
    ...settingGoals.filter(fillsEmptyValue).map((goal) => settingsFor([goal])),
  ]
  const systematic = withoutRepeats([
    ...combinedSettings.map((settings) => candidateOf(space, settings)),
    ...renamingCandidates(space, overrides, [...booleanPacks.slice(0, 1), ...packs.slice(0, 1)]),
    ...Array.from({ length: EARLY_RANDOM }, (_, index) => random(-1 - index)),
    ...suspectCandidates(renderer),
    ...focusedSettings.map((settings) => candidateOf(space, settings)),
  ])
  return { systematic, random }
}
