/**
 * The texts for an expectation that no run violated, but that the steps of the Check did not really put to the test.
 *
 * For example, a step changes a ConfigMap, and the expectation is that the Pods stay ready. If no Pod reads the new value, they stay
 * ready whatever the value is. `UntestedSteps` lists the cases in which the expectation was not tested at all, and `StepScope` those in
 * which it held, with a caveat.
 */
import { type CheckProblemText, checkProblemText } from '../../../conditions/problems/problem-text.ts'
import { checkStepTitle, type StepTranscript } from './step-cause.ts'

/** A step that was meant to disturb the application, and did not. */
export type IdleStep = Pick<StepTranscript, 'stepName' | 'stepNumber'> &
  ({ readonly type: 'changed-nothing' | 'missed-pods' } | { readonly type: 'unread-setting'; readonly object: string })

/** The expectation was not tested. */
export type UntestedSteps =
  | IdleStep
  | { readonly type: 'unstarted-rollout' | 'uncovered-workload' | 'workload-without-pods'; readonly workload: string }

export function describeUntestedSteps(gap: UntestedSteps): CheckProblemText {
  switch (gap.type) {
    case 'changed-nothing':
      return checkProblemText(
        `${checkStepTitle(gap)} changed nothing`,
        'Give the step a value that the manifests do not have, or use `kubectl rollout restart` to test a rollout. If an apply is meant to change nothing, add an expectation that compares with the state before it, with at().',
      )
    case 'unread-setting':
      return checkProblemText(
        `${checkStepTitle(gap)} changed ${gap.object}, but no Pod was replaced or picked the change up`,
        'Replace the Pods too, with `kubectl rollout restart` or a checksum of the settings in an annotation of the Pod template.',
      )
    case 'missed-pods':
      return checkProblemText(
        `${checkStepTitle(gap)} did not reach any of the Pods that the expectations are about`,
        'Aim the step at those Pods or their nodes, or use "forEach". If they call the workload that the step hits, say so with "calls" in an image rule.',
      )
    case 'unstarted-rollout':
      return checkProblemText(
        `the rollout of ${gap.workload} did not replace any Pod, so its old Pods still ran at the end`,
        'Add `eventually: rolledOut()` to see what holds the rollout back. If it is meant to be held back, add `eventually: "!rolledOut()"`.',
      )
    case 'uncovered-workload':
      return checkProblemText(
        `${gap.workload} was not ready at the end, and "ready" leaves out what a step creates`,
        'Use rolledOut(), which covers it.',
      )
    case 'workload-without-pods':
      return checkProblemText(
        `${gap.workload} had no Pods at the end of the run, so the condition examined no Pod`,
        'Also require the Pods to exist, as rolledOut() does.',
      )
  }
}

/** The expectation was tested, but less than a reader may think. */
export type StepScope =
  | { readonly type: 'false-at-end' | 'untouched-pods' }
  | { readonly type: 'true-before'; readonly step: string }
  | { readonly type: 'unfinished-rollout' | 'uncovered-workload' | 'unready-workload'; readonly workload: string }

export function stepScopeCaveat(gap: StepScope): string {
  switch (gap.type) {
    case 'false-at-end':
      return 'but it was false again at the end of the run: "stable" with a longer "for" requires it to last'
    case 'true-before':
      return `but it was also true before the step "${gap.step}", so it does not show that the step worked`
    case 'uncovered-workload':
      return `but ${gap.workload} was not ready at the end: "ready" leaves out what a step creates, and rolledOut() does not`
    case 'unfinished-rollout':
      return `but ${gap.workload} still had its old Pods at the end of the run, so its rollout did not finish`
    case 'unready-workload':
      return `but ${gap.workload} was not ready at the end of the run`
    case 'untouched-pods':
      return 'but the steps did not replace or restart any of the Pods that it is about'
  }
}
