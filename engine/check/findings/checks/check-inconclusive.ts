/** The rule `check-inconclusive`: no run of a Check failed, but the runs did not test all that it describes. */

import { describeMismatch, type NameMismatch } from '../../../conditions/problems/name-mismatch.ts'
import { type CheckProblemText, checkProblemText } from '../../../conditions/problems/problem-text.ts'
import type { Limit } from '../../../std/budget.ts'
import { suggestionFix } from '../../../std/did-you-mean.ts'
import { counted } from '../../../std/plural.ts'
import type { Question } from '../../model/findings/doubt.ts'
import type { UnusedRule } from '../config/invalid-traffic.ts'
import { UNMATCHED_IMAGE_RULE_FIX, unmatchedImageRuleText } from '../config/unmatched-image-rule.ts'
import type { FindingText, Rule } from '../rule.ts'
import { joinNames } from '../wording.ts'
import { expectationTitle, onlyInSomeRunsLines, type RunReproduction } from './check-wording.ts'
import { describeUnfinishedSearch } from './exhaustive-text.ts'
import { describeGenerationGap, type GenerationGap, isNotReached } from './generated-objects.ts'
import { describeStepCause, type StepCause } from './step-cause.ts'
import {
  describeEndedBeforeFaults,
  describeUntestedJobs,
  type EndedBeforeFaults,
  type UntestedJobs,
} from './untested-jobs.ts'
import { describeUntestedSteps, type UntestedSteps } from './untested-steps.ts'

/** The targets that a kind of fault did not hit. `wasInjected`: it hit others. */
export interface UntriedTargets {
  readonly kind: string
  readonly targets: readonly string[]
  readonly wasInjected: boolean
}

/** A cause that leaves every expectation undecided. */
export type IncompleteRunsCause =
  | { readonly type: 'ineffective-step'; readonly step: StepCause; readonly reproduction: RunReproduction | undefined }
  | { readonly type: 'too-few-runs'; readonly untried: readonly UntriedTargets[]; readonly requiredRuns: number }
  /** The runs for these targets were made, but ended early or did not find them. */
  | { readonly type: 'missed-targets'; readonly untried: readonly UntriedTargets[] }
  | { readonly type: 'unfinished-search'; readonly limit?: Limit }
  | { readonly type: 'untried-values'; readonly untried: readonly string[] }
  | { readonly type: 'unused-image-rule'; readonly match: string; readonly unused: UnusedRule }
  | { readonly type: 'unused-exit-code'; readonly match: string }
  | { readonly type: 'unused-nodes'; readonly preset: string }
  /** The Check fails with a value that kubefold chose, and not with another. `subject` is such as `the namespace of web.yaml`. */
  | { readonly type: 'rests-on-guess'; readonly subject: string; readonly question: Question }
  | { readonly type: 'fault-without-targets'; readonly kind: string; readonly targetType: string }

function describeUnusedRule(match: string, unused: UnusedRule): CheckProblemText {
  if (unused.type === 'shadowed-rule')
    return checkProblemText(
      `the image rule "${match}" never applies, because "${unused.earlierMatch}" matches first`,
      'Move it above that rule, or merge the two.',
    )
  return checkProblemText(
    `${unmatchedImageRuleText(match, unused.container)}, so what it states was not simulated`,
    suggestionFix(unused.suggestion) ?? UNMATCHED_IMAGE_RULE_FIX,
  )
}

/** Why the runs are no evidence for an expectation. */
export type EvidenceGap =
  | {
      readonly type: 'not-modelled'
      /** The result of `describeUnmodelled`. It is text here because the files of shards store it as text. */
      readonly dependency: CheckProblemText
    }
  | { readonly type: 'unmatched-name'; readonly mismatch: NameMismatch }
  | { readonly type: 'untested-steps'; readonly steps: UntestedSteps }
  | UntestedJobs
  | EndedBeforeFaults
  | { readonly type: 'never-true'; readonly form: 'when' | 'sometimes'; readonly runs: number }
  | { readonly type: 'generation-gap'; readonly gap: GenerationGap }
  | { readonly type: 'never-measured'; readonly sources: readonly string[] }
  | { readonly type: 'never-evaluated'; readonly runs: number }
  | { readonly type: 'no-last-fault' | 'only-left-over' }

export type UntestedCause = EvidenceGap & { readonly expectationName: string | undefined }

export type InconclusiveCause = IncompleteRunsCause | UntestedCause

const untriedText = ({ kind, targets }: UntriedTargets): string => `${kind} on ${joinNames(targets)}`

/** The message names the kinds that no run injected at all, or else the targets of the first kind. */
function describeUntried(untried: readonly UntriedTargets[], fix: string): CheckProblemText {
  const missingKinds = untried.filter(({ wasInjected }) => !wasInjected).map(({ kind }) => kind)
  const details = untried.map((targets) => `Not tried: ${untriedText(targets)}.`)
  if (missingKinds.length > 0) return checkProblemText(`no run injected ${missingKinds.join(', ')}`, fix, details)
  return checkProblemText(`no run injected ${untriedText(untried[0]!)}`, fix, details.slice(1))
}

