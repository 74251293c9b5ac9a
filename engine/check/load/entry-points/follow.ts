/**
 * Renders what each Flux or Argo CD object of an entry point deploys, then does the same for the Flux and Argo CD objects among the
 * results, until none is left.
 */

import type { Limit } from '../../../std/budget.ts'
import { tooLargeRule } from '../../findings/cluster/too-large.ts'
import { createFinding } from '../../findings/rule.ts'
import { failedLoad } from '../../model/applications/application.ts'
import type { DeferredSource } from '../../model/files/outline.ts'
import { kindOf, nameOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { writtenMetadata } from '../../model/objects/metadata.ts'
import { isApplicationOrSet } from '../argocd/repositories.ts'
import { catchInternalErrors } from '../files/internal-errors.ts'
import {
  type GitOpsObject,
  IN_CLUSTER,
  type RenderedApplication,
  type RenderedGitOpsObject,
  type RenderScope,
} from '../gitops/tool.ts'
import { newGrowingCluster } from './known-objects.ts'
import { type EntryScope, type RenderedObject, renderObject, uncheckedApplication } from './render-object.ts'
import { gitOpsToolOf } from './tools.ts'

export const GITOPS_OBJECTS: Limit = { what: 'Flux and Argo CD objects followed from one entry point', max: 5000 }

function tooManyObjectsResult(gitOpsObject: GitOpsObject): RenderedApplication {
  const cause = { type: 'too-many-deployers', deployer: titleOf(gitOpsObject), limit: GITOPS_OBJECTS } as const
  const finding = createFinding(tooLargeRule, { place: gitOpsObject.place }, cause)
  return uncheckedApplication(gitOpsObject, failedLoad([finding]))
}

/** `in-cluster` means the cluster of the GitOps object, if that is known by another name. */
export const destinationOf = ({ destination }: RenderedApplication, cluster: string | undefined): string | undefined =>
  destination === undefined || destination === IN_CLUSTER ? (cluster ?? destination) : destination

/** Whether objects may be missing, because a part was left out or a problem left nothing. */
const isIncompletelyRendered = ({ manifests, findings }: RenderedApplication): boolean =>
  findings.some(({ gap }) => gap !== undefined || manifests.length === 0)

function withReferenceFindings(
  rendered: RenderedGitOpsObject,
  scope: RenderScope,
  all: readonly RenderedGitOpsObject[],
): RenderedGitOpsObject {
  const [first, ...others] = rendered.applications
  const { gitOpsObject } = rendered
  const { checkReferences } = gitOpsToolOf(gitOpsObject)!
  const { findings } = catchInternalErrors(gitOpsObject.place.file, () =>
    failedLoad(checkReferences?.(gitOpsObject, scope, all) ?? []),
  )
  return first
    ? { ...rendered, applications: [{ ...first, findings: [...first.findings, ...findings] }, ...others] }
    : rendered
}

function withObjectChecks(rendered: RenderedGitOpsObject, scope: RenderScope): RenderedGitOpsObject {
  const { gitOpsObject } = rendered
  const { checkObjects } = gitOpsToolOf(gitOpsObject)!
  if (!checkObjects) return rendered
  const applications = rendered.applications.map((application) => {
    const { findings, assumptions } = catchInternalErrors(gitOpsObject.place.file, () => ({
      manifests: [],
      ...checkObjects(gitOpsObject, application.manifests, scope),
    }))
    return {
      ...application,
      findings: [...application.findings, ...findings],
      assumptions: [...application.assumptions, ...assumptions],
    }
  })
  return { ...rendered, applications }
}

function withOutlineInputs(rendered: RenderedGitOpsObject, scope: RenderScope): RenderedGitOpsObject {
  const { gitOpsObject } = rendered
  // After an error, this symbol differs from the inputs of any other outline, so a full render reports it.
  let outlineInputs: unknown = Symbol('unknown inputs')
  catchInternalErrors(gitOpsObject.place.file, () => {
    outlineInputs = gitOpsToolOf(gitOpsObject)!.outlineInputs(gitOpsObject, scope)
    return failedLoad([])
  })
  return { ...rendered, outlineInputs }
}

/** The GitOps objects that wait to be rendered. Each is queued once for each cluster. */
interface RenderQueue {
  /** The manifests of the entry point itself, as they are written. */
  readonly written: ReadonlySet<Manifest>
  readonly pending: GitOpsObject[]
  readonly clusters: Map<GitOpsObject, string | undefined>
  readonly queuedKeys: Set<string>
  /** The written Applications and ApplicationSets without a namespace, by title, until Argo CD deploys them to one. */
  readonly withoutNamespace: Set<string>
}

function enqueueGitOpsObjects(queue: RenderQueue, manifests: readonly Manifest[], cluster: string | undefined): void {
  const { written, pending, clusters, queuedKeys } = queue
  const clusterKey = cluster === IN_CLUSTER ? '' : (cluster ?? '')
  for (const gitOpsObject of manifests.filter(gitOpsToolOf)) {
    const title = titleOf(gitOpsObject)
    // If a GitOps object of the entry point is also deployed by another one, the deployed version replaces it, because that may be patched.
    const writtenIndex = pending.findIndex((queued) => written.has(queued) && titleOf(queued) === title)
    if (writtenIndex >= 0 && !written.has(gitOpsObject) && cluster === undefined) pending[writtenIndex] = gitOpsObject
    // A GitOps object may deploy itself, as Flux's own Kustomization does.
    const key = `${clusterKey} ${title}`
    // An app of apps that lists itself gives the written objects the namespace of its destination.
    const isWrittenOne =
      cluster === IN_CLUSTER && queue.withoutNamespace.delete(`${kindOf(gitOpsObject)} ${nameOf(gitOpsObject)}`)
    const isQueued = isWrittenOne || queuedKeys.has(key)
    queuedKeys.add(key)
    if (isQueued) continue
    clusters.set(gitOpsObject, cluster)
    pending.push(gitOpsObject)
  }
}

/** Removes and returns the first object that need not wait for another one. If all wait, it is the first. */
function takeNextToRender({ pending }: RenderQueue, scope: RenderScope): GitOpsObject {
  const index = pending.findIndex((queued) => !gitOpsToolOf(queued)!.shouldRenderLater(queued, scope, pending))
  return pending.splice(Math.max(index, 0), 1)[0]!
}

interface FollowedObjects {
  readonly rendered: readonly RenderedGitOpsObject[]
  /** In an outline, the charts and kustomizations that were put off. */
  readonly deferred: readonly DeferredSource[]
}

/** @param manifests Those of the entry point. */
export function renderRecursively(manifests: readonly Manifest[], entryScope: EntryScope): FollowedObjects {
  const { context, root, declared } = entryScope
  const { deployed, add: addDeployed, markIncomplete } = newGrowingCluster()
  const currentScope = (): RenderScope => ({ context, root, declared, deployed, addGuess: () => {} })
  const withoutNamespace = manifests.filter((one) => isApplicationOrSet(one) && !writtenMetadata(one.object).namespace)
  const queue: RenderQueue = {
    written: new Set(manifests),
    pending: [],
    clusters: new Map(),
    queuedKeys: new Set(),
    withoutNamespace: new Set(withoutNamespace.map(titleOf)),
  }
  addDeployed(context.existing)
  addDeployed(manifests)
  enqueueGitOpsObjects(queue, manifests, undefined)

  const inherited = new Map<GitOpsObject, RenderedApplication['doubts']>()
  const deferred: DeferredSource[] = []
  const render = (gitOpsObject: GitOpsObject, cluster: string | undefined): RenderedObject => {
    const result = renderObject(
      { gitOpsObject, cluster, inheritedDoubts: inherited.get(gitOpsObject) },
      entryScope,
      deployed,
    )
    deferred.push(...(result.outline?.deferred ?? []))
    return result
  }
  const rendered: RenderedGitOpsObject[] = []
  while (queue.pending.length > 0) {
    const gitOpsObject = takeNextToRender(queue, currentScope())
    const cluster = queue.clusters.get(gitOpsObject)
    if (rendered.length >= GITOPS_OBJECTS.max) {
      const tooMany = { gitOpsObject, cluster, applications: [tooManyObjectsResult(gitOpsObject)] }
      return { rendered: [...rendered, tooMany], deferred }
    }
    const { applications, outline } = render(gitOpsObject, cluster)
    rendered.push({ gitOpsObject, cluster, applications })
    if (outline || applications.some(isIncompletelyRendered)) markIncomplete(gitOpsObject)
    for (const application of applications) {
      addDeployed(application.manifests)
      for (const child of application.manifests.filter(gitOpsToolOf)) inherited.set(child, application.doubts)
      enqueueGitOpsObjects(queue, application.manifests, destinationOf(application, cluster))
    }
  }

  // A chart that asked for an API before its CRD was deployed is rendered again.
  const finalScope = currentScope()
  const missedAnApi = ({ missedApiVersions = [] }: RenderedApplication): boolean =>
    missedApiVersions.some((api) => deployed.apiVersions().includes(api))
  const withFinalApis = (result: RenderedGitOpsObject): RenderedGitOpsObject =>
    result.applications.some(missedAnApi)
      ? {
          ...result,
          applications: render(result.gitOpsObject, result.cluster).applications,
        }
      : result
  const results = rendered.map(withFinalApis)
  // An outline lacks most of the objects that these checks look for.
  if (deferred.length > 0) return { rendered: results.map((result) => withOutlineInputs(result, finalScope)), deferred }
  const checked = results
    .map((result) => withObjectChecks(result, finalScope))
    .map((result, _index, all) => withReferenceFindings(result, finalScope, all))
  return { rendered: checked, deferred }
}
