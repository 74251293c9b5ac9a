/**
 * Reports the image rules of the Config that match no image of the input. A Config serves every application and Check of a repository, and
 * an application that is deployed from elsewhere may need the rule, so the finding is only a note.
 *
 * If only a part of the repository is checked, the rule may be for another part. It is then reported only if an image has the same name
 * under another registry or path, as `registry.example/shop/web` has for the rule `shop/web`.
 */
import { withoutTagAndDigest } from '../../../images/registry/image-reference.ts'
import { memoize } from '../../../std/cache.ts'
import { unique } from '../../../std/lists.ts'
import { unusedIgnoreRule } from '../../findings/config/unused-ignore.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Sources } from '../../load/discovery/discover.ts'
import { startOf } from '../../load/files/positions.ts'
import { readManifests } from '../../load/files/read-manifests.ts'
import { fileText } from '../../load/files/text.ts'
import type { Application } from '../../model/applications/application.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { isCheck } from '../../model/objects/kinds.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { ruleOfImage } from '../../rules/images/application-containers.ts'
import { namesakeOf, suggestedMatch, taggedImagesIn } from '../../rules/images/unused-rules.ts'
import type { AcceptOptions } from './accept-options.ts'

interface CheckedInput {
  readonly files: FileTree
  readonly options: AcceptOptions
  readonly applications: readonly Application[]
  readonly checkFiles: Sources['checkFiles']
}

/** The value of every field named `image`, at any depth. It looks beyond containers, because a custom resource may name an image too. */
const imagesIn = memoize(({ object }: Manifest): readonly string[] => {
  const images: string[] = []
  const pending: unknown[] = [object]
  for (const value of pending)
    for (const [key, child] of Object.entries(value as object)) {
      if (key === 'image' && typeof child === 'string') images.push(child)
      else if (typeof child === 'object' && child !== null) pending.push(child)
    }
  return images
})

export function unusedImageRules(
  { files, applications, checkFiles, options }: CheckedInput,
  isWholeInput: boolean,
): readonly Finding[] {
  const { images: rules, file } = options.config
  if (rules.length === 0 || file === undefined || options.hasBase) return []
  const ofChecks = checkFiles.flatMap(({ path, text }) => readManifests(text, path).manifests)
  const manifests = [
    ...applications.flatMap((application) => application.manifests),
    ...ofChecks.filter(({ object }) => !isCheck(object)),
  ]
  const images = unique(manifests.flatMap(imagesIn))
  // The steps of a Check may deploy further images, so a word of its file that looks like an image counts as used.
  const mentioned = checkFiles.flatMap(({ text }) => taggedImagesIn(text)).map(({ image = '' }) => image)
  return rules.flatMap(({ match }, index) => {
    // Those steps may also deploy any other tag of an image, so with Checks, the tag of a rule is ignored.
    const pattern = checkFiles.length > 0 ? withoutTagAndDigest(match) : match
    if ([...images, ...mentioned].some((image) => ruleOfImage([{ match: pattern }], image))) return []
    const namesake = namesakeOf(match, images)
    // A rule that differs only in its tag may be for an overlay that was not checked.
    const hasOtherPath = namesake !== undefined && withoutTagAndDigest(namesake) !== withoutTagAndDigest(match)
    if (!isWholeInput && !hasOtherPath) return []
    const [config] = readManifests(fileText(files.outsideShardInputs ?? files, file, 'scan'), file).manifests
    const place = config?.placeOf(['images', String(index), 'match']) ?? startOf(file)
    const cause = { type: 'unmatched-image-rule', match, suggestion: suggestedMatch(match, images) } as const
    return createFinding(unusedIgnoreRule, { place }, cause)
  })
}
