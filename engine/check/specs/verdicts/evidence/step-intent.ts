/**
 * Tells from the text of a step whether it is meant to disturb the application. `kubectl scale` is, and `kubectl get` is not. Nor is a
 * command that the cluster refuses, or an `apply` that tests whether a second one leaves everything alone.
 */
import { visibleObjects } from '../../../../conditions/functions/objects.ts'
import { type CheckFile, conditionsOf, type Expectation, type Step, trafficQueriesOf } from '../../file/check-file.ts'
import type { CheckRun } from '../../run/check-run.ts'
import { reportsRefusal } from '../../run/command-output.ts'
import type { PerformedStep } from '../../run/performed-steps.ts'
import { changesMadeBy } from './disturbed-objects.ts'

/** Matches a call of the tool with one of the subcommands. Flags such as `-n shop` may come first. */
const callOf = (tool: string, subcommands: string): RegExp =>
  new RegExp(`\\b(?:${tool})(?: +-\\S+(?: +[^\\s-]\\S*)?){0,6} +(?:${subcommands})(?![\\w-])`)

const KUBECTL = 'kubectl|k'
const REPLACES_PODS = callOf(KUBECTL, 'set (?:image|env|resources)|rollout (?:restart|undo)')
const CHANGES_OBJECTS = callOf(
  KUBECTL,
  'set|scale|patch|create|delete|label|annotate|taint|cordon|drain|autoscale|rollout resume',
)
const APPLIES_FILES = callOf(KUBECTL, 'apply|replace')
const CHANGES_RELEASE = callOf('helm', 'upgrade|rollback')
const ENTERS_CONTAINER = callOf(KUBECTL, 'exec|cp|debug|attach')
const ACTS_ON_NODE_OR_SERVER = /\bssh\b|\bcurl\b.*\s(?:-X|-d|--data|--request)/

/** What follows this in a script runs only if an earlier command has a certain result. */
const FIRST_BRANCH = /\|\||\bthen\b/

/** Whether the script releases in any case. In `grep -q ready state || kubectl rollout restart …`, the author allows it not to. */
export function isRelease(script: string): boolean {
  const unconditional = script.split(FIRST_BRANCH)[0]!
  return REPLACES_PODS.test(unconditional) || CHANGES_RELEASE.test(unconditional)
}

const DRAINS_NODE = callOf(KUBECTL, 'drain')

/** Whether the step is a release, or takes a node away. Other steps may well be about Services or policies. */
export function isMeantToReplacePods(step: Step): boolean {
  if ('run' in step) return !step.refusal && (isRelease(step.run) || DRAINS_NODE.test(step.run))
  return 'fault' in step && ['NodeDrain', 'NodeCrash'].includes(step.fault)
}

/** Whether the script may have an effect that leaves no write in the API, as `kubectl exec web -- kill 1` has. */
export const actsOutsideApi = (script: string): boolean =>
  ENTERS_CONTAINER.test(script) || ACTS_ON_NODE_OR_SERVER.test(script)

export const awaitsRollout = (expectation: Expectation): boolean =>
  'within' in expectation && /(?<!!)rolledOut\(/.test(conditionsOf(expectation).at(-1)?.text ?? '')

export const measuresTraffic = (expectation: Expectation): boolean => trafficQueriesOf(expectation).length > 0

/** Such an expectation says that something stays as it is, which is just what a step without an effect achieves. */
const COMPARES_WITH_BEFORE =
  /\bat\(|[gG]eneration|\buid\b|[rR]evision|resourceVersion|restartCount|replicasets|^converges|^steady/

/** Whether the script names the files or the chart that were installed. */
function repeatsInstallation({ manifests }: CheckFile, script: string): boolean {
  const normalized = (path: string): string => path.replace(/^\.\//, '').replace(/\/$/, '')
  const words = script.split(/[\s='"]+/).map(normalized)
  return manifests
    .map((source) => normalized('path' in source ? source.path : source.chart))
    .some((path) => words.some((word) => word === path || word.startsWith(`${path}/`)))
}

/** Whether an `apply` or an upgrade that changes nothing may be the very thing that the Check asks for. */
function testsIdempotence({ check, initial }: CheckRun, script: string): boolean {
  if (check.expect.some(({ text }) => COMPARES_WITH_BEFORE.test(text))) return true
  const scripts = check.steps.flatMap((step) => ('run' in step ? step.run : []))
  const isRepeated = scripts.filter((other) => other === script).length > 1
  const bringsValue = /\s--set\b/.test(script) && !isRepeated
  if (bringsValue || check.expect.some(awaitsRollout) || scripts.some((one) => one.includes('rollout status')))
    return false
  // An apply would reset what an autoscaler has changed, if the manifests stated it.
  if (visibleObjects(initial, 'horizontalpodautoscalers.autoscaling').length > 0) return true
  // Requests are measured to see what a rollout does to them.
  if (check.expect.some(measuresTraffic)) return false
  return isRepeated || repeatsInstallation(check, script)
}

/** A dry run tests admission, or prints a manifest for the next command. A Check with traffic watches what its steps really do. */
const withoutDryRuns = ({ traffic }: CheckFile, script: string): string =>
  script
    .split(/[|;&\n]/)
    .filter((command) => traffic || !command.includes('--dry-run'))
    .join(';')

export function isMeantToDisturb(run: CheckRun, performed: PerformedStep): boolean {
  const { step, output } = performed
  // With `mayFail`, the author allows the step to do nothing, but a test of requests or of a rollout needs it to do something.
  if (step.mayFail && !run.check.expect.some((one) => measuresTraffic(one) || awaitsRollout(one))) return false
  if (!('run' in step)) return 'fault' in step || 'traffic' in step
  if (step.refusal || reportsRefusal(output)) return false
  const script = withoutDryRuns(run.check, step.run)
  if (REPLACES_PODS.test(script)) return true
  if (APPLIES_FILES.test(script) || CHANGES_RELEASE.test(script))
    return changesMadeBy(performed).length > 0 || !testsIdempotence(run, step.run)
  return CHANGES_OBJECTS.test(script)
}
