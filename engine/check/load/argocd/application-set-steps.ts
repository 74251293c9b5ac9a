/**
 * The steps with which the ApplicationSet controller writes and deletes its Applications, under `syncPolicy.applicationsSync`.
 *
 * Upstream: github.com/argoproj/argo-cd/applicationset/controllers
 * Left out: the controller's own `--policy`, and the settings that hold back an update, which are listed as assumptions.
 */

import type { DeliveryTool, WriteMethod } from '../../model/applications/delivery.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { pruningSteps, removedFrom } from '../steps/pruning.ts'
import { fieldPlace, type LocatedField, locatedItemsAt, textOrEmptyAt } from './field.ts'

const METHOD: WriteMethod = { type: 'client-side', manager: 'argocd-applicationset-controller' }

const POLICIES_WITHOUT_DELETION = ['create-only', 'create-update']
const POLICIES_WITHOUT_UPDATE = ['create-only', 'create-delete']

const applicationsPolicyOf = (set: LocatedField): string => textOrEmptyAt(set, 'spec', 'syncPolicy', 'applicationsSync')

export function applicationSetDelivery(set: LocatedField): DeliveryTool {
  const policy = applicationsPolicyOf(set)
  const reasonToKeep = POLICIES_WITHOUT_DELETION.includes(policy)
    ? `its ApplicationSet has applicationsSync: ${policy}`
    : undefined
  // Without a finalizer on the ApplicationSet, the garbage collector deletes its Applications whatever the policy is.
  const hasFinalizer = locatedItemsAt(set, 'metadata', 'finalizers').length > 0
  return {
    tool: 'Argo CD',
    actionName: 'the ApplicationSet controller',
    steps: (_operation, previous, next) => [
      { type: 'apply', manifests: next, methodOf: () => METHOD, previous },
      ...pruningSteps(removedFrom(previous, next), () => reasonToKeep),
    ],
    removalSteps: (previous) => pruningSteps(previous, () => (hasFinalizer ? reasonToKeep : undefined)),
  }
}

/** Names the settings under which an existing Application may differ from its template. */
export function heldBackUpdateAssumptions(set: LocatedField, title: string): readonly Assumption[] {
  const fields: string[] = []
  if (POLICIES_WITHOUT_UPDATE.includes(applicationsPolicyOf(set))) fields.push('syncPolicy.applicationsSync')
  if (locatedItemsAt(set, 'spec', 'ignoreApplicationDifferences').length > 0)
    fields.push('ignoreApplicationDifferences')
  if (textOrEmptyAt(set, 'spec', 'strategy', 'type') === 'RollingSync') fields.push('strategy')
  return fields.map((field) => ({
    topic: 'input',
    subject: title,
    message: `its Applications were checked as generated now, although ${field} can hold back their updates`,
    place: fieldPlace(set, 'spec', ...field.split('.')),
  }))
}
