/**
 * The StatefulSet controller runs Pods with stable identities. By default it creates them in ordinal order, each after
 * the previous one is ready, and deletes and updates them in reverse order.
 *
 * Upstream: pkg/controller/statefulset/{stateful_set,stateful_set_control}.go
 * Left out: `maxUnavailable`, whose feature gate is off, and errors for adopted Pods that lack the set's volumes.
 */

import { controllerOf, isDeleting, type Key, keyFor } from '../../api/object.ts'
import type { Pod, StatefulSet } from '../../api/types.generated.ts'
import type { Change, Command, Controller, View } from '../../client/controller.ts'
import { isPodTerminal } from '../../kinds/core/pod/pod-state.ts'
import { create, doublingBatch, note, remove, update } from '../ask.ts'
import { claim, wantedBy } from '../replicaset/claim.ts'
import { claimOwners, missingClaims } from './claims.ts'
import { isInRange, ordinalOf, podName, startOf } from './identity.ts'
import { podOf, withOwnName } from './pod.ts'
import { forgetOld, historyOf, revisionOf, revisionsOf, templateIn } from './revisions.ts'
import { isAvailable, type Situation, STATEFUL_SETS } from './situation.ts'
import { report } from './status.ts'

const told = ({ set }: Situation, what: 'Create' | 'Update' | 'Delete', pod: string) => {
  const whole = `${what} Pod ${pod} in StatefulSet ${set.metadata.name}`
  return {
    onSuccess: note(set, 'Normal', `Successful${what}`, `${whole} successful`),
    onRefusal: note(set, 'Warning', `Failed${what}`, `${whole} failed error: %s`),
  }
}

const deletion = (situation: Situation, pod: Pod): Command =>
  remove('pods', pod, undefined, told(situation, 'Delete', pod.metadata.name))

function naming(situation: Situation, ordinal: number, pod: Pod): readonly Command[] {
  const named = withOwnName(pod, ordinal)
  return named === pod ? [] : [update('pods', named, told(situation, 'Update', pod.metadata.name))]
}

/** Pods below the partition keep the current revision. */
const isOfCurrent = ({ set }: Situation, ordinal: number): boolean => {
  const { type, rollingUpdate } = set.spec.updateStrategy ?? {}
  if (type !== 'RollingUpdate') return false
  return ordinal < startOf(set) + (rollingUpdate ? (rollingUpdate.partition ?? 0) : (set.status?.currentReplicas ?? 0))
}

/** The status is still updated if the creation fails. */
function creation(situation: Situation, ordinal: number): readonly Command[] {
  const { set, revisions, view } = situation
  const name = podName(set, ordinal)
  const revision = isOfCurrent(situation, ordinal) ? revisions.current : revisions.update
  const body = podOf(set, templateIn(revision), revision.metadata.name, ordinal)
  const otherwise: readonly Command[] = [...report(situation), { do: 'retry' }]
  return [
    ...missingClaims(view, set, name),
    create('pods', set.metadata.namespace, body, { ...told(situation, 'Create', name), otherwise }),
  ]
}

/** The commands for one Pod, and whether later Pods must wait. */
interface Move {
  readonly commands: readonly Command[]
  readonly blocks: boolean
}

const WAIT: Move = { commands: [], blocks: true }

function tend(situation: Situation, ordinal: number, pod: Pod | undefined): Move {
  if (!pod) return { commands: creation(situation, ordinal), blocks: true }
  if (isPodTerminal(pod)) return isDeleting(pod) ? WAIT : { commands: [deletion(situation, pod)], blocks: true }
  const { set, view } = situation
  const missing = pod.status?.phase === 'Pending' ? missingClaims(view, set, pod.metadata.name) : []
  const isWell = !isDeleting(pod) && isAvailable(situation, pod)
  const names = isWell || !isOrdered(set) ? naming(situation, ordinal, pod) : []
  return { commands: [...missing, ...claimOwners(view, set, pod), ...names], blocks: !isWell }
}

const inWave = (commands: readonly Command[], wave: number): readonly Command[] =>
  commands.map((command) => (command.do === 'ask' ? { ...command, batch: wave } : command))

/** Processes items one at a time if ordered, and otherwise in slow-start batches. */
function inTurn<T>(items: readonly T[], ordered: boolean, move: (item: T) => Move): Move {
  const commands: Command[] = []
  for (const [index, item] of items.entries()) {
    const { commands: more, blocks } = move(item)
    commands.push(...(ordered ? more : inWave(more, doublingBatch(index))))
    if (blocks && ordered) return { commands, blocks: true }
  }
  return { commands, blocks: false }
}

const isOrdered = ({ spec }: Pick<StatefulSet, 'spec'>): boolean => spec.podManagementPolicy !== 'Parallel'

/**
 * Deletes a Pod beyond the replica count. With OrderedReady, an unhealthy Pod is deleted only if it is the first
 * unhealthy one.
 */
function condemn(situation: Situation, pod: Pod, firstUnwell: Pod | undefined): Move {
  if (isDeleting(pod)) return WAIT
  if (isOrdered(situation.set) && !isAvailable(situation, pod) && pod !== firstUnwell) return WAIT
  return { commands: [deletion(situation, pod)], blocks: true }
}

/** Deletes the highest-ordinal outdated Pod, once all higher ones are available. */
function replaceOld(situation: Situation, wanted: readonly Pod[]): readonly Command[] {
  const { set, revisions } = situation
  const { type, rollingUpdate } = set.spec.updateStrategy ?? {}
  if (type === 'OnDelete') return []
  const first = startOf(set) + (rollingUpdate?.partition ?? 0)
  for (const pod of wanted.toReversed()) {
    if (ordinalOf(set, pod)! < first) return []
    if (revisionOf(pod) !== revisions.update.metadata.name && !isDeleting(pod)) return [deletion(situation, pod)]
    if (isDeleting(pod) || !isAvailable(situation, pod)) return []
  }
  return []
}

