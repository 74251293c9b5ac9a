/**
 * Renders what each Flux or Argo CD object of an entry point deploys, then does the same for the Flux and Argo CD objects among the
 * results, until none is left.
 */

import { isLimitError, type Limit } from '../../../std/budget.ts'
import { groupBy } from '../../../std/group-by.ts'
import { tooLargeRule } from '../../findings/cluster/too-large.ts'
import { createFinding } from '../../findings/rule.ts'
import { failedLoad, type SourceLoadResult } from '../../model/applications/application.ts'
import { type Guess, withGuesses } from '../../model/applications/guess.ts'
import type { Doubt } from '../../model/findings/doubt.ts'
import { kindOf, nameOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { writtenMetadata } from '../../model/objects/metadata.ts'
import { isApplicationOrSet } from '../argocd/repositories.ts'
import { catchInternalErrors } from '../files/internal-errors.ts'
import { withLocalPlaces } from '../files/remote-parts.ts'
import { deployerVariableDoubts } from '../flux/variable-doubts.ts'
import { apiVersionsOf } from '../gitops/api-versions.ts'
import {
  type GitOpsObject,
  IN_CLUSTER,
  type RenderedApplication,
  type RenderedGitOpsObject,
  type RenderScope,
} from '../gitops/tool.ts'
import { fieldDoubts } from '../gitops/understood-fields.ts'
import { withPostProcessing } from '../helm/adjust.ts'
import { gitOpsToolOf } from './tools.ts'

export const GITOPS_OBJECTS: Limit = { what: 'Flux and Argo CD objects followed from one entry point', max: 5000 }

export type BaseScope = Pick<RenderScope, 'context' | 'root' | 'declared'>

/** What an entry point has deployed so far. */
function newDeployedIndex(): Pick<RenderScope, 'deployedOfKind'> & {
  readonly add: (manifests: readonly Manifest[]) => void
  readonly apis: ReadonlySet<string>
} {
  const byKind = new Map<string, Manifest[]>()
  const apis = new Set<string>()
  const add = (manifests: readonly Manifest[]): void => {
    for (const manifest of manifests) {
      if (!byKind.has(kindOf(manifest))) byKind.set(kindOf(manifest), [])
      byKind.get(kindOf(manifest))!.push(manifest)
      for (const api of apiVersionsOf(manifest)) apis.add(api)
    }
  }
  return { add, apis, deployedOfKind: (kind) => byKind.get(kind) ?? [] }
}

/** The application of a GitOps object that could not be rendered. It has only the findings that say why. */
const uncheckedApplication = (
  gitOpsObject: GitOpsObject,
  loaded: ReturnType<typeof failedLoad>,
): RenderedApplication => ({
  ...loaded,
  name: titleOf(gitOpsObject),
  type: 'manifests',
  path: gitOpsObject.place.file,
  skipped: [],
})

function renderWithinLimits(gitOpsObject: GitOpsObject, scope: RenderScope): readonly RenderedApplication[] {
  try {
    return gitOpsToolOf(gitOpsObject)!.render(gitOpsObject, scope)
  } catch (thrown) {
    if (!isLimitError(thrown)) throw thrown
    const cause = { type: 'render-limit', deployer: titleOf(gitOpsObject), exceeded: thrown.message } as const
    const finding = createFinding(tooLargeRule, { place: gitOpsObject.place }, cause)
    return [uncheckedApplication(gitOpsObject, failedLoad([finding]))]
  }
}

/**
 * Renders one GitOps object and records its guesses and doubts. A finding in a fetched file is moved to the GitOps object, which the user
 * can edit.
 *
 * @param inherited The doubts about the application that deploys the GitOps object.
 */
function renderedApplicationsOf(
  gitOpsObject: GitOpsObject,
  scope: RenderScope,
  inherited: readonly Doubt[] = [],
): readonly RenderedApplication[] {
  let targets: readonly RenderedApplication[] | undefined
  const guesses = new Map<string, Guess>()
  const addGuess = (guess: Guess): void => void guesses.set(guess.assumption.subject + guess.assumption.message, guess)
  const crash = catchInternalErrors(gitOpsObject.place.file, () => {
    targets = renderWithinLimits(gitOpsObject, { ...scope, addGuess }).map((application) =>
      withGuesses(application, [...guesses.values()]),
    )
    return failedLoad([])
  })
  const located = (loaded: SourceLoadResult): SourceLoadResult => withLocalPlaces(loaded, () => gitOpsObject.place)
  const inRepository = (target: RenderedApplication): RenderedApplication => ({
    ...target,
    ...located(target),
    release: target.release && withPostProcessing(target.release, located),
  })
  // The reach of a parent's doubt is about the parent's own chart.
  const doubtsAboutObject = [
    ...inherited.map(withoutChartValues),
    ...deployerVariableDoubts(gitOpsObject),
    ...fieldDoubts(gitOpsObject),
  ]
  const doubted = (target: RenderedApplication): RenderedApplication => {
    const doubts = mergedByReason([...doubtsAboutObject, ...(target.doubts ?? [])])
    return { ...target, doubts: doubts.length > 0 ? doubts : undefined }
  }
  return targets?.map(inRepository).map(doubted) ?? [uncheckedApplication(gitOpsObject, crash)]
}

const withoutChartValues = (doubt: Doubt): Doubt =>
  doubt.reach?.chartValues || doubt.reach?.isReleaseName ? { ...doubt, reach: undefined } : doubt

/** One Secret may hold several values of a chart. */
const mergedByReason = (doubts: readonly Doubt[]): readonly Doubt[] =>
  [...groupBy(doubts, ({ reason }) => reason).values()].map((same) =>
    same.every(({ reach }) => reach?.chartValues)
      ? { ...same[0]!, reach: { chartValues: same.flatMap(({ reach }) => reach!.chartValues!) } }
      : withoutChartValues(same[0]!),
  )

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

/** @param manifests Those of the entry point. */
export function renderRecursively(
  manifests: readonly Manifest[],
  baseScope: BaseScope,
): readonly RenderedGitOpsObject[] {
  const deployed = newDeployedIndex()
  const incompletelyRendered: GitOpsObject[] = []
  const currentScope = (): RenderScope => ({
    ...baseScope,
    deployedOfKind: deployed.deployedOfKind,
    incompletelyRendered,
    apiVersions: [...deployed.apis],
    addGuess: () => {},
  })
  const withoutNamespace = manifests.filter((one) => isApplicationOrSet(one) && !writtenMetadata(one.object).namespace)
  const queue: RenderQueue = {
    written: new Set(manifests),
    pending: [],
    clusters: new Map(),
    queuedKeys: new Set(),
    withoutNamespace: new Set(withoutNamespace.map(titleOf)),
  }
  deployed.add(baseScope.context.existing)
  deployed.add(manifests)
  enqueueGitOpsObjects(queue, manifests, undefined)

  const inherited = new Map<GitOpsObject, RenderedApplication['doubts']>()
  const { deferred = [] } = baseScope.context.files
  const rendered: RenderedGitOpsObject[] = []
  while (queue.pending.length > 0) {
    const scope = currentScope()
    const gitOpsObject = takeNextToRender(queue, scope)
    const cluster = queue.clusters.get(gitOpsObject)
    if (rendered.length >= GITOPS_OBJECTS.max)
      return [...rendered, { gitOpsObject, cluster, applications: [tooManyObjectsResult(gitOpsObject)] }]
    const deferredBefore = deferred.length
    const applications = renderedApplicationsOf(gitOpsObject, scope, inherited.get(gitOpsObject))
    rendered.push({ gitOpsObject, cluster, applications })
    if (deferred.length > deferredBefore || applications.some(isIncompletelyRendered))
      incompletelyRendered.push(gitOpsObject)
    for (const application of applications) {
      deployed.add(application.manifests)
      for (const child of application.manifests.filter(gitOpsToolOf)) inherited.set(child, application.doubts)
      enqueueGitOpsObjects(queue, application.manifests, destinationOf(application, cluster))
    }
  }

  // A chart that asked for an API before its CRD was deployed is rendered again.
  const finalScope = currentScope()
  const missedAnApi = ({ missedApiVersions = [] }: RenderedApplication): boolean =>
    missedApiVersions.some((api) => deployed.apis.has(api))
  const withFinalApis = (result: RenderedGitOpsObject): RenderedGitOpsObject =>
    result.applications.some(missedAnApi)
      ? {
          ...result,
          applications: renderedApplicationsOf(result.gitOpsObject, finalScope, inherited.get(result.gitOpsObject)),
        }
      : result
  const results = rendered.map(withFinalApis)
  // An outline lacks most of the objects that these checks look for.
  if (deferred.length > 0) return results.map((result) => withOutlineInputs(result, finalScope))
  return results
    .map((result) => withObjectChecks(result, finalScope))
    .map((result, _index, all) => withReferenceFindings(result, finalScope, all))
}
