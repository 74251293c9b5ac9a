/**
 * The rule `hook-failed`: in a first installation, a hook or a sync wave never finishes, or a hook that Pods need is
 * deleted.
 *
 * Under Flux and Argo CD, a wrong order is usually only a warning, because the object that is needed too early may
 * exist from an earlier revision.
 */

import type { ToolName } from '../../model/applications/delivery.ts'
import type { FindingText, Rule } from '../rule.ts'
import { describeStalledStep, type StalledStep } from './stalled-step.ts'

type StalledInstallation = StalledStep & {
  /** The tool that deploys the application. Flux and Argo CD may have the needed object from an earlier revision. */
  readonly deployedBy: ToolName
  /** It became ready once the remaining objects were applied, which shows that the order is the cause. */
  readonly succeedsLater?: true
}

/** A workload needs a hook that the tool deletes. */
interface DeletedHook {
  readonly type: 'needs-deleted-hook'
  readonly tool: ToolName
  readonly field: string
  /** The title of the hook. */
  readonly target: string
  /** Otherwise the workload is applied before the deletion, and works until its Pods are replaced. */
  readonly isAlreadyDeleted: boolean
}

/** An init container waits for a hook that runs only after its Pod is ready. */
interface AwaitedHook {
  readonly type: 'waits-for-later-hook'
  readonly tool: ToolName
  readonly container: string
  readonly hookPhase: string
  /** The title of the hook. */
  readonly target: string
}

/** In a simulation without the hooks, the workload does not become ready. */
interface NeededHook extends Pick<AwaitedHook, 'tool' | 'hookPhase'> {
  readonly type: 'needs-later-hook'
  /** The titles of all hooks of that phase. */
  readonly hooks: readonly string[]
  readonly evidence: readonly string[]
}

export type HookFailedCause = StalledInstallation | DeletedHook | AwaitedHook | NeededHook

/** It is a warning, because Helm need not wait, and an existing installation already has what the hook provides. */
function describeAwaitedHook(cause: AwaitedHook | NeededHook): FindingText {
  const { tool, hookPhase } = cause
  const installer = tool === 'Helm' ? 'helm install --wait' : tool
  const isSimulated = cause.type === 'needs-later-hook'
  const need = isSimulated
    ? `its Pods do not become ready without ${cause.hooks.join(' or ')}`
    : `init container "${cause.container}" waits for ${cause.target}`
  const deadlock = `A first installation deadlocks.${tool === 'Helm' ? ' Flux and Argo CD wait by default.' : ''}`
  return {
    severity: 'warning',
    message: `${need}, a ${hookPhase} hook that ${installer} creates only after the Pods are ready`,
    because: [...(isSimulated ? cause.evidence : []), deadlock],
    fix: isSimulated
      ? 'Make the hook an ordinary object. A Job then needs a new name in each revision.'
      : 'Make the Job an ordinary object with a new name in each revision, or run it in an earlier hook.',
  }
}

function describeDeletedHook({ tool, field, target, isAlreadyDeleted }: DeletedHook): FindingText {
  const pod = isAlreadyDeleted ? 'Pod' : 'later Pod'
  const policy = tool === 'Helm' ? 'hook-succeeded' : 'HookSucceeded or hook-succeeded'
  return {
    severity: isAlreadyDeleted ? 'error' : 'warning',
    message: `${field}: ${target} is a hook that ${tool} deletes when it has succeeded, so no ${pod} can start`,
    fix: `Remove ${policy} from the delete policy of ${target}.`,
  }
}

function describeStalledInstallation(cause: StalledInstallation): FindingText {
  const text = describeStalledStep(cause)
  const because = [...(text.because ?? [])]
  const isGitOps = cause.deployedBy !== 'Helm'
  if (isGitOps) because.push('This affects a first installation, such as one in a new cluster.')
  else if (cause.type === 'needs-later-object')
    because.push(`Only a first installation fails. An upgrade works if the release already has ${cause.target}.`)
  if (cause.succeedsLater) because.push('It succeeds when it is given more time and the remaining objects are applied.')
  const isDeadlock = cause.deployedBy === 'Argo CD' && cause.type === 'needs-later-object'
  return {
    ...text,
    because,
    ...(isGitOps && !isDeadlock && { severity: 'warning' }),
    ...(cause.succeedsLater && {
      fix: 'If it needs an object that is applied after it, move it to a later hook or wave. Otherwise raise the timeout.',
    }),
  }
}

function describeHookFailed(cause: HookFailedCause): FindingText {
  if (cause.type === 'waits-for-later-hook' || cause.type === 'needs-later-hook') return describeAwaitedHook(cause)
  return cause.type === 'needs-deleted-hook' ? describeDeletedHook(cause) : describeStalledInstallation(cause)
}

export const hookFailedRule: Rule<HookFailedCause> = {
  name: 'hook-failed',
  severity: 'error',
  description:
    'A hook or a sync wave cannot finish on a first installation. The rule also reports an object, such as a Secret, that is created as a hook and then deleted, although Pods still need it.',
  why: 'The installation stops at that step, although upgrades of a running release may work. For example, a pre-install Job cannot use a Secret that Helm creates only after the Job. With Argo CD, a step that cannot finish is an error if it refers to an object of a later step, and otherwise a warning.',
  fix: 'Create what the step needs in an earlier hook or wave, or run the step later. If Pods need an object that is a hook, remove hook-succeeded from its delete policy.',
  describe: describeHookFailed,
}
