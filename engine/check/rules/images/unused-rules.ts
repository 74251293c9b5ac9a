/**
 * Finds the image rules that apply to no container, and the image that was probably meant. For example, the rule `shop/web` does not match
 * `registry.example/shop/web:1.5`, because it lacks the registry.
 */
import { withoutTagAndDigest } from '../../../images/registry/image-reference.ts'
import { matchesGlob } from '../../../images/registry/image-rules.ts'
import type { ImageRule } from '../../../images/registry/image-settings.ts'
import { closestName } from '../../../std/did-you-mean.ts'
import { unique } from '../../../std/lists.ts'
import type { UnusedRule } from '../../findings/config/invalid-traffic.ts'
import { baseName } from '../../model/files/paths.ts'
import { ruleOfImage } from './application-containers.ts'

/** An image, and the container that runs it. Without a name, that may be any container. */
export interface ImageUse {
  readonly image?: string | undefined
  readonly name?: string | undefined
}

/** Any word of a command may be an image, as in `kubectl set image deploy/web web=acme/web:2`. */
export const possibleImagesIn = (script: string): readonly ImageUse[] =>
  unique(script.split(/[\s='",;{}[\]\\]+/)).map((image) => ({ image }))

/**
 * The words that have a tag, as in `web:2`, or a registry, as in `ghcr.io/web`, and so are probably images. `deployment/web` has neither.
 */
export const taggedImagesIn = (script: string): readonly ImageUse[] =>
  possibleImagesIn(script).filter(({ image = '' }) => /:\w|\.\w+\/./.test(image))

/** Whether a script may put an image together from parts, with a shell variable or a tool, as `helm upgrade --set tag=2` does. */
export const mayAssembleImages = (script: string): boolean => /\$|\b(helm|kustomize|sed|yq)\b| -k /.test(script)

/**
 * Finds an image with the same last name as the pattern `match`, and returns the pattern that would match it. If only the tag differs, that
 * is the image itself. Otherwise it is the repository of the image with the tag of `match`.
 */
export function namesakeOf(match: string, images: readonly string[]): string | undefined {
  const repository = withoutTagAndDigest(match)
  const tag = match.slice(repository.length)
  const found = images.find((image) => matchesGlob(baseName(repository), baseName(withoutTagAndDigest(image))))
  if (found === undefined || baseName(repository) === '*') return undefined
  return withoutTagAndDigest(found) === repository ? found : withoutTagAndDigest(found) + tag
}

/** The `match` that was probably meant. */
export function suggestedMatch(match: string, images: readonly string[]): string | undefined {
  const tag = match.slice(withoutTagAndDigest(match).length)
  const spelled = images.map((image) => (tag === '' || tag === ':*' ? withoutTagAndDigest(image) + tag : image))
  const suggestion = namesakeOf(match, images) ?? closestName(match, spelled)
  return suggestion === match ? undefined : suggestion
}

/**
 * Why one of `rules` applies to none of these containers. Undefined if it does apply.
 * @param mentioned Images that may be used too, but are never suggested.
 */
export function whyUnused(
  rule: ImageRule,
  rules: readonly ImageRule[],
  containers: readonly ImageUse[],
  mentioned: readonly ImageUse[],
): UnusedRule | undefined {
  const applied = [...containers, ...mentioned]
    .filter(({ image = '', name = rule.container }) => ruleOfImage([rule], image, name))
    .map(({ image = '', name = rule.container }) => ruleOfImage(rules, image, name)!)
  if (applied.includes(rule)) return undefined
  if (applied[0]) return { type: 'shadowed-rule', earlierMatch: applied[0].match }
  const images = containers.map(({ image = '' }) => image)
  const isImageFound = images.some((image) => ruleOfImage([rule], image, rule.container))
  const suggestion = isImageFound ? undefined : suggestedMatch(rule.match, images)
  return { type: 'unmatched-rule', match: rule.match, container: rule.container, suggestion }
}

/**
 * Whether a rule with `*` is a default that is merely not needed today, because the rules before it happen to cover every container. To
 * tell, this makes up an image by putting `other` in place of each `*`. If an earlier rule matches even that, the rule is no such default.
 */
export const isSpareDefault = (rule: ImageRule, rules: readonly ImageRule[]): boolean =>
  rule.match.includes('*') &&
  !ruleOfImage(rules.slice(0, rules.indexOf(rule)), rule.match.replaceAll('*', 'other'), rule.container)
