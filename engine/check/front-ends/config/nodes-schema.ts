/** The schema of `cluster.nodes` in `kubefold.yaml`. */
import * as z from 'zod'
import { labelValue, qualifiedName } from '../../../api/validate/formats.ts'
import { MAX_NODES } from '../../../cluster/max-nodes.ts'
import { AUTOSCALE_DEFAULTS } from '../../../cluster/node-pools/state.ts'
import { formatDuration } from '../../../std/duration.ts'
import { hours } from '../../../std/time.ts'
import type { NodePool, NodeTaint } from '../../model/config.ts'
import { didYouMean } from '../../schema/did-you-mean.ts'
import { reject } from '../../schema/problems.ts'
import { bytes, duration, formatted, looseString, milliCpu, quantity } from '../../schema/scalars.ts'
import { definedFields } from './traffic-schema.ts'

const EFFECTS = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'] as const
const NAME_RULE = 'at most 63 letters, digits, "-", "_" and ".", with a letter or digit at each end'

const key = formatted(qualifiedName, 'a key', `Use an optional prefix such as example.com/, then ${NAME_RULE}.`)
const value = looseString.pipe(formatted(labelValue, 'a label value', `Use ${NAME_RULE}.`))

function parseTaint(text: string, context: z.core.ParsePayload): NodeTaint {
  // `dedicated=gpu:NoSchedule` or `dedicated:NoSchedule`. The two validators below return lists of errors.
  const [, name = '', content = '', effect = ''] = /^([^=:]+)(?:=([^=:]*))?:([^=:]+)$/.exec(text) ?? []
  if (qualifiedName(name).length + labelValue(content).length > 0)
    return reject(context, `"${text}" is not a taint`, 'Write key=value:Effect or key:Effect, as for kubectl taint.')
  if (EFFECTS.some((known) => known === effect)) return { key: name, ...(content && { value: content }), effect }
  const fix = didYouMean(effect, EFFECTS) ?? `Use one of ${EFFECTS.join(', ')}.`
  return reject(context, `"${effect}" is not a taint effect`, fix)
}

const taint = z.union([
  z.string().transform(parseTaint),
  z
    .strictObject({
      key: key.meta({ description: 'The key of the taint.', examples: ['dedicated'] }),
      value: value.optional().describe('The value of the taint.'),
      effect: z.enum(EFFECTS).describe('The effect on Pods that do not tolerate the taint.'),
    })
    .transform(({ key, value, effect }): NodeTaint => ({ key, ...(value && { value }), effect })),
])

/** The resources that have a field of their own in a node pool, with the name of that field. */
const OWN_FIELDS = new Map([
  ['cpu', 'cpu'],
  ['memory', 'memory'],
  ['pods', 'pods'],
  ['ephemeral-storage', 'ephemeralStorage'],
])

const resourceName = key.check((context) => {
  const field = OWN_FIELDS.get(context.value)
  if (field) reject(context, 'is not an extended resource', `Set the field "${field}" of the node pool instead.`)
})

const nodeCpu = milliCpu.check((context) => {
  if (context.value === 0) reject(context, 'must be more than 0', 'Write a quantity such as 2 or 500m.')
})

const autoscaleDuration = (field: 'startup' | 'unneededTime' | 'delayAfterAdd', description: string) =>
  duration
    .transform((time, context) =>
      time <= hours(24) ? Math.round(time) : reject(context, 'is longer than a day', 'Use at most 24h.'),
    )
    .optional()
    .describe(`${description} Default: \`${formatDuration(AUTOSCALE_DEFAULTS[field])}\`.`)

