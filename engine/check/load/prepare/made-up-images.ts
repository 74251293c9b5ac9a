/**
 * Recognises the images that have a dummy value as a part, such as `web-tag` for `tag: ${WEB_TAG}` in the values of a HelmRelease.
 *
 * A dummy value is a value that kubefold makes up for a placeholder whose real value is unknown. An image with one does not exist in any
 * registry.
 */
import type { Application } from '../../model/applications/application.ts'
import { DECRYPTED_DUMMY_VALUE } from '../files/sops.ts'
import { dnsLabel, literalAt } from './dummy-values.ts'

type ImageTest = (image: string) => boolean

/** The keys from which charts and kustomizations compose an image: `image.tag`, `global.imageRegistry`, `newTag`. */
const IMAGE_PART = /image|tag$|registry|repository|version$/i

const isImagePart = (path: readonly string[]): boolean =>
  path.at(-1) !== 'image' && path.some((key) => IMAGE_PART.test(key))

/** The dummy value `registry` is in `registry/web:1`, but not in `registry.k8s.io/pause` or `registry:2`. */
function partTestFor(key: string, value: string): ImageTest {
  const isFollowedBy = (text: string, part: string, next: RegExp): boolean =>
    text
      .split(part)
      .slice(1)
      .some((rest) => next.test(rest))
  if (/registry$/i.test(key)) return (image) => isFollowedBy(`/${image}`, `/${value}`, /^(:\d+)?\//)
  if (/repository$/i.test(key)) return (image) => isFollowedBy(`/${image}`, `/${value}`, /^($|[/:@_-])/)
  // A chart may add to a tag on both sides, as in `v{{ .Values.tag }}-alpine`.
  return (image) => isFollowedBy(image, value, /^(?![a-z])/)
}

/** The whole value of the field, such as `registry/web` for `${REGISTRY}/web`, matches fewer images than the dummy value alone. */
function testsForField({ manifests }: Application, path: readonly string[], dummyValue: string): readonly ImageTest[] {
  const values = manifests
    .map(({ object }) => String(literalAt(object, path)))
    .filter((text) => text.includes(dummyValue))
  // A chart may take apart a value such as `https://registry/` or `web:tag`.
  const areUsedWhole = values.length > 0 && values.every((text) => /^[\w./-]*\w$/.test(text))
  return areUsedWhole ? values.map((value) => partTestFor(path.at(-1)!, value)) : [partTestFor('', dummyValue)]
}

/** Returns a test for an image as a container names it. */
export function madeUpImageTest(applications: readonly Application[]): ImageTest {
  const tests: ImageTest[] = [(image) => image.includes(':placeholder') || image.includes(`:${DECRYPTED_DUMMY_VALUE}`)]
  for (const application of applications)
    for (const { subject, standInFields = [] } of application.assumptions) {
      const paths = new Map(standInFields.map(({ path }) => [path.join('.'), path]))
      for (const path of paths.values())
        if (isImagePart(path)) tests.push(...testsForField(application, path, dnsLabel(subject)))
    }
  return (image) => tests.some((test) => test(image))
}
