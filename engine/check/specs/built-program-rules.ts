/**
 * Adds what the repository's Dockerfiles state to the image rules of a Check. If the shell of `CMD ./migrate && ./server` stays PID 1, for
 * example, the server ignores SIGTERM in every run, as if the user had written that. What the user's own rule states still wins.
 */
import { isInvalidReference, parseImage, withoutTagAndDigest } from '../../images/registry/image-reference.ts'
import { ruleFor } from '../../images/registry/image-rules.ts'
import type { ImageRule } from '../../images/registry/image-settings.ts'
import { classifyImage } from '../load/prepare/image-class.ts'
import type { BuiltProgram } from '../model/built-program.ts'
import type { CheckFile } from './file/check-file.ts'

function withBuiltProgram(
  rules: readonly ImageRule[],
  { image, onSigterm }: BuiltProgram,
  check: CheckFile,
): readonly ImageRule[] {
  const reference = parseImage(image)
  // A rule would replace the model of a public image with a stand-in.
  const isModelled = classifyImage(image, { unknownImages: 'stand-in', rules: [] }).type === 'modelled'
  if (!onSigterm || isModelled || isInvalidReference(reference)) return rules
  const completed = rules.flatMap((rule): ImageRule | readonly ImageRule[] => {
    const isOwn = withoutTagAndDigest(rule.match) === image
    // It applies to the image and says how the container runs, so it would hide the rule that is added below.
    const hidesLaterRules = ruleFor({ rules: [{ ...rule, ...(isOwn && { match: image }) }] }, reference, rule.container)
    if (!hidesLaterRules || rule.onSigterm) return rule
    if (isOwn) return { ...rule, onSigterm }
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
