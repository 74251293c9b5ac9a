/** Lints about image references and pull policies. */
import type { Container } from '../../../api/types.generated.ts'
import { isInvalidReference, parseImage } from '../../../images/registry/image-reference.ts'
import { OFFICIAL_NAMES } from '../../../images/registry/official-names.ts'
import type { LintResult, Lints } from './input/lint.ts'

/** Tools such as Skaffold and kustomize replace a bare name like `frontend` with the image that they built. */
const isReplacedByBuildTool = (image: string): boolean =>
  isInvalidReference(parseImage(image)) || (!/[/:]/.test(image) && !OFFICIAL_NAMES.includes(image))

function mutableTag({ name, image }: Container): LintResult {
  if (!image) return undefined
  // A colon before the last slash belongs to the port of a registry: `registry:5000/web`.
  const isPinned = image.includes('@') || /:(?!latest$)[^/]+$/.test(image)
  if (isPinned || isReplacedByBuildTool(image)) return undefined
  const start = `container "${name}" uses the mutable tag "latest"`
  const end = image.endsWith(':latest') ? ` in image "${image}"` : `, because image "${image}" has no tag`
  return { message: start + end, value: image }
}

export const IMAGES: Lints = {
  'latest-tag': {
    subject: 'Container',
    description: 'A container image has the tag "latest" or no tag.',
    why: 'Pods that start later may run a different version, and a rollback does not restore the old one.',
    fix: 'Pin a version or a digest.',
    field: 'image',
    holdsWithDummyValue: true,
    isAdvice: true,
    check: mutableTag,
  },
  'no-digest': {
    subject: 'Container',
    description: 'A container image is not pinned to a digest.',
    why: 'Anyone who can push to the repository can point a tag at different content.',
    fix: 'Append the digest: image:version@sha256:<digest>.',
    field: 'image',
    isOptional: true,
    check: ({ name, image }) =>
      image && !image.includes('@') && `container "${name}" uses image "${image}" without a digest`,
  },
  'pull-policy-not-always': {
    formerName: 'image-from-node',
    subject: 'Container',
    description: 'A container has an imagePullPolicy other than Always.',
    why: 'The kubelet uses the image that is cached on the node, even if the tag has changed in the registry.',
    fix: 'Set imagePullPolicy: Always.',
    field: 'imagePullPolicy',
    isOptional: true,
    check: ({ name, imagePullPolicy = 'IfNotPresent' }) =>
      imagePullPolicy !== 'Always' && `container "${name}" has imagePullPolicy ${imagePullPolicy}`,
  },
}