const autoscale = z
  .strictObject({
    min: z
      .int()
      .min(0)
      .max(MAX_NODES)
      .meta({ description: 'The size below which the pool does not shrink.', examples: [1] }),
    max: z
      .int()
      .min(1)
      .max(MAX_NODES)
      .meta({ description: 'The size above which the pool does not grow.', examples: [8] }),
    startup: autoscaleDuration('startup', 'The time from the request for a node until it joins the cluster.'),
    unneededTime: autoscaleDuration('unneededTime', 'How long a node is unneeded before it is removed.'),
    utilizationThreshold: z.number().min(0).max(1).optional().meta({
      description: 'A node is needed if its Pods request more than this fraction of its CPU or memory.',
      default: AUTOSCALE_DEFAULTS.utilizationThreshold,
    }),
    delayAfterAdd: autoscaleDuration('delayAfterAdd', 'How long no node is removed after the pool has grown.'),
  })
  .transform((fields, context) => {
    const { min, max } = fields
    if (min > max)
      return reject(context, `${min} is more than max, which is ${max}`, 'Lower min, or raise max.', ['min'])
    return definedFields(fields)
  })

function initialCount(count: number | undefined, range: NodePool['autoscale'], context: z.core.ParsePayload): number {
  const { min = 1, max = MAX_NODES } = range ?? {}
  if (count === undefined) return Math.max(1, min)
  if (count >= min && count <= max) return count
  if (!range)
    return reject(context, 'must be at least 1, but is 0', 'Only a pool with autoscale can start without nodes.', [
      'count',
    ])
  return reject(context, `${count} is outside the range of autoscale`, `Use a count from ${min} to ${max}.`, ['count'])
}

const nodePool = z
  .strictObject({
    count: z.int().min(0).max(MAX_NODES).optional().meta({
      description:
        'The number of nodes in the pool. With `autoscale`, the number at the start, and by default at least `min`.',
      default: 1,
    }),
    cpu: nodeCpu.prefault(4).describe('The CPU of each node.'),
    memory: bytes.prefault('16Gi').describe('The memory of each node.'),
    ephemeralStorage: bytes
      .optional()
      .meta({ description: 'The ephemeral storage of each node.', examples: ['100Gi'] }),
    pods: z.int().min(1).optional().describe('The maximum number of Pods on each node.'),
    zones: z
      .array(value)
      .optional()
      .meta({ description: 'The nodes are spread over these zones in turn.', examples: [['a', 'b', 'c']] }),
    labels: z
      .record(key, value)
      .optional()
      .meta({ description: 'The labels of each node.', examples: [{ 'kubernetes.io/arch': 'arm64' }] }),
    taints: z
      .array(taint)
      .optional()
      .meta({
        description: 'The taints of each node, as objects or as `key=value:Effect`.',
        examples: [['dedicated=gpu:NoSchedule']],
      }),
    resources: z
      .record(resourceName, quantity)
      .optional()
      .meta({ description: 'Extended resources and huge pages of each node.', examples: [{ 'nvidia.com/gpu': 1 }] }),
    autoscale: autoscale.optional().describe('Adds and removes nodes as Cluster Autoscaler does.'),
  })
  .transform(
    (
      { count, cpu, memory, ephemeralStorage, pods, zones = [], labels = {}, taints = [], resources = {}, autoscale },
      context,
    ): NodePool => ({
      count: initialCount(count, autoscale, context),
      milliCpu: cpu,
      memoryBytes: memory,
      ...(ephemeralStorage !== undefined && { ephemeralBytes: ephemeralStorage }),
      ...(pods !== undefined && { pods }),
      zones,
      labels,
      taints,
      resources,
      ...(autoscale && { autoscale }),
    }),
  )

export const nodePools = z
  .array(nodePool)
  .min(1)
  .transform((pools, context) => {
    if (pools.every(({ count }) => count === 0))
      return reject(context, 'has no node to start with', 'Give one pool a count of at least 1, for CoreDNS.')
    const total = pools.reduce((sum, { count, autoscale }) => sum + (autoscale?.max ?? count), 0)
    return total <= MAX_NODES ? pools : reject(context, `has ${total} nodes in all`, `Use at most ${MAX_NODES}.`)
  })
