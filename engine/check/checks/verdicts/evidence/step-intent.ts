/**
 * Tells whether a step is meant to disturb the application. `kubectl scale` is, and `kubectl get` is not. Nor is a command that the API
 * server refuses, or an `apply` that tests whether a second one leaves everything alone.
 *
 * Parses text from: the API server.
 */
import type { AnsweredRequest } from '../../../../cluster/terminal/client-log.ts'
import type { CelCondition } from '../../../../conditions/expression.ts'
import { visibleObjects } from '../../../../conditions/functions/objects.ts'
import { allNodes, isCallOf, stringLiteral } from '../../../../conditions/functions/syntax.ts'
import { keysIn } from '../../../../conditions/partial/partial-object.ts'
import { termsOf } from '../../../../conditions/terms.ts'
import { type CheckFile, conditionsOf, type Expectation, type Step, trafficQueriesOf } from '../../file/check-file.ts'
import type { CheckRun } from '../../run/check-run.ts'
import type { PerformedStep } from '../../run/performed-steps.ts'
import { changesMadeBy } from './disturbed-objects.ts'
import { isAnyOf, type ToolCommand, toolCommandsIn, toolCommandsOfStep } from './tool-commands.ts'

const ofKubectl = (...subcommands: readonly string[]): readonly string[] => subcommands.map((one) => `kubectl ${one}`)

const REPLACES_PODS = ofKubectl('set image', 'set env', 'set resources', 'rollout restart', 'rollout undo')
const CHANGES_OBJECTS = [
  ...ofKubectl('create', 'delete', 'set', 'patch', 'label', 'annotate'),
  ...ofKubectl('scale', 'autoscale', 'rollout resume', 'taint', 'cordon', 'drain'),
]
const APPLIES_FILES = ofKubectl('apply', 'replace')
const CHANGES_RELEASE = ['helm upgrade', 'helm rollback']
const ENTERS_CONTAINER_OR_NODE = [...ofKubectl('exec', 'cp', 'debug', 'attach'), 'ssh']

const hasCommand = (commands: readonly ToolCommand[], names: readonly string[]): boolean =>
  commands.some((command) => isAnyOf(command, names))

const hasFlag = ({ args }: ToolCommand, ...flags: readonly string[]): boolean =>
  args.some((argument) => flags.some((flag) => argument.startsWith(flag)))

/**
 * Whether the script always runs a command that is meant to replace Pods, such as `kubectl set image` or
 * `helm upgrade`. In `grep -q ready state || kubectl rollout restart …`, it may not run, and the author allows for
 * that.
 */
export function isRelease(script: string): boolean {
  const unconditional = toolCommandsIn(script).filter(({ isConditional }) => !isConditional)
  return hasCommand(unconditional, [...REPLACES_PODS, ...CHANGES_RELEASE])
}

/** Whether the step is a release, or takes a node away. Other steps may well be about Services or policies. */
export function isMeantToReplacePods(step: Step): boolean {
  if ('run' in step)
    return !step.refusal && (isRelease(step.run) || hasCommand(toolCommandsIn(step.run), ['kubectl drain']))
  return 'fault' in step && ['NodeDrain', 'NodeCrash'].includes(step.fault)
}

const mayChangeServer = (command: ToolCommand): boolean =>
  isAnyOf(command, ['curl']) && hasFlag(command, '-X', '-d', '--data', '--request')

/** Whether the script may have an effect that leaves no write in the API, as `kubectl exec web -- kill 1` has. */
export const actsOutsideApi = (script: string): boolean =>
  toolCommandsIn(script).some((command) => isAnyOf(command, ENTERS_CONTAINER_OR_NODE) || mayChangeServer(command))

/**
 * Whether the expectation has a deadline by which `rolledOut()` should be true. For a `when`, that is tested in its
 * last condition, the `then`.
 */
export function awaitsRollout(expectation: Expectation): boolean {
  const awaited = 'within' in expectation ? conditionsOf(expectation).at(-1)?.source : undefined
  if (!awaited || !('root' in awaited)) return false
  return termsOf(awaited.root, true).some(
    ({ node, expected }) => expected && allNodes(node).some((part) => isCallOf(part, 'rolledOut')),
  )
}

