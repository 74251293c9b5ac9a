/**
 * Records in a run what became of a step that may fail (`mayFail`) or must fail (`refused`).
 *
 * `mayFail` does not excuse a mistake in the Check, such as a missing file or namespace, or a misspelt command, flag or
 * field. The cluster never decided about such a step, so the expectations are `undecided`.
 *
 * If a step with `refused` is accepted, but a validating webhook, Kyverno or Gatekeeper might refuse it, its verdict is
 * `undecided`.
 */

import { webhooksIn } from '../../../apiserver/admission/policies/webhooks.ts'
import { toleratedFailureText } from '../../findings/checks/step-cause.ts'
import type { CommandStep, Refusal } from '../file/check-file.ts'
import type { CheckRun } from './check-run.ts'
import { lastExitCode, transcriptOfStep } from './commands.ts'
import { monitorIn, observeAll } from './monitors.ts'
import { judgeRefusal } from './refusal.ts'
import { createOnlyPolicyIn, deniedAccessOf, unrelatedRefusalIn } from './refusal-reason.ts'
import { hasScriptMistake, scriptLogOf } from './script-log.ts'

/** The admission controller that kubefold does not run, and that might refuse a change of one of the resources. */
function externalJudgeOf({ world, initial }: CheckRun, changed: readonly string[]): string | undefined {
  if (changed.length === 0) return undefined
  const isChanged = (pattern: string): boolean => pattern.startsWith('*') || changed.includes(pattern.split('/')[0]!)
  const webhook = webhooksIn(world.server.store, 'validating').find(({ rules = [] }) =>
    rules.some(({ resources = [] }) => resources.some(isChanged)),
  )
  return initial.policyEngine ?? webhook?.name
}

export function finishRefusedStep(run: CheckRun, step: CommandStep, refusal: Refusal, output: readonly string[]): void {
  const { path } = step
  const log = scriptLogOf(run.world)
  const transcript = transcriptOfStep(step, output)
  const unrelated = unrelatedRefusalIn(log, run.world)
  const outcome = judgeRefusal(refusal.reason, log)
  if (unrelated) run.problems.push({ kind: 'failed', path, cause: { ...unrelated, ...transcript } })
  else if (outcome.type === 'failed' || hasScriptMistake(step.run, log, output))
    run.problems.push({ kind: 'failed', path, cause: { type: 'failed-without-refusal', ...transcript } })
  else {
    const monitor = monitorIn(run, refusal)
    if (!monitor) return
    monitor.openedAt = run.world.now
    monitor.createOnlyPolicy = createOnlyPolicyIn(log, run.world)
    monitor.deniedAccess = log.calls.flatMap((call) => deniedAccessOf(call, run.world))
    if (outcome.type === 'violated')
      monitor.missedRefusal = { message: outcome.message, details: outcome.details, request: outcome.request }
    const judge = outcome.type === 'violated' && externalJudgeOf(run, outcome.changed)
    if (judge) monitor.unmodelled ??= { type: 'external-admission', judge }
    observeAll(run)
  }
}

export function finishOptionalStep(run: CheckRun, step: CommandStep, output: readonly string[]): void {
  const log = scriptLogOf(run.world)
  const exitCode = log.failureCodes[0] ?? lastExitCode(run.world)
  if (exitCode === 0) return
  const transcript = transcriptOfStep(step, output)
  const errors = log.calls.flatMap(({ exitCode: code, requests }) => (code && requests.at(-1)?.error) || [])
  // The API server rejects a misspelt field with 400, before any policy sees the object.
  const isUndecodable = log.calls.some(({ requests }) => requests.some(({ code, name }) => code === 400 && name !== ''))
  // A mistake in the Check shows in the runs without generated faults, which come first.
  if (run.injected.length === 0 && (isUndecodable || hasScriptMistake(step.run, log, output)))
    run.problems.push({ kind: 'mistake', path: step.path, cause: { type: 'command-mistaken', ...transcript } })
  else {
    const message = toleratedFailureText(transcript, errors[0] ?? output.at(-1) ?? `exit code ${exitCode}`)
    run.toleratedFailures = [...(run.toleratedFailures ?? []), { step: transcript.stepNumber, message }]
  }
}
