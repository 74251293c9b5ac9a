/** A lint that compares the imagePullSecrets of the Pods of an application. */

import { allContainers } from '../../../api/pod-template.ts'
import type { Pod, ServiceAccount } from '../../../api/types.generated.ts'
import { type ImageReference, isInvalidReference, parseImage } from '../../../images/registry/image-reference.ts'
import { memoize } from '../../../std/cache.ts'
import { unseen } from '../../findings/doubts.ts'
import { kindAndName } from '../../findings/wording.ts'
import type { IndexedLintInput } from './input/indexed-input.ts'
import type { LintContext, LintResult, Lints } from './input/lint.ts'
import { storedObject } from './input/lint-input.ts'
import { hasBuiltInKind } from './input/subjects.ts'

/** Registries that many owners share, and whose images are mostly public. */
const SHARED_REGISTRY = /(?:^|\.)(?:docker\.io|ghcr\.io|quay\.io|gcr\.io|k8s\.io|ecr\.aws|gitlab\.com|microsoft\.com)$/

const imagesOf = (pod: Pod): readonly ImageReference[] =>
  allContainers(pod)
    .map(({ image = '' }) => parseImage(image))
    .filter(
      (parsed): parsed is ImageReference =>
        !isInvalidReference(parsed) && !parsed.repository.startsWith('docker.io/library/'),
    )

/** What one credential is taken to cover: a registry, or one repository of a shared registry. */
const scopeOf = ({ registry, repository }: ImageReference): string =>
  SHARED_REGISTRY.test(registry) ? repository : registry

/** An operator may add pull secrets to the Pods of its custom resource, and anyone to a ServiceAccount that is not in the input. */
function mayGetPullSecrets(pod: Pod, lintInput: IndexedLintInput): boolean {
  const name = pod.spec.serviceAccountName || 'default'
  const account = storedObject<ServiceAccount>(lintInput.world, 'serviceaccounts', pod.metadata.namespace, name)
  const isKnown = name === 'default' || (account !== undefined && lintInput.isApplied(account))
  return !isKnown || Boolean(account?.imagePullSecrets?.length) || !hasBuiltInKind(lintInput.ownerOf(pod).object)
}

const pullSecretOf = ({ spec }: Pod): string | undefined => spec.imagePullSecrets?.find(({ name }) => name)?.name

/** For each scope, a Pod that needs its pull secret for it, because it has no image from elsewhere. */
const authenticatedPods = memoize(
  ({ appliedObjects }: IndexedLintInput): ReadonlyMap<string, Pod> =>
    new Map(
      appliedObjects.flatMap(({ pod }) => {
        const scopes = new Set(pod && pullSecretOf(pod) ? imagesOf(pod).map(scopeOf) : [])
        return pod && scopes.size === 1 ? [[[...scopes][0]!, pod] as const] : []
      }),
    ),
)

function missingPullSecret(pod: Pod, { lintInput }: LintContext): LintResult {
  if (pullSecretOf(pod) || mayGetPullSecrets(pod, lintInput)) return undefined
  const image = imagesOf(pod).find((one) => authenticatedPods(lintInput).has(scopeOf(one)))
  const other = image && authenticatedPods(lintInput).get(scopeOf(image))
  if (!image || !other) return undefined
  return {
    message: `the Pod has no imagePullSecrets, but ${kindAndName(lintInput.ownerOf(other).object)} pulls from ${scopeOf(image)} with Secret "${pullSecretOf(other)}"`,
    doubt: unseen('the image may be public, or the nodes may have credentials'),
  }
}

export const PULL_SECRETS: Lints = {
  'missing-pull-secret': {
    subject: 'Pod',
    description: 'A Pod lacks the imagePullSecrets that another Pod uses for the same repository or registry.',
    why: 'If the image is private, the kubelet cannot pull it, and the Pod stays in ImagePullBackOff.',
    fix: 'Add the same imagePullSecrets to the Pod or to its ServiceAccount.',
    field: 'spec',
    check: missingPullSecret,
  },
}
