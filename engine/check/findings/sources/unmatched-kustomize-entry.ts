/** The rule `unmatched-kustomize-entry`. */
import type { FindingText, Rule } from '../rule.ts'

export type UnmatchedEntryCause =
  /** `meant` is the name of an image in the resources. */
  | { readonly type: 'image'; readonly name: string; readonly meant: string }
  /** `meant` is the value that the `field` of the target has in the resource that it nearly selects. */
  | { readonly type: 'patch-target'; readonly field: string; readonly value: string; readonly meant: string }

const describeUnmatchedEntry = (cause: UnmatchedEntryCause): FindingText => ({
  message:
    cause.type === 'image'
      ? `images: no container has the image "${cause.name}", so the entry changes nothing`
      : `the target of a patch selects no resource because of its ${cause.field} "${cause.value}", so the patch changes nothing`,
  fix: cause.meant ? `Did you mean "${cause.meant}"?` : 'Remove that field of the target.',
})

export const unmatchedKustomizeEntryRule: Rule<UnmatchedEntryCause> = {
  name: 'unmatched-kustomize-entry',
  severity: 'warning',
  description:
    'In a kustomization, an entry under "images" matches no image, or the target of a patch matches no resource. A similar image or resource exists, so the entry is probably a mistake.',
  why: 'kustomize skips the entry without an error, so the resource is deployed without the new image or the patch.',
  fix: 'Use the name, the kind and the API version that the resource has at this step of the build.',
  describe: describeUnmatchedEntry,
}
