/**
 * Finds what keeps Argo CD from syncing objects that the API server would accept. It needs no simulation.
 *
 * Upstream: github.com/argoproj/argo-cd/controller/state.go, gitops-engine/pkg/sync/sync_context.go
 */
import { withAppliedConfiguration } from '../../../kubectl/commands/apply/configuration.ts'
import { byteLength } from '../../../std/byte-length.ts'
import { LIST_GENERATION, memoize } from '../../../std/cache.ts'
import { stringifyJson } from '../../../std/int64.ts'
import { jsonMapAt } from '../../../std/json-value.ts'
import { syncBlockedRule } from '../../findings/gitops/sync-blocked.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { argoWriteType } from '../../model/objects/argocd-apply.ts'
import { kindOf, locationIn, nameOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { writtenMetadata } from '../../model/objects/metadata.ts'
import type { GitOpsObject, RenderedApplication, RenderScope } from '../gitops/tool.ts'
import { isHook } from './annotations.ts'
import { destinationNamespace, isNamespacedKind } from './destination.ts'
import { locatedAt, locatedManifest, textOrEmptyAt } from './field.ts'
import { pendingClaimFindings } from './pending-claims.ts'
import { checkProject } from './project-checks.ts'
import { THIS_REPOSITORY } from './repositories.ts'
import { syncOptionsOf } from './sync-steps.ts'

const MAX_ANNOTATION_BYTES = 256 * 1024

/** Go writes `<` as `\u003c`, and a character of an annotation stands once more by itself, in up to three bytes. */
const MAX_BYTES_PER_CHARACTER = 10

function missingNamespaceFindings(
  scope: RenderScope,
  gitOpsObject: GitOpsObject,
  manifests: readonly Manifest[],
): readonly Finding[] {
  if (destinationNamespace(locatedManifest(gitOpsObject)) !== '') return []
  const [first, ...others] = manifests.filter(
    (manifest) => !writtenMetadata(manifest.object).namespace && !isHook(manifest) && isNamespacedKind(scope, manifest),
  )
  if (!first) return []
  const cause = { type: 'no-namespace', application: titleOf(gitOpsObject), otherObjectCount: others.length } as const
  return [createFinding(syncBlockedRule, locationIn(first, ['metadata']), cause)]
}

/** Both revisions of a change share most of their objects. */
const isTooLargeForClientSideApply = memoize((object: Manifest['object']): boolean => {
  if (stringifyJson(object).length * MAX_BYTES_PER_CHARACTER < MAX_ANNOTATION_BYTES) return false
  const annotations = jsonMapAt(withAppliedConfiguration(object), 'metadata', 'annotations')
  const texts = Object.entries(annotations)
    .flat()
    .filter((text) => typeof text === 'string')
  return byteLength(texts.join('')) > MAX_ANNOTATION_BYTES
}, LIST_GENERATION)

function unappliableFindings(options: readonly string[], manifest: Manifest): readonly Finding[] {
  const type = argoWriteType(options, manifest)
  // A hook has got its name by now, and `Replace=true` creates the object instead of applying it.
  if (type !== 'replace' && nameOf(manifest) === undefined && writtenMetadata(manifest.object).generateName)
    return [
      createFinding(syncBlockedRule, locationIn(manifest, ['metadata', 'generateName']), { type: 'generate-name' }),
    ]
  if (type === 'client-side' && isTooLargeForClientSideApply(manifest.object))
    return [
      createFinding(syncBlockedRule, locationIn(manifest, ['metadata']), { type: 'too-large-for-client-side-apply' }),
    ]
  return []
}

export function checkSync(
  gitOpsObject: GitOpsObject,
  manifests: readonly Manifest[],
  scope: RenderScope,
): Pick<RenderedApplication, 'findings' | 'assumptions'> {
  const spec = locatedAt(locatedManifest(gitOpsObject), 'spec')
  // The chart of an Application that kubefold made up may be installed by Helm, or in any project.
  const isMadeUp = textOrEmptyAt(spec, 'source', 'repoURL') === THIS_REPOSITORY
  if (kindOf(gitOpsObject) !== 'Application' || isMadeUp) return { findings: [], assumptions: [] }
  const options = syncOptionsOf(spec)
  const project = checkProject(scope, gitOpsObject, manifests)
  return {
    findings: [
      ...project.findings,
      ...missingNamespaceFindings(scope, gitOpsObject, manifests),
      ...manifests.flatMap((manifest) => unappliableFindings(options, manifest)),
      ...pendingClaimFindings(scope, manifests),
    ],
    assumptions: project.assumptions,
  }
}
