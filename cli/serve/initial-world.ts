/** The flags of `kubefold serve` that describe the cluster, and the world that they give. */
import { nodes } from '../../engine/cluster/presets/cluster.ts'
import { CONTROLLER_NAMES, controllerWarnings, unknownController } from '../../engine/cluster/presets/components.ts'
import { HOME_FILES, PRESETS } from '../../engine/cluster/presets/presets.ts'
import { shapedWorld } from '../../engine/cluster/presets/shaped.ts'
import { run } from '../../engine/cluster/run.ts'
import type { World } from '../../engine/cluster/world.ts'
import { EPOCH, type Millis, minutes } from '../../engine/std/time.ts'
import { type Flag, type ParsedArgs, UsageError } from '../command.ts'
import { unknownName } from '../suggest.ts'
import { createWorld, presetOf, seedOf, WORLD_FLAGS } from '../world-flags.ts'

const MAX_NODES = 5000

export const CLUSTER_FLAGS: Readonly<Record<string, Flag>> = {
  ...WORLD_FLAGS,
  nodes: { value: 'N', help: `The number of nodes, from 0 to ${MAX_NODES}. Each has 2 CPUs and 4 GiB.` },
  controllers: {
    value: 'LIST',
    isList: true,
    isRepeatable: true,
    completion: CONTROLLER_NAMES,
    help: "The controllers to run, as for kube-controller-manager: '*' for the default ones, 'foo' to add one, '-foo' to remove one.",
  },
  'no-scheduler': { help: 'Do not run the scheduler. Pods stay Pending until a client binds them.' },
  'api-only': { help: 'Run only the API server, without controllers, scheduler or nodes.' },
}

const SHAPE_FLAGS = ['nodes', 'controllers', 'no-scheduler', 'api-only']

const CONFLICTS: readonly (readonly [flag: string, other: string, fix: string])[] = [
  ['api-only', 'controllers', 'To run only some controllers, use --controllers with --no-scheduler and --nodes 0'],
  ['api-only', 'nodes', 'To run nodes without controllers, use --nodes with --controllers= and --no-scheduler'],
  ['api-only', 'preset', 'Remove one'],
  ['nodes', 'preset', 'Both set the number of nodes: remove one'],
]

function requireCompatible(args: ParsedArgs): void {
  const isGiven = (flag: string): boolean => args.given.includes(flag)
  for (const [flag, other, fix] of CONFLICTS)
    if (isGiven(flag) && isGiven(other)) throw new UsageError(`--${flag} cannot be combined with --${other}. ${fix}`)
  const { nodes: _nodes, files: _files, ...special } = PRESETS[presetOf(args)]!
  const flag = SHAPE_FLAGS.find(isGiven)
  if (flag && Object.keys(special).length > 0)
    throw new UsageError(
      `--${flag} cannot be combined with --preset ${presetOf(args)}. Use --nodes instead of --preset`,
    )
}

function controllersOf(args: ParsedArgs): readonly string[] | undefined {
  if (!args.given.includes('controllers')) return undefined
  const items = args.list('controllers').flatMap((list) => list.split(',').flatMap((item) => item.trim() || []))
  const unknown = unknownController(items)
  if (unknown !== undefined)
    throw new UsageError(`--controllers: ${unknownName('controller', unknown, CONTROLLER_NAMES)}`)
  for (const warning of controllerWarnings(items)) console.error(`Warning: --controllers: ${warning}.`)
  return items
}

function nodeCountOf(args: ParsedArgs): number {
  if (args.given.includes('nodes')) return args.number('nodes', { min: 0, max: MAX_NODES })
  return args.isSet('api-only') ? 0 : PRESETS[presetOf(args)]!.nodes
}

function startWorld(args: ParsedArgs, now: Millis): World {
  if (!SHAPE_FLAGS.some((flag) => args.given.includes(flag))) return createWorld(args, now)
  return shapedWorld({
    seed: seedOf(args),
    now,
    files: HOME_FILES,
    machines: nodes(nodeCountOf(args)),
    apiOnly: args.isSet('api-only'),
    controllers: controllersOf(args),
    scheduler: !args.isSet('no-scheduler'),
  })
}

/** Starts the cluster a minute in the past, so that its nodes are Ready and its clock matches the client's. */
export async function initialWorld(args: ParsedArgs): Promise<World> {
  requireCompatible(args)
  return run(startWorld(args, Date.now() - EPOCH - minutes(1)), Date.now() - EPOCH)
}

/** `a simulated cluster with 3 nodes (preset three-nodes, seed 1)` */
export function clusterText(args: ParsedArgs, { machines: { size }, seed }: World): string {
  if (args.isSet('api-only')) return `a simulated API server without controllers or nodes (seed ${seed})`
  const preset = SHAPE_FLAGS.some((flag) => args.given.includes(flag)) ? '' : `preset ${presetOf(args)}, `
  return `a simulated cluster with ${size} ${size === 1 ? 'node' : 'nodes'} (${preset}seed ${seed})`
}