export const measuresTraffic = (expectation: Expectation): boolean => trafficQueriesOf(expectation).length > 0

/** The functions, variables, fields and keys that a condition reads. */
function namesReadBy({ source }: CelCondition): readonly string[] {
  if (!('root' in source)) return keysIn(source.fields)
  return allNodes(source.root).flatMap((node) => ('name' in node ? node.name : (stringLiteral(node) ?? [])))
}

/** The names by which a condition can tell that an object was written again, or that a container was restarted. */
const SHOWS_HISTORY = /^(?:at|uid|resourceVersion|restartCount|replicasets)$|generation|revision/i

/**
 * Whether the expectation may say that something stays as it was. A step without any effect is then just what the Check
 * hopes for.
 */
const comparesWithBefore = (expectation: Expectation): boolean =>
  expectation.is === 'converges' ||
  expectation.is === 'steady' ||
  conditionsOf(expectation)
    .flatMap(namesReadBy)
    .some((name) => SHOWS_HISTORY.test(name))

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
  if (check.expect.some(comparesWithBefore)) return true
  const scripts = check.steps.flatMap((step) => ('run' in step ? step.run : []))
  const isRepeated = scripts.filter((other) => other === script).length > 1
  const bringsValue = !isRepeated && toolCommandsIn(script).some((command) => hasFlag(command, '--set'))
  const waitsForRollout =
    check.expect.some(awaitsRollout) || hasCommand(scripts.flatMap(toolCommandsIn), ['kubectl rollout status'])
  if (bringsValue || waitsForRollout) return false
  // With an autoscaler, the Check may test that an apply leaves the number of replicas alone. It would reset that
  // number if the manifests stated it.
  if (visibleObjects(initial, 'horizontalpodautoscalers.autoscaling').length > 0) return true
  // A Check that measures requests wants to see what a rollout does to them, so its step was meant to start one.
  if (check.expect.some(measuresTraffic)) return false
  return isRepeated || repeatsInstallation(check, script)
}

const isDryRun = (command: ToolCommand): boolean => hasFlag(command, '--dry-run') && !hasFlag(command, '--dry-run=none')

/**
 * The status codes of a refusal: 403 for forbidden, 422 for invalid, and 429 for an eviction that a PodDisruptionBudget
 * does not allow. A ValidatingAdmissionPolicy may also choose 401 or 413.
 */
const REFUSAL_CODES = [401, 403, 413, 422, 429]

/**
 * Whether the API server refused the request. A webhook is recognised by its message, because it may deny with any
 * code. Its default is 400, which otherwise means a mistake in the request.
 */
const isRefused = ({ code, error }: AnsweredRequest): boolean =>
  REFUSAL_CODES.includes(code) || error.includes('denied the request')

/**
 * Whether a command of the step failed with a refusal. A client may also get past a refusal, as a drain does when it
 * repeats an eviction. Only the last answer is logged then.
 */
const wasRefused = ({ calls }: PerformedStep): boolean =>
  calls.some(({ exitCode, requests }) => exitCode !== 0 && requests.some(isRefused))

/**
 * Whether the author expects the step to have an effect. That is so for a fault, a change of traffic, and a command
 * that changes objects, unless it is refused, is a dry run, or tests that a second `apply` changes nothing.
 */
export function isMeantToDisturb(run: CheckRun, performed: PerformedStep): boolean {
  const { step } = performed
  // With `mayFail`, the author allows the step to do nothing, but a test of requests or of a rollout needs it to do something.
  if (step.mayFail && !run.check.expect.some((one) => measuresTraffic(one) || awaitsRollout(one))) return false
  if (!('run' in step)) return 'fault' in step || 'traffic' in step
  if (step.refusal || wasRefused(performed)) return false
  // A dry run tests admission, or prints a manifest for the next command. A Check with traffic watches what its steps really do.
  const commands = toolCommandsOfStep(performed).filter((command) => run.check.traffic || !isDryRun(command))
  if (hasCommand(commands, REPLACES_PODS)) return true
  if (hasCommand(commands, [...APPLIES_FILES, ...CHANGES_RELEASE]))
    return changesMadeBy(performed).length > 0 || !testsIdempotence(run, step.run)
  return hasCommand(commands, CHANGES_OBJECTS)
}
