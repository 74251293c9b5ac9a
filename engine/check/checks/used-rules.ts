/**
 * Makes sure that each image rule of a Check, and each rule that one of its steps changes, applies to a container. If
 * `{match: shop/web, startup: 30s}` matches no image, no slow start is simulated, and the Check has not tested what it
 * says.
 *
 * The other rules of the Config need not apply, because they may be meant for other Checks.
 */
import { allContainers } from '../../api/pod-template.ts'
import { allPods, storeOf, type World } from '../../cluster/world.ts'
import { collectionOf } from '../../etcd/store.ts'
import { onlyStatesTraits } from '../../images/registry/image-rules.ts'
import type { ImageRule } from '../../images/registry/image-settings.ts'
import { distinctBy } from '../../std/lists.ts'
import type { DeployedCluster } from '../deploy/cluster/deploy.ts'
import { checkInconclusiveRule, inconclusiveReason } from '../findings/checks/check-inconclusive.ts'
import type { UnusedRule } from '../findings/config/invalid-traffic.ts'
import { createFinding } from '../findings/rule.ts'
import type { Manifest } from '../model/objects/manifest.ts'
import type { CheckOutcome, ExpectationResult } from '../model/results/check-result.ts'
import { applicationContainers } from '../rules/images/application-containers.ts'
import {
  type ImageUse,
  isSpareDefault,
  mayAssembleImages,
  taggedImagesIn,
  whyUnused,
} from '../rules/images/unused-rules.ts'
import type { CheckOptions } from './check-options.ts'
import type { CheckFile } from './file/check-file.ts'
import type { LocateInCheck } from './file/locate.ts'
import { scriptOf } from './inputs/step-paths.ts'

/** A field of the Check that needs one of these rules to apply. */
interface RuleUse {
  readonly field: readonly string[]
  readonly rules: readonly ImageRule[]
  readonly isStep: boolean
}

/** Lists the entries of the Check's `images`, and its steps with `image`. `rules` are those that such a step may change. */
function ruleUsesOf({ images = [], steps }: CheckFile, rules: readonly ImageRule[]): readonly RuleUse[] {
  const own = images.flatMap((rule, index) =>
    // `failing-rules.ts` asks more of a rule with an exit code.
    rule.exitCode ? [] : { field: ['spec', 'images', String(index), 'match'], rules: [rule], isStep: false },
  )
  const ofSteps = steps.flatMap((step) => {
    if (!('image' in step) || !step.path) return []
    return { field: [...step.path, 'image'], rules: rules.filter(({ match }) => match === step.image), isStep: true }
  })
  return [...own, ...ofSteps]
}

interface RuleContext {
  readonly deployed: DeployedCluster
  /** Those of the Check, and those that its steps apply. */
  readonly manifests: readonly Manifest[]
  readonly options: CheckOptions
  readonly locate: LocateInCheck
}

/**
 * Says why no rule of this use applies to any of the containers. Undefined if one does, or if that does not matter.
 * @param mentioned The images that the scripts of the steps name.
 */
function problemOfUse(
  { rules: needed, isStep }: RuleUse,
  rules: readonly ImageRule[],
  containers: readonly ImageUse[],
  mentioned: ReturnType<typeof taggedImagesIn>,
): UnusedRule | undefined {
  const problems = needed.map((rule) => {
    const problem = whyUnused(rule, rules, containers, mentioned)
    // Usually, a rule is unused if an earlier one matches the same containers. That is no problem for a rule that only
    // states traits, such as `keepsData`, or for a `*` rule that is a default after more specific ones.
    const mayBeShadowed = !isStep && (onlyStatesTraits(rule) || isSpareDefault(rule, rules))
    return problem?.type === 'shadowed-rule' && mayBeShadowed ? undefined : problem
  })
  return problems.includes(undefined) ? undefined : problems[0]
}

/** Calls `search`, and collects the containers of all Pods that exist at some time in its first run. */
function searchAndCollectContainers(
  options: CheckOptions,
  search: (options: CheckOptions) => CheckOutcome,
): { readonly outcome: CheckOutcome; readonly started: readonly ImageUse[] } {
  const started = new Map<string, ImageUse>()
  let observedPods: unknown
  const observe = (world: World): void => {
    const pods = collectionOf(storeOf(world), 'pods')
    if (pods === observedPods) return
    observedPods = pods
    for (const { image, name } of allPods(world).flatMap(allContainers))
      started.set(`${image} ${name}`, { image, name })
  }
  const outcome = search({
    ...options,
    onFirstRunState(world) {
      observe(world)
      options.onFirstRunState?.(world)
    },
  })
  return { outcome, started: [...started.values()] }
}

interface UnusedRuleUse {
  readonly use: RuleUse
  readonly problem: UnusedRule
}

/** Adds a finding for each unused rule, and turns every `held` into `undecided`. */
function withUnusedRules(outcome: CheckOutcome, unused: readonly UnusedRuleUse[], locate: LocateInCheck): CheckOutcome {
  if (!unused[0]) return outcome
  const causeOf = ({ use, problem }: UnusedRuleUse) =>
    ({ type: 'unused-image-rule', match: use.rules[0]!.match, unused: problem }) as const
  const { message: reason } = inconclusiveReason(causeOf(unused[0]))
  const findings = distinctBy(unused, ({ use }) => use.rules[0]).map((one) =>
    createFinding(checkInconclusiveRule, locate(one.use.field), causeOf(one)),
  )
  const expectations = outcome.expectations.map(
    (one): ExpectationResult => (one.verdict === 'held' ? { ...one, verdict: 'undecided', reason } : one),
  )
  return { ...outcome, expectations, findings: [...findings, ...outcome.findings] }
}

/**
 * Calls `search`, and makes its outcome inconclusive if a rule has applied to no container. If the manifests do not use
 * every rule, it watches the first run, in which a step or a controller may start further images.
 */
export function requireUsedRules(
  check: CheckFile,
  { deployed, manifests, options, locate }: RuleContext,
  search: (options: CheckOptions) => CheckOutcome,
): CheckOutcome {
  const rules = options.environment?.config.images ?? []
  const uses = ruleUsesOf(check, rules)
  if (uses.length === 0) return search(options)
  const script = scriptOf(check)
  const mentioned = taggedImagesIn(script)
  const unusedWith = (containers: readonly ImageUse[]): readonly UnusedRuleUse[] =>
    uses.flatMap((use) => {
      const problem = problemOfUse(use, rules, containers, mentioned)
      return problem ? { use, problem } : []
    })
  const inManifests = applicationContainers(deployed.world, manifests, rules).map(({ spec }) => spec)
  if (unusedWith(inManifests).length === 0) return search(options)

  const { outcome, started } = searchAndCollectContainers(options, search)
  // A violation may end the run before the container starts. If a script or a controller could have started an image
  // that the Check does not spell out, the rule is therefore not reported.
  const isBroken = outcome.expectations.some(({ verdict }) => verdict === 'broken')
  const mayStartLater = isBroken && (mayAssembleImages(script) || check.controllers)
  if (outcome.runs === 0 || mayStartLater) return outcome
  return withUnusedRules(outcome, unusedWith([...inManifests, ...started]), locate)
}
