/**
 * A lint about the delete policies of Helm and Argo CD hooks.
 *
 * Upstream: helm.sh/helm/pkg/action/hooks.go, github.com/argoproj/argo-cd/gitops-engine/pkg/sync
 */

import type { Job } from '../../../api/types.generated.ts'
import { HELM_HOOK_DELETE_POLICY_ANNOTATION } from '../../../api/well-known-names.ts'
import { deletePoliciesOf, isHook, phasesOf } from '../../load/argocd/annotations.ts'
import { annotationText, writtenMetadata } from '../../model/objects/metadata.ts'
import type { LintContext, LintResult, Lints } from './input/lint.ts'
import { hasTimeToLive } from './lifecycle.ts'

const ARGO_CD_POLICY = 'argocd.argoproj.io/hook-delete-policy'

/** A revision, a version or a hash, which gives the next run another name. */
const CHANGING_PART = /-v?\d+(?:[-.]|$)|-[a-z]*\d[a-z\d]*$/

function leftoverHook({ metadata }: Job, { manifest }: LintContext): LintResult {
  if (!isHook(manifest) || phasesOf(manifest).length === 0 || hasTimeToLive(manifest)) return undefined
  if (writtenMetadata(manifest.object).generateName || CHANGING_PART.test(metadata.name)) return undefined
  const policies = deletePoliciesOf(manifest)
  const isDeletedOnFailure = policies.includes('HookFailed')
  if (policies.includes('BeforeHookCreation') || (isDeletedOnFailure && policies.includes('HookSucceeded')))
    return undefined
  const key =
    annotationText(manifest.object, ARGO_CD_POLICY) === undefined ? HELM_HOOK_DELETE_POLICY_ANNOTATION : ARGO_CD_POLICY
  return {
    message: `${key} keeps the Job after it has ${isDeletedOnFailure ? 'succeeded' : 'failed'}, and the next run needs the same name`,
    path: ['metadata', 'annotations', key],
    fix: `Add ${key === HELM_HOOK_DELETE_POLICY_ANNOTATION ? 'before-hook-creation' : 'BeforeHookCreation'} to the annotation.`,
  }
}

export const HOOKS: Lints = {
  'leftover-hook': {
    subject: 'Job',
    description:
      'A Job that is a Helm or Argo CD hook has a fixed name, and its hook-delete-policy annotation can leave the finished Job in the cluster.',
    why: 'A finished Job does not run again, and its Pod template is immutable, so the hook cannot run in the next upgrade or sync until someone deletes the Job.',
    fix: "Add before-hook-creation (Helm) or BeforeHookCreation (Argo CD) to the Job's hook-delete-policy annotation.",
    field: 'metadata.annotations',
    check: leftoverHook,
  },
}
