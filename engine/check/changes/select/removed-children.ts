/**
 * Decides whether a GitOps object (a Flux or Argo CD object) that leaves the repository also leaves the cluster. Only then are the objects
 * that it deploys deleted. Its parent is the application that has it among its manifests.
 */
import { jsonAtPath } from '../../../std/json-value.ts'
import { THIS_REPOSITORY } from '../../load/argocd/repositories.ts'
import { deliveryOf } from '../../load/steps/kubectl.ts'
import type { Application } from '../../model/applications/application.ts'
import type { DeliveryStep } from '../../model/applications/delivery.ts'
import type { Guess } from '../../model/applications/guess.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { type ApplicationPair, objectKey } from './pairs.ts'

/**
 * `unknown` means that the input does not say what applies the GitOps object, and so whether that prunes.
 * `root` is the topmost removed GitOps object.
 */
type Outcome = { readonly type: 'stays' | 'deleted' } | { readonly type: 'unknown'; readonly root: Manifest }

/** What the tool does to get from the old revision of an application to the new one. */
export function stepsOfChange(before: Application, after: Application | undefined): readonly DeliveryStep[] {
  const delivery = deliveryOf(after ?? before)
  if (!after) return delivery.removalSteps(before.manifests)
  return (delivery.forUpgradeFrom?.(before) ?? delivery).steps('upgrade', before.manifests, after.manifests)
}

/** The Application that kubefold makes up for an app-of-apps chart says nothing about pruning. */
const hasKnownTool = ({ deployedBy }: Application): boolean =>
  deployedBy !== undefined && jsonAtPath(deployedBy.object, 'spec', 'source', 'repoURL') !== THIS_REPOSITORY

function parentApplication(
  child: ApplicationPair,
  candidates: readonly ApplicationPair[],
): ApplicationPair | undefined {
  const gitOpsObject = child.before!.deployedBy!
  const key = objectKey(gitOpsObject)
  const isDefinition = (one: Manifest): boolean => one.place.file === gitOpsObject.place.file && objectKey(one) === key
  const holders = candidates.filter(
    ({ before }) => before && hasKnownTool(before) && before.manifests.some(isDefinition),
  )
  return (
    holders.find(({ before }) => before!.manifests.includes(gitOpsObject)) ??
    holders.find(({ environment }) => environment === child.environment) ??
    holders[0]
  )
}

function removalOutcome(child: ApplicationPair, pairs: readonly ApplicationPair[]): Outcome {
  const gitOpsObject = child.before!.deployedBy!
  const others = pairs.filter((one) => one !== child)
  const parent = parentApplication(child, others)
  if (!parent) return { type: 'unknown', root: gitOpsObject }
  const key = objectKey(gitOpsObject)
  const keepsChild = ({ type, manifests }: DeliveryStep): boolean =>
    type === 'keep' && manifests.some((one) => objectKey(one) === key)
  if (parent.before!.delivery && stepsOfChange(parent.before!, parent.after).some(keepsChild)) return { type: 'stays' }
  return parent.after ? { type: 'deleted' } : removalOutcome(parent, others)
}

/** Whether the application is gone from the repository, but its GitOps object stays in the cluster and keeps its objects. */
export const isLeftRunning = (pair: ApplicationPair, pairs: readonly ApplicationPair[]): boolean =>
  !pair.after && pair.before?.deployedBy !== undefined && removalOutcome(pair, pairs).type === 'stays'

/** The guess that the GitOps object of a removed application is deleted, if no parent in the input decides that. */
export function removalGuessOf(pair: ApplicationPair, pairs: readonly ApplicationPair[]): Guess | undefined {
  if (pair.after || !pair.before?.deployedBy) return undefined
  const outcome = removalOutcome(pair, pairs)
  if (outcome.type !== 'unknown') return undefined
  // An ApplicationSet that only loses an element is still there, and deletes that Application itself.
  const key = objectKey(outcome.root)
  const isStillDefined = ({ after }: ApplicationPair): boolean =>
    after?.deployedBy?.place.file === outcome.root.place.file && objectKey(after.deployedBy) === key
  if (pairs.some(isStillDefined)) return undefined
  const message =
    'this object is no longer in the repository, and was assumed to be deleted from the cluster; add the Kustomization or Application that applies it to the input'
  const { place } = outcome.root
  // Every error of the removal rests on this guess.
  return { assumption: { topic: 'input', subject: titleOf(outcome.root), message, place }, mayCause: () => true }
}
