/** Defines the flags of `kubefold serve` that describe the cluster, and builds the first World from them. */

import { MAX_NODES } from '../../engine/cluster/max-nodes.ts'
import { ADD_ON_NAMES } from '../../engine/cluster/presets/add-ons.ts'
import { nodes } from '../../engine/cluster/presets/cluster.ts'
import { CONTROLLER_NAMES, controllerWarnings, unknownController } from '../../engine/cluster/presets/components.ts'
import { HOME_FILES, PRESETS } from '../../engine/cluster/presets/presets.ts'
import { shapedWorld } from '../../engine/cluster/presets/shaped.ts'
import { act, run } from '../../engine/cluster/run.ts'
import type { World } from '../../engine/cluster/world.ts'
import type { ImageSettings } from '../../engine/images/registry/image-settings.ts'
import { ADD_ON_STARTUP, installAddOns, unknownAddOn } from '../../engine/library/add-ons.ts'
import { sortedValues } from '../../engine/std/sorted.ts'
import { EPOCH, type Millis, minutes } from '../../engine/std/time.ts'
import { type Flag, type ParsedArgs, UsageError } from '../arguments/command.ts'
import { unknownName } from '../arguments/suggest.ts'
import { createWorld, presetOf, seedOf, WORLD_FLAGS } from '../arguments/world-flags.ts'
import { OPTIONAL_PLUGINS, withEnabledPlugins } from './admission-plugins.ts'
import type { Described } from './config.ts'

export const CLUSTER_FLAGS: Readonly<Record<string, Flag>> = {
  ...WORLD_FLAGS,
  config: {
    value: 'FILE',
    completion: 'file',
    example: 'kubefold.yaml',
    help: 'Take the nodes, the image rules and the existing objects from this file, which is a kubefold.yaml as for `kubefold check`.',
  },
  nodes: {
    value: 'N',
    example: '10',
    help: `Simulate N nodes, from 0 to ${MAX_NODES}. Each has 2 CPUs and 4 GiB of memory.`,
  },
  controllers: {
    value: 'LIST',
    isList: true,
    isRepeatable: true,
    completion: CONTROLLER_NAMES,
    example: 'garbagecollector,namespace',
    help: 'Run only these controllers, separated by commas. As for kube-controller-manager, `*` stands for the default ones, `foo` adds one, and `-foo` removes one.',
  },
  'add-ons': {
    value: 'LIST',
    isList: true,
    isRepeatable: true,
    completion: ADD_ON_NAMES,
    example: 'local-path-storage,metrics-server',
    help: `Install add-ons, such as metrics-server. Separate them with commas. The add-ons are ${ADD_ON_NAMES.join(', ')}. The first one that provides storage becomes the default StorageClass.`,
  },
  'enable-admission-plugins': {
    value: 'LIST',
    isList: true,
    isRepeatable: true,
    completion: OPTIONAL_PLUGINS,
    example: 'AlwaysPullImages',
    help: `Turn on admission plugins that are off by default. Separate them with commas. You can choose from ${OPTIONAL_PLUGINS.join(', ')}.`,
  },
  'unknown-images': {
    value: 'MODE',
    completion: ['stand-in', 'fail'],
    example: 'stand-in',
    help: 'Use `stand-in` to let your own images run. An image that kubefold has no model of then runs as a placeholder that listens on its ports and passes its probes. With `fail`, pulling such an image fails. The default is `fail`, or `stand-in` with --config.',
  },
  'no-scheduler': { help: 'Do not run the scheduler. Pods stay Pending until a client binds them.' },
  'api-only': { help: 'Run only the API server. There are no controllers, no scheduler and no nodes.' },
}

/** With one of these, the cluster is built from the flags instead of from a preset. */
const SHAPE_FLAGS = ['nodes', 'controllers', 'no-scheduler', 'api-only']

const isShaped = (args: ParsedArgs): boolean => SHAPE_FLAGS.some((flag) => args.given.includes(flag))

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
  // A cluster that is built from the flags would lose whatever a preset has besides its nodes and files.
  const { nodes: _nodes, files: _files, ...special } = PRESETS[presetOf(args)]!
  const flag = SHAPE_FLAGS.find(isGiven)
  if (flag && Object.keys(special).length > 0)
    throw new UsageError(
      `--${flag} cannot be combined with --preset ${presetOf(args)}. Use --nodes instead of --preset`,
    )
}

const itemsOf = (args: ParsedArgs, flag: string): readonly string[] =>
  args.list(flag).flatMap((list) => list.split(',').flatMap((item) => item.trim() || []))

