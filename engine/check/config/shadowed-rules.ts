/** Finds the image rules of a Config whose settings an earlier rule keeps from applying. */

import { isInvalidReference, parseImage } from '../../images/registry/image-reference.ts'
import { ruleFor } from '../../images/registry/image-rules.ts'
import type { ImageRule } from '../../images/registry/image-settings.ts'

/** Whether `rule` applies to a made-up container that stands for all those of `other`. */
function covers(rule: ImageRule, other: ImageRule, container = other.container): boolean {
  const reference = parseImage(other.match.replaceAll('*', 'other'))
  return !isInvalidReference(reference) && ruleFor({ rules: [rule] }, reference, container) !== undefined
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
