/**
 * Renders one Flux or Argo CD object into its applications. Each object is a query of its own, so with `--base` or `--watch`, an edit
 * repeats only the objects that read it, and not their whole entry point.
 */

import { isLimitError } from '../../../std/budget.ts'
import { groupBy } from '../../../std/group-by.ts'
import { tooLargeRule } from '../../findings/cluster/too-large.ts'
import { createFinding } from '../../findings/rule.ts'
import { failedLoad, type SourceLoadResult } from '../../model/applications/application.ts'
import { type Guess, withGuesses } from '../../model/applications/guess.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import type { Outline } from '../../model/files/outline.ts'
import type { Doubt } from '../../model/findings/doubt.ts'
import { titleOf } from '../../model/objects/identity.ts'
import { indexedOrRendered } from '../application-index/application-index.ts'
import type { DiscoveryContext } from '../files/discovery-context.ts'
import { catchInternalErrors } from '../files/internal-errors.ts'
import { referenceFinder } from '../files/kustomize-references.ts'
import { type LoadInputs, load, loadKeyOf, loadQuery } from '../files/load-query.ts'
import { withLocalPlaces } from '../files/remote-parts.ts'
import { deployerVariableDoubts } from '../flux/variable-doubts.ts'
import type { DeployedObjects, GitOpsObject, RenderedApplication, RenderScope } from '../gitops/tool.ts'
import { fieldDoubts } from '../gitops/understood-fields.ts'
import { withPostProcessing } from '../helm/adjust.ts'
import { outlineOf, type UnitKey } from '../outline/units.ts'
import { gitOpsToolOf } from './tools.ts'

/** The application of a GitOps object that could not be rendered. It has only the findings that say why. */
export const uncheckedApplication = (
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
function renderWithDoubts(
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

export interface ObjectToRender {
  readonly gitOpsObject: GitOpsObject
  /** The cluster that the GitOps object itself goes to. */
  readonly cluster: string | undefined
  /** The doubts about the application that deploys the GitOps object. */
  readonly inheritedDoubts: readonly Doubt[] | undefined
}

/** Says whether the index may stand in for the render of a unit. It is an input of the entry point, which is repeated if an answer changes. */
export interface IndexPermission {
  readonly mayUseIndexFor: (unit: string) => boolean
}

/** What the GitOps objects of one entry point share. */
export interface EntryScope extends Pick<RenderScope, 'context' | 'root' | 'declared'> {
  readonly entry: UnitKey & { readonly label: string }
  readonly indexPermission: IndexPermission | undefined
}

interface ObjectKey extends ObjectToRender {
  /** The ID of this render, which is the same in the old and the new revision. */
  readonly unit: string
  readonly subject: string
  readonly root: string
}

interface RenderKey extends ObjectKey {
  readonly mayUseIndex: boolean
}

/** What a render reads. `unrecorded` is an input of its own, because the store would not see the reads through `files.unrecorded`. */
type ObjectInputs = LoadInputs<
  Pick<RenderScope, 'declared' | 'deployed'> & { readonly unrecorded: FileTree | undefined }
>

function renderFromInputs(
  outer: DiscoveryContext,
  { gitOpsObject, root, inheritedDoubts }: ObjectKey,
  { files: tree, unrecorded, declared, deployed }: ObjectInputs,
): readonly RenderedApplication[] {
  const files = { ...tree, unrecorded }
  const context = { ...outer, files, referencesOf: referenceFinder(files) }
  return renderWithDoubts(gitOpsObject, { context, root, declared, deployed, addGuess: () => {} }, inheritedDoubts)
}

/**
 * The places of GitOps objects are needed to render what they deploy, so an application that holds one is never indexed. Nor is one without
 * objects, such as a release of a remote chart, because its entry would cost more than its render.
 */
const isIndexable = ({ manifests }: RenderedApplication): boolean =>
  manifests.length > 0 && !manifests.some(gitOpsToolOf)

const RENDERED_OBJECT = loadQuery(
  'deployer',
  ({ subject }: RenderKey) => subject,
  (context, key, inputs: ObjectInputs): readonly RenderedApplication[] => {
    const recording = context.files.queries?.recording
    const render = (given: ObjectInputs): readonly RenderedApplication[] => renderFromInputs(context, key, given)
    if (!recording || !key.mayUseIndex) return render(inputs)
    const storedKey = [loadKeyOf(context, key), key.gitOpsObject.place.file]
    const request = { unit: key.unit, key: storedKey, inputs, render, isIndexable }
    return indexedOrRendered(recording, request)
  },
)

export interface RenderedObject {
  readonly applications: readonly RenderedApplication[]
  /** Set if the sources of the applications were put off, so that they have no objects. */
  readonly outline?: Outline
}

const OUTLINED_OBJECT = loadQuery(
  'outline of deployer',
  ({ subject }: ObjectKey) => subject,
  (context, key, inputs: ObjectInputs): RenderedObject | undefined =>
    outlineOf(context, key.unit, ({ files }) => ({
      applications: renderFromInputs(context, key, { ...inputs, files }),
    })),
)

/** In the outline of an entry point, an object whose sources cannot be put off is rendered as in a full load, which can then reuse it. */
export function renderObject(
  object: ObjectToRender,
  { context, root, declared, entry, indexPermission }: EntryScope,
  deployed: DeployedObjects,
): RenderedObject {
  const title = titleOf(object.gitOpsObject)
  const unit = JSON.stringify([entry.unit, object.cluster, title])
  const key: ObjectKey = { ...object, unit, subject: `${title} of ${entry.label}`, root }
  const inputs = { declared, deployed, unrecorded: context.files.unrecorded }
  const outlined = entry.isOutline && load(context, OUTLINED_OBJECT, key, inputs)
  if (outlined) return outlined
  const mayUseIndex = indexPermission?.mayUseIndexFor(unit) === true
  return { applications: load(context, RENDERED_OBJECT, { ...key, mayUseIndex }, inputs) }
}