function addOnsOf(args: ParsedArgs): readonly string[] {
  const names = itemsOf(args, 'add-ons')
  const unknown = unknownAddOn(names)
  if (unknown !== undefined) throw new UsageError(`--add-ons: ${unknownName('add-on', unknown, ADD_ON_NAMES)}`)
  if (names.length > 0 && PRESETS[presetOf(args)]!.bare)
    throw new UsageError(
      `--add-ons cannot be combined with --preset ${presetOf(args)}, which has no cluster. Remove one`,
    )
  return names
}

function withPluginFlag(world: World, args: ParsedArgs): World {
  const flag = 'enable-admission-plugins'
  const names = itemsOf(args, flag)
  const unknown = names.find((name) => !OPTIONAL_PLUGINS.includes(name))
  if (unknown !== undefined) throw new UsageError(`--${flag}: ${unknownName('plugin', unknown, OPTIONAL_PLUGINS)}`)
  if (names.length > 0 && (world.controlPlane || PRESETS[presetOf(args)]!.bare))
    throw new UsageError(
      `--${flag} cannot be combined with --preset ${presetOf(args)}. Set the flag in the manifest of its API server`,
    )
  return withEnabledPlugins(world, names)
}

function controllersOf(args: ParsedArgs): readonly string[] | undefined {
  if (!args.given.includes('controllers')) return undefined
  const items = itemsOf(args, 'controllers')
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

/** How long ago the cluster starts. The controllers' rate limits make thousands of nodes take minutes to become Ready. */
const startOf = (args: ParsedArgs, nodeCount: number): Millis =>
  Date.now() - EPOCH - minutes(nodeCount > 200 ? 6 : 1) - (addOnsOf(args).length > 0 ? ADD_ON_STARTUP + minutes(1) : 0)

const flagsSetNodeCount = (args: ParsedArgs): boolean => args.given.includes('nodes') || args.isSet('api-only')

function startWorld(args: ParsedArgs, described: Described | undefined): World {
  if (!isShaped(args) && !described?.machines) return createWorld(args, startOf(args, 0))
  const machines = (flagsSetNodeCount(args) ? undefined : described?.machines) ?? nodes(nodeCountOf(args))
  return shapedWorld({
    seed: seedOf(args),
    now: startOf(args, machines.length),
    files: HOME_FILES,
    machines,
    apiOnly: args.isSet('api-only'),
    controllers: controllersOf(args),
    scheduler: !args.isSet('no-scheduler'),
  })
}

/** As for `kubefold check`, a Config makes unknown images run as stand-ins. A preset that has settings keeps them. */
function imageSettingsOf(args: ParsedArgs, described: Described | undefined, world: World): ImageSettings | undefined {
  const own = sortedValues(world.machines)[0]?.imageSettings
  if (own && args.text('unknown-images') === undefined)
    return described && { ...own, rules: [...(described.rules ?? []), ...own.rules] }
  const mode = args.text('unknown-images') ?? (described && 'stand-in')
  if (mode === undefined) return undefined
  const rules = described?.rules ?? []
  if (args.text('unknown-images') === 'stand-in') return { unknownImages: 'stand-in', allowsBareNames: true, rules }
  if (mode === 'stand-in' || mode === 'fail') return { unknownImages: mode, rules }
  throw new UsageError(`--unknown-images must be "stand-in" or "fail", not "${mode}"`)
}

/** Starts the cluster in the past, so that its nodes are Ready and its clock matches the client's. */
export async function initialWorld(args: ParsedArgs): Promise<World> {
  requireCompatible(args)
  const file = args.text('config')
  // The checker's loaders are slow to import, so only a run with a Config pays for them.
  const described = file === undefined ? undefined : await (await import('./config.ts')).readDescription(file)
  if (described?.machines && args.given.includes('preset'))
    throw new UsageError(`--preset cannot be combined with the nodes of ${file}. Remove one`)
  const started = installAddOns(withPluginFlag(startWorld(args, described), args), addOnsOf(args))
  if (typeof started === 'string') throw new UsageError(`--add-ons: ${started}`)
  const settings = imageSettingsOf(args, described, started)
  const world = settings ? act(started, { type: 'images/configured', settings }) : started
  const current = run(described?.createObjects(world) ?? world, Date.now() - EPOCH)
  return described && !flagsSetNodeCount(args) ? described.autoscalerFacts.reduce(act, current) : current
}

/** `a simulated cluster with 3 nodes (preset three-nodes, seed 1)` */
export function clusterText(args: ParsedArgs, { machines: { size }, seed }: World): string {
  if (args.isSet('api-only')) return `a simulated API server without controllers or nodes (seed ${seed})`
  const preset = isShaped(args) || args.given.includes('config') ? '' : `preset ${presetOf(args)}, `
  return `a simulated cluster with ${size} ${size === 1 ? 'node' : 'nodes'} (${preset}seed ${seed})`
}
