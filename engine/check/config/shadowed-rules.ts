/** Finds the image rules of a Config whose settings an earlier rule keeps from applying. */

import { type ImageReference, isInvalidReference, parseImage } from '../../images/registry/image-reference.ts'
import { ruleFor } from '../../images/registry/image-rules.ts'
import type { ImageRule } from '../../images/registry/image-settings.ts'

/** Made-up images that stand for all those of a pattern. They differ in the registry and the tag, if the pattern leaves those open. */
const examplesOf = (pattern: string): readonly ImageReference[] =>
  ['other', 'other.example/other']
    .map((text) => pattern.replaceAll('*', text))
    .flatMap((name) => [parseImage(name), parseImage(`${name}:other`)])
    .flatMap((reference) => (isInvalidReference(reference) ? [] : [reference]))

/** Whether `rule` applies to all the containers of `other`. */
function covers(rule: ImageRule, other: ImageRule, container = other.container): boolean {
  const examples = examplesOf(other.match)
  return examples.length > 0 && examples.every((one) => ruleFor({ rules: [rule] }, one, container) !== undefined)
}

/** A rule that only states traits applies beside the others. */
const saysHowToRun = (rule: ImageRule): boolean => covers(rule, rule)

const statesOnlyPorts = ({ match: _match, container: _container, ...settings }: ImageRule): boolean =>
  Object.keys(settings).join() === 'listens'

/** A specific rule above a general one is a deliberate exception, unless it only states ports, as those of `kubefold init` do. */
const shadows = (earlier: ImageRule, later: ImageRule): boolean =>
  (saysHowToRun(later) && covers(earlier, later)) ||
  (statesOnlyPorts(earlier) && !statesOnlyPorts(later) && covers(later, earlier, earlier.container ?? later.container))

/** The `match` of each rule that shadows the one at this index. */
export const matchesThatShadow = (rules: readonly ImageRule[], index: number): readonly string[] =>
  rules
    .slice(0, index)
    .filter((earlier) => shadows(earlier, rules[index]!))
    .map(({ match }) => match)
