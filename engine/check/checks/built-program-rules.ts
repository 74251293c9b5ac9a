/**
 * Adds what the repository's Dockerfiles state to the image rules of a Check. With `FROM debian` and `CMD ./migrate && ./server`, for
 * example, the shell stays PID 1, so the server ignores SIGTERM in every run, as if the user had written that. What the user's own rule states still wins.
 */

import { isInvalidReference, parseImage, withoutTagAndDigest } from '../../images/registry/image-reference.ts'
import { ruleFor } from '../../images/registry/image-rules.ts'
import type { ImageRule } from '../../images/registry/image-settings.ts'
import { classifyImage } from '../load/prepare/image-class.ts'
import type { BuiltProgram } from '../model/applications/built-program.ts'
import type { CheckOutcome } from '../model/results/check-result.ts'
import type { CheckFile } from './file/check-file.ts'

const isRuleOf = (image: string, rule: ImageRule): boolean => withoutTagAndDigest(rule.match) === image

/**
 * Whether the rule applies to some tag of the image, and says how the container runs. Only the first such rule is used, so it hides those
 * after it.
 */
function hidesLaterRules(rule: ImageRule, image: string): boolean {
  const reference = parseImage(image)
  const rules = [isRuleOf(image, rule) ? { ...rule, match: image } : rule]
  return !isInvalidReference(reference) && ruleFor({ rules }, reference, rule.container) !== undefined
}

/**
 * Gives one image the `onSigterm` of its Dockerfile. Only the first matching rule applies to a container, so a new rule
 * at the end is not enough. Each earlier rule for the image gets the field too, unless it states its own.
 */
function withBuiltProgram(
  rules: readonly ImageRule[],
  { image, onSigterm }: BuiltProgram,
  check: CheckFile,
): readonly ImageRule[] {
  // A rule would replace the model of a public image with a stand-in.
  const isModelled = classifyImage(image, { unknownImages: 'stand-in', rules: [] }).type === 'modelled'
  if (!onSigterm || isModelled || isInvalidReference(parseImage(image))) return rules
  const completed = rules.flatMap((rule): ImageRule | readonly ImageRule[] => {
    if (!hidesLaterRules(rule, image) || rule.onSigterm) return rule
    if (isRuleOf(image, rule)) return { ...rule, onSigterm }
    // A pattern also matches other images, so this one gets a copy. A step that changes the rule would miss that copy.
    const isChanged = check.steps.some((step) => 'image' in step && step.image === rule.match)
    return isChanged ? rule : [{ ...rule, match: image, onSigterm }, rule]
  })
  return [...completed, { match: image, onSigterm }]
}

export function rulesWithBuiltPrograms(
  rules: readonly ImageRule[],
  builtPrograms: readonly BuiltProgram[],
  check: CheckFile,
): readonly ImageRule[] {
  return builtPrograms.reduce((completed, program) => withBuiltProgram(completed, program, check), rules)
}

/** The programs for which a Dockerfile decides something that the user's rules leave open. */
export function programsStatedByDockerfiles(
  rules: readonly ImageRule[],
  builtPrograms: readonly BuiltProgram[],
  check: CheckFile,
): readonly BuiltProgram[] {
  return builtPrograms.filter((program) => {
    const deciding = withBuiltProgram(rules, program, check).find(
      (rule) => rule.container === undefined && hidesLaterRules(rule, program.image),
    )
    return deciding !== undefined && !rules.includes(deciding)
  })
}

const dockerfileFactLine = ({ image, file }: BuiltProgram): string =>
  `Taken from ${file}: ${image} never gets SIGTERM, because a shell stays PID 1. If that file does not build the image, state onSigterm in a rule under images.`

/**
 * Adds a sentence to the report for each fact that was taken from a Dockerfile. The user should be able to check it, because the file may
 * have been matched to the image only by the name of its folder.
 */
export function withDockerfileFacts(outcome: CheckOutcome, stated: readonly BuiltProgram[]): CheckOutcome {
  if (stated.length === 0 || outcome.runs === 0) return outcome
  const sentences = [outcome.triedPrograms ?? [], stated.map(dockerfileFactLine)].flat()
  return { ...outcome, triedPrograms: sentences.join(' ') }
}