const ascending =
  (set: StatefulSet) =>
  (a: Pod, b: Pod): number =>
    ordinalOf(set, a)! - ordinalOf(set, b)!

function moves(situation: Situation): readonly Command[] {
  const { set, pods, view } = situation
  const ordered = isOrdered(set)
  const inOrder = [...pods].sort(ascending(set))
  const wanted = inOrder.filter((pod) => isInRange(set, ordinalOf(set, pod)!))
  const condemned = inOrder.filter((pod) => !wanted.includes(pod)).toReversed()
  const byOrdinal = new Map(wanted.map((pod) => [ordinalOf(set, pod)!, pod]))
  const ordinals = Array.from({ length: set.spec.replicas ?? 1 }, (_, index) => startOf(set) + index)
  const tending = inTurn(ordinals, ordered, (ordinal) => tend(situation, ordinal, byOrdinal.get(ordinal)))
  if (tending.blocks) return tending.commands
  const owners = condemned.flatMap((pod) => claimOwners(view, set, pod))
  const firstUnwell = [...wanted, ...condemned.toReversed()].find(
    (pod) => isDeleting(pod) || !isAvailable(situation, pod),
  )
  const going = inTurn(condemned, ordered, (pod) => condemn(situation, pod, firstUnwell))
  const commands = [...tending.commands, ...owners, ...going.commands]
  const isWhole = byOrdinal.size === ordinals.length
  return going.blocks || !isWhole ? commands : [...commands, ...replaceOld(situation, wanted)]
}

/** The next sync sees the writes. */
const LOOK_AGAIN: Command = { do: 'lookAgain', after: 0 }

/**
 * With `whenDeleted: Delete`, claims get their owner reference right after the Pod is created, before its Event and the
 * status update.
 */
const tiesClaims = ({ spec }: StatefulSet): boolean =>
  isOrdered({ spec }) && spec.persistentVolumeClaimRetentionPolicy?.whenDeleted === 'Delete'

type Ask = Extract<Command, { do: 'ask' }>

const makesPod = (command: Command): command is Ask =>
  command.do === 'ask' && command.ask.verb === 'create' && command.ask.resource === 'pods'

/** Defers the SuccessfulCreate Event and the status update until the claims have their owner. */
function untiedYet(commands: readonly Command[], rest: readonly Command[]): readonly Command[] {
  const made = commands.filter(makesPod).flatMap(({ onSuccess }) => onSuccess ?? [])
  const told = made.map((note): Command => ({ do: 'record', ...note }))
  const silent = commands.map((command): Command => {
    if (!makesPod(command)) return command
    const { onSuccess: _, ...others } = command
    return others
  })
  return [...silent, { do: 'remember', value: [...told, ...rest] }, LOOK_AGAIN]
}

function tieClaims(view: View, set: StatefulSet, rest: readonly Command[]): readonly Command[] {
  const pods = view.by<Pod>('pods', 'owner', set.metadata.uid)
  const otherwise: readonly Command[] = [...rest.filter((command) => command.do !== 'record'), { do: 'retry' }]
  const ties = pods
    .flatMap((pod) => claimOwners(view, set, pod))
    .map((command): Command => (command.do === 'ask' ? { ...command, otherwise } : command))
  return [{ do: 'remember', value: undefined }, ...ties, ...rest, LOOK_AGAIN]
}

/** The status reflects the state at the start of the sync. */
function reconcile(view: View, key: Key, untold: unknown): readonly Command[] {
  const set = view.get<StatefulSet>(STATEFUL_SETS, key)
  if (!set) return []
  if (untold) return tieClaims(view, set, untold as readonly Command[])
  const history = historyOf(view, set)
  if (history.commands.length > 0) return [...history.commands, LOOK_AGAIN]
  // The revisions of a set that is being deleted with orphaning were already released, and must not be recreated.
  if (set.metadata.finalizers?.includes('orphan') && history.mine.length === 0) return []
  const belongs = (pod: Pod) => ordinalOf(set, pod) !== undefined
  const claimed = claim<Pod>(view, 'pods', set, set.spec.selector, belongs)
  if (claimed.commands.length > 0) return [...claimed.commands, LOOK_AGAIN]
  const revisions = revisionsOf(view, set, history.mine)
  if (!('update' in revisions)) return [...revisions, LOOK_AGAIN]
  const situation: Situation = { view, set, revisions, pods: claimed.mine }
  const commands = isDeleting(set) ? [] : moves(situation)
  const rest = [...report(situation, commands), ...forgetOld(set, revisions, claimed.mine)]
  if (tiesClaims(set) && commands.some(makesPod)) return untiedYet(commands, rest)
  return [...commands, ...rest]
}

const wanting = wantedBy(STATEFUL_SETS)

function keysOfPod({ before, after }: Change, view: View): readonly Key[] {
  const pod = (after ?? before)!
  const owner = controllerOf(pod) ?? (before && controllerOf(before))
  if (owner) return owner.kind === 'StatefulSet' ? [keyFor(pod.metadata.namespace, owner.name)] : []
  return after && !isDeleting(after) && before?.metadata.labels !== after.metadata.labels ? wanting(view, after) : []
}

export const statefulSetController: Controller = {
  name: 'statefulset-controller',
  workers: 5,
  watches: {
    [STATEFUL_SETS]: ({ key }) => [key],
    pods: keysOfPod,
  },
  reconcile,
}
