/**
 * Says whether a Check may tell Pods or nodes apart that have the same labels and state, without naming them. If it
 * cannot, the exhaustive search tries a fault on only one of them. The tests read the text of conditions and commands,
 * and answer yes when in doubt.
 */
import { storeOf } from '../../../../cluster/world.ts'
import type { CelCondition } from '../../../../conditions/expression.ts'
import { listObjects } from '../../../../etcd/store.ts'
import { isLabelSelector } from '../../../../search/faults/target-selector.ts'
import { type CheckFile, conditionsOf, type Step } from '../../file/check-file.ts'
import type { CheckRun } from '../../run/check-run.ts'

const LISTS_PODS_OR_NODES = /\b(pods?|nodes?|runningPods|endpoints|endpointslices?|leases?|events?|objects)\b/i

/** Fields such as `name`, `podIP` and `startedAt`, and the Leases and Events, which name Pods and nodes. */
const READS_IDENTITY = /name|uid|IP|address|cidr|time|At\b|\b(leases?|events?)\b/i

/** An index other than a key, a list that is compared or cut, or a comprehension with an index. */
const READS_ORDER = /\[\s*[^\s'"]|\.(first|last|slice|map|transform\w+|\w*[iI]ndexOf)\(|\(\s*\w+\s*,\s*\w+\s*,/

/** `10.244.1.5`, or `10-244-1-5` as in the DNS name of a Pod. */
const IP_ADDRESS = /\d+[.-]\d+[.-]\d+[.-]\d+/

function readsIdentity({ text: body, listText = '', isPartialObject }: CelCondition): boolean {
  const text = `${listText} ${body}`
  if (IP_ADDRESS.test(text) || text.includes('lostData')) return true
  return LISTS_PODS_OR_NODES.test(text) && (READS_IDENTITY.test(text) || (!isPartialObject && READS_ORDER.test(text)))
}

/** Whether a condition may depend on the name, the address, the age or the position in a list of a Pod or a node. */
export const readsIdentities = ({ expect }: CheckFile): boolean => expect.flatMap(conditionsOf).some(readsIdentity)

/** One line of kubectl or Helm, in which the shell computes nothing. */
const PLAIN_COMMAND = /^(kubectl|helm) (?:'[^']*'|[^'|`$;&{*?\n])*$/

/** These kubectl commands choose one Pod of a workload, as in `kubectl exec deploy/web`. */
const PICKS_A_POD = /\b(exec|cp|logs|debug|attach|port-forward)\b/

/** Whether a step may hit a Pod or a node whose name it does not contain, and spare an equal one. */
function picksTarget(step: Step): boolean {
  if (!('run' in step)) return 'fault' in step && isLabelSelector(step.target) && !step.all
  const lines = step.run.trim().split(/\s*(?:\n|&&)\s*/)
  return lines.some((line) => !PLAIN_COMMAND.test(line) || PICKS_A_POD.test(line) || IP_ADDRESS.test(line))
}

/** Whether a client stays with the Pod that it has reached. */
export const hasStickyClients = ({ check, initial, world }: CheckRun): boolean =>
  (check.traffic ?? []).some(({ keepAlive }) => keepAlive) ||
  [initial.world, world].some((one) =>
    listObjects(storeOf(one), 'services').some(({ spec }) => spec?.sessionAffinity === 'ClientIP'),
  )

export function tellsAllTargetsApart({ check, world }: CheckRun): boolean {
  // Routes, etcd members and node pools depend on more than labels and state.
  if (world.controlPlane ?? world.userControllers ?? world.cloud) return true
  return readsIdentities(check) || check.steps.some(picksTarget)
}
