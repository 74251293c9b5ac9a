/** Performs the steps of a figure's controls and set-up: commands, and faults of containers, nodes and components. */
import type { Pod } from '#engine/api/types.generated.ts'
import type { Fact } from '#engine/cluster/fact.ts'
import { applyAction, type History } from '#engine/cluster/history.ts'
import { nodes } from '#engine/cluster/presets/cluster.ts'
import type { World } from '#engine/cluster/world.ts'
import { validFact } from '#engine/library/facts.ts'
import { killContainers } from '#engine/search/faults/pod-faults.ts'
import { sortedKeys } from '#engine/std/sorted.ts'
import { hours, minutes } from '#engine/std/time.ts'
import type { Figure, Step } from '../file/figure.ts'
import {
  availableMembers,
  faultOf,
  isTerminating,
  leaderName,
  OUTSIDE,
  podStateOf,
  podsMatching,
  qualified,
  shownPods,
} from './objects.ts'
import { typeCommand } from './terminals.ts'

type FaultName = keyof Exclude<Step, string>

const linksOf = (world: World, node: string): readonly (readonly [string, string])[] =>
  [...sortedKeys(world.machines), OUTSIDE].filter((peer) => peer !== node).map((peer) => [node, peer])

/** The target is a node or `all`. */
const nodesWithFault = (world: World, target: string, fault: 'off' | 'cut'): readonly string[] =>
  (target === 'all' ? sortedKeys(world.machines) : [target]).filter((node) => faultOf(world, node) === fault)

/** Nothing happens if the cluster already has this node. */
function addedNode(world: World, name: string): readonly Fact[] {
  const existing = sortedKeys(world.machines)
  if (existing.includes(name)) return []
  const specification = nodes(existing.length + 1).at(-1)!
  if (specification.name !== name) throw new Error(`addNode: the next node is "${specification.name}", not "${name}".`)
  return [{ type: 'machine/added', specification }]
}

const FAULT_FACTS: Readonly<Record<FaultName, (world: World, target: string) => readonly Fact[]>> = {
  crash: (world, pod) => killContainers({ target: qualified(pod), duration: 0 }, world),
  powerOff: (world, machine) => (faultOf(world, machine) === 'off' ? [] : [{ type: 'machine/crashed', machine }]),
  powerOn: (world, target) =>
    nodesWithFault(world, target, 'off').map((machine) => ({ type: 'machine/booted', machine })),
  cutOff: (world, node) => linksOf(world, node).map((between) => ({ type: 'link/cut', between })),
  reconnect: (world, target) =>
    nodesWithFault(world, target, 'cut')
      .flatMap((node) => linksOf(world, node))
      .map((between) => ({ type: 'link/healed', between })),
  addNode: addedNode,
  stop: (_world, client) => [{ type: 'component/crashed', client, restartAfter: hours(24) }],
  start: (_world, client) => [{ type: 'component/started', client }],
}

/** The Pod that `$POD` stands for: the one that was clicked, or else the oldest, preferably a ready one. */
export function targetPod(figure: Figure, world: World, selector = '', clicked?: string): Pod | undefined {
  const live = podsMatching(shownPods(figure, world), selector).filter((pod) => !isTerminating(pod))
  if (clicked !== undefined) return live.find(({ metadata }) => metadata.name === clicked)
  return live.find((pod) => podStateOf(world, pod) === 'ready') ?? live[0]
}

const PLACEHOLDER = /\$(POD|NODE|LEADER|FOLLOWER)\b/g

/** Undefined if a placeholder stands for nothing at present, such as `$LEADER` during an election. */
export function fillPlaceholders(text: string, world: World, pod: Pod | undefined): string | undefined {
  const values: Readonly<Record<string, string | undefined>> = {
    POD: pod?.metadata.name,
    NODE: pod?.spec.nodeName,
    LEADER: leaderName(world),
    FOLLOWER: availableMembers(world).findLast(({ role }) => role !== 'leads')?.name,
  }
  const isComplete = [...text.matchAll(PLACEHOLDER)].every(([, name]) => values[name!] !== undefined)
  return isComplete ? text.replace(PLACEHOLDER, (_whole, name: string) => values[name]!) : undefined
}

function injectFault(history: History, fault: FaultName, target: string): History {
  const facts = FAULT_FACTS[fault](history.world, target)
  return facts.reduce((next, fact) => applyAction(next, validFact(next.world, fact)), history)
}

type CommandRunner = (history: History, line: string) => History

function runSteps(start: History, steps: readonly Step[], pod: Pod | undefined, runCommand: CommandRunner): History {
  let history = start
  const entries = steps.flatMap((step) => Object.entries(typeof step === 'string' ? { command: step } : step))
  for (const [action, written] of entries) {
    const text = fillPlaceholders(written, history.world, pod)
    if (text === undefined) continue
    history = action === 'command' ? runCommand(history, text) : injectFault(history, action as FaultName, text)
  }
  return history
}

/** Long enough for kubectl to send its requests. */
const COMMAND_MILLIS = 150

/** A command that waits, such as a drain, goes on while the figure runs. Its errors are part of what the figure shows. */
export const startSteps = (history: History, steps: readonly Step[], pod?: Pod): History =>
  runSteps(history, steps, pod, (before, line) => typeCommand(before, line, COMMAND_MILLIS).history)

/** Waits for each command, and throws if one fails. */
export const completeSteps = (history: History, steps: readonly Step[], pod?: Pod): History =>
  runSteps(history, steps, pod, (before, line) => {
    const result = typeCommand(before, line, minutes(10))
    if (result.exitCode !== 0) throw new Error(`"${line}" did not succeed: ${result.output}`)
    return result.history
  })
