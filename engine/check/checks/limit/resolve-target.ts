/** Finds what `spec.vary` names, and gives the Check, its manifests and its image rules for each value. */

import { allContainers } from '../../../api/pod-template.ts'
import { allPods, type World } from '../../../cluster/world.ts'
import type { ImageRule } from '../../../images/registry/image-settings.ts'
import { closestName } from '../../../std/did-you-mean.ts'
import { invalidCheckRule } from '../../findings/checks/invalid-check.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { Variation } from '../../model/results/limit.ts'
import { MAX_PODS, tooManyPodsFinding } from '../../plain-check/too-many-pods.ts'
import { ruleOfImage } from '../../rules/images/application-containers.ts'
import type { LocateInCheck } from '../file/locate.ts'
import { helmValueTarget } from './helm-value.ts'
import { manifestFieldTarget } from './manifest-field.ts'
import type { CheckSetup, ResolvedTarget, WrittenSetup } from './target.ts'

/** Only the first rule that matches a container applies to it. */
function usesRule(world: World, rules: readonly ImageRule[], match: string): boolean {
  const containers = allPods(world).flatMap(({ spec }) => (spec ? allContainers({ spec }) : []))
  return containers.some(({ name, image = '' }) => ruleOfImage(rules, image, name)?.match === match)
}

/** The value replaces a range of start-up times too. */
function startupTarget(setup: CheckSetup, name: string): ResolvedTarget {
  const { check, environment } = setup
  const rules = [...(check.images ?? []), ...environment.config.images]
  const matching = rules.filter(({ match }) => match === name)
  if (matching.length === 0) {
    const patterns = rules.map(({ match }) => match)
    return { mistake: { type: 'unknown-varied-image', name, suggestion: closestName(name, patterns) } }
  }
  const withStartup = (all: readonly ImageRule[], startup: number): readonly ImageRule[] =>
    all.map((rule) => {
      // Without `minStartup`, the rule has one fixed time and no range.
      const { minStartup: _, ...others } = rule
      return rule.match === name ? { ...others, startup } : rule
    })
  const timed = matching.find(({ startup }) => startup !== undefined)
  const isRange = (timed?.minStartup ?? Infinity) < (timed?.startup ?? 0)
  return {
    written: isRange ? undefined : timed?.startup,
    isReplacedByStep: check.steps.some((step) => 'image' in step && step.image === name && step.startup !== undefined),
    usage: {
      isUsedIn: (world) => usesRule(world, rules, name),
      reasonIfUnused: `no container used the image rule "${name}" during the run. Correct its "match", or move it before the rule that applies instead`,
    },
    at: (value) => ({
      ...setup,
      check: { ...check, images: withStartup(check.images ?? [], value) },
      environment: {
        ...environment,
        config: { ...environment.config, images: withStartup(environment.config.images, value) },
      },
    }),
  }
}

function rateTarget(setup: CheckSetup, name: string): ResolvedTarget {
  const { check } = setup
  const { traffic = [], steps } = check
  const candidates = [...traffic, ...steps.filter((step) => 'traffic' in step)]
  const [named, second] = candidates.filter((candidate) => candidate.name === name)
  if (second) return { mistake: { type: 'ambiguous-varied-rate', name } }
  if (!named) {
    const names = candidates.flatMap((candidate) => candidate.name ?? [])
    return { mistake: { type: 'unknown-varied-rate', name, suggestion: closestName(name, names) } }
  }
  const withRate = <Item extends object>(items: readonly Item[], rate: number): readonly Item[] =>
    items.map((item) => (item === named ? { ...item, rate } : item))
  return {
    written: named.rate,
    isReplacedByStep: steps.some((step) => 'traffic' in step && step.traffic === name),
    at: (value) => ({
      ...setup,
      check: { ...check, traffic: withRate(traffic, value), steps: withRate(steps, value) },
    }),
  }
}

function targetOfSubject(setup: WrittenSetup, variation: Variation): ResolvedTarget {
  const { subject } = variation
  if (subject.type === 'value') return helmValueTarget(setup, variation)
  if (subject.type === 'startup') return startupTarget(setup, subject.name)
  return subject.type === 'rate' ? rateTarget(setup, subject.name) : manifestFieldTarget(setup, subject)
}

export function resolveTarget(setup: WrittenSetup, variation: Variation): ResolvedTarget {
  const target = targetOfSubject(setup, variation)
  if ('mistake' in target) return target
  for (const end of ['to', 'from'] as const) {
    const tooMany = tooManyPodsFinding(target.at(variation[end]).inputs.manifests)
    if (tooMany) return { mistake: { type: 'too-many-varied-pods', end, limit: MAX_PODS } }
  }
  return target
}

/** The error of a Check whose `spec.vary` names something that cannot be varied. */
export function variationErrors(setup: WrittenSetup, locate: LocateInCheck): readonly Finding[] {
  const { vary } = setup.check
  const target = vary && resolveTarget(setup, vary)
  if (!target || !('mistake' in target)) return []
  const { mistake } = target
  const { type } = vary.subject
  const isObjectWrong = type === 'field' && mistake.type !== 'no-integer-field'
  const subjectField = isObjectWrong ? 'object' : type
  const field = ['spec', 'vary', mistake.type === 'too-many-varied-pods' ? mistake.end : subjectField]
  return [createFinding(invalidCheckRule, locate(field), { type: 'invalid-variation', field, mistake })]
}