const describeGuess = (subject: string, { command, config }: Question): CheckProblemText =>
  checkProblemText(
    `the result depends on ${subject}, which kubefold had to guess`,
    command ? `State it: ${command}` : `State it in kubefold.yaml: ${config}`,
  )

const describeUnusedExitCode = (match: string): CheckProblemText =>
  checkProblemText(
    `no container failed with the exitCode of the image rule "${match}"`,
    'The rule must be the first that matches a container of a Job, or an init container. Correct "match" or "container", or start the Job in a step.',
  )

const describeUnusedNodes = (preset: string): CheckProblemText =>
  checkProblemText(
    `spec.nodes has no effect, because the cluster "${preset}" keeps its own nodes`,
    'Remove spec.nodes or spec.cluster. Traffic reaches a LoadBalancer Service in any cluster.',
  )

/** The text without the name of the expectation. Its message is also the reason of the expectation's verdict. */
export function inconclusiveReason(cause: InconclusiveCause): CheckProblemText {
  switch (cause.type) {
    case 'ineffective-step': {
      const { message, fix, because = [] } = describeStepCause(cause.step)
      return checkProblemText(message, fix, [...because, ...onlyInSomeRunsLines(cause.reproduction)])
    }
    case 'too-few-runs':
      return describeUntried(
        cause.untried,
        `Allow at least ${cause.requiredRuns} runs, so that every workload gets every kind of fault.`,
      )
    case 'missed-targets':
      return describeUntried(cause.untried, 'Inject each of these faults in a step, to see what becomes of its run.')
    case 'unfinished-search':
      return describeUnfinishedSearch(cause.limit)
    case 'fault-without-targets':
      return checkProblemText(
        `no run injected ${cause.kind}, because there was no ${cause.targetType} for it`,
        'Remove the kind, or use a cluster and manifests that have such a target.',
      )
    case 'untried-values':
      return checkProblemText(
        `no run tried ${joinNames(cause.untried)}`,
        'Allow more time, or merge the results of all shards.',
      )
    case 'unused-image-rule':
      return describeUnusedRule(cause.match, cause.unused)
    case 'unused-exit-code':
      return describeUnusedExitCode(cause.match)
    case 'unused-nodes':
      return describeUnusedNodes(cause.preset)
    case 'rests-on-guess':
      return describeGuess(cause.subject, cause.question)
    case 'not-modelled':
      return cause.dependency
    case 'unmatched-name':
      return describeMismatch(cause.mismatch)
    case 'cronjob-not-due':
    case 'job-not-ended':
      return describeUntestedJobs(cause)
    case 'untested-steps':
      return describeUntestedSteps(cause.steps)
    case 'ended-before-faults':
      return describeEndedBeforeFaults(cause)
    case 'generation-gap':
      return describeGenerationGap(cause.gap)
    case 'never-true':
      return checkProblemText(
        `the "${cause.form}" condition was never true in ${counted(cause.runs, 'run')}`,
        'Add the steps or faults that make it true, or correct the condition.',
      )
    case 'never-measured':
      return checkProblemText(
        `there were no requests of the traffic ${cause.sources.map((name) => `"${name}"`).join(' or ')} to measure`,
        'Give it a rate above 0, and check that "from" selects running Pods. With "after", the "duration" must leave time for a whole window.',
      )
    case 'only-left-over':
      return checkProblemText(
        'the condition was true only until the cluster had reacted to the step or the fault',
        'To say that it outlasts a step for some time, use "stable" with a "for" that is longer than its "within".',
      )
    case 'no-last-fault':
      return checkProblemText(
        'it applies after the last fault, but the Check has no fault, so it was judged before the steps',
        'Remove "after", or give it the name of a step.',
      )
    case 'never-evaluated':
      return checkProblemText(`it was never evaluated in ${counted(cause.runs, 'run')}`)
  }
}

function describeInconclusiveCheck(cause: InconclusiveCause): FindingText {
  const reason = inconclusiveReason(cause)
  if (!('expectationName' in cause)) return { ...reason, isInconclusive: true }
  const isUndecided = cause.type === 'generation-gap' ? !isNotReached(cause.gap) : cause.type === 'not-modelled'
  const state = isUndecided ? 'cannot be decided' : 'was not tested'
  const message = `${expectationTitle(cause.expectationName)} ${state}: ${reason.message}`
  return { ...reason, message, isInconclusive: true }
}

export const checkInconclusiveRule: Rule<InconclusiveCause> = {
  name: 'check-inconclusive',
  severity: 'warning',
  description: 'The runs of a Check did not test one of its expectations or faults.',
  why: 'The Check neither passed nor failed. For example, an expectation that applies only when a node is down proves nothing if no node went down in any run. An expectation also proves nothing if it depends on something that kubefold does not simulate.',
  fix: 'Add the steps or faults that make the condition true, correct the condition, or allow more runs.',
  requires: ['check-file'],
  describe: describeInconclusiveCheck,
}
