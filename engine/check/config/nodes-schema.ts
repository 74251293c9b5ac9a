/** The schema of `cluster.nodes` in `kubefold.yaml`. */

import * as z from 'zod'
import { labelValue, qualifiedName } from '../../api/validate/formats.ts'
import { ARCH_LABEL } from '../../api/well-known-names.ts'
import { MAX_NODES } from '../../cluster/max-nodes.ts'
import { AUTOSCALE_DEFAULTS } from '../../cluster/node-pools/state.ts'
import { didYouMean } from '../../std/did-you-mean.ts'
import { formatDuration } from '../../std/duration.ts'
import { hours } from '../../std/time.ts'
import type { NodePool, NodeTaint } from '../model/applications/config.ts'
import { reject } from '../schema/problems.ts'
import { bytes, duration, formatted, looseString, milliCpu, quantity } from '../schema/scalars.ts'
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
      key: key.meta({ description: 'The key of the taint, which a toleration must match.', examples: ['dedicated'] }),
      value: value
        .optional()
        .meta({ description: 'The value of the taint. A taint does not need one.', examples: ['gpu'] }),
      effect: z
        .enum(EFFECTS)
        .meta({ description: 'What happens to Pods that do not tolerate the taint.', examples: ['NoSchedule'] }),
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

const autoscaleDuration = (field: 'startup' | 'unneededTime' | 'delayAfterAdd', description: string, example: string) =>
  duration
    .transform((time, context) =>
      time <= hours(24) ? Math.round(time) : reject(context, 'is longer than a day', 'Use at most 24h.'),
    )
    .optional()
    .meta({
      description: `${description} Default: \`${formatDuration(AUTOSCALE_DEFAULTS[field])}\`.`,
      examples: [example],
    })

const autoscale = z
  .strictObject({
    min: z
      .int()
      .min(0)
      .max(MAX_NODES)
      .meta({ description: 'The smallest number of nodes to which the pool can shrink.', examples: [1] }),
    max: z
      .int()
      .min(1)
      .max(MAX_NODES)
      .meta({ description: 'The largest number of nodes to which the pool can grow.', examples: [8] }),
    startup: autoscaleDuration(
      'startup',
      'How long a new node takes to join the cluster after the autoscaler has asked for it. The default is a guess, so measure it at your provider.',
      '3m',
    ),
    unneededTime: autoscaleDuration(
      'unneededTime',
      'How long a node must be unneeded before the autoscaler removes it.',
      '5m',
    ),
    utilizationThreshold: z
      .number()
      .min(0)
      .max(1)
      .optional()
      .meta({
        description:
          'The autoscaler keeps a node whose Pods request more than this fraction of its CPU or of its memory.',
        examples: [0.7],
        default: AUTOSCALE_DEFAULTS.utilizationThreshold,
      }),
    delayAfterAdd: autoscaleDuration(
      'delayAfterAdd',
      'How long the autoscaler waits after it has added a node, before it removes any.',
      '5m',
    ),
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
    count: z
      .int()
      .min(0)
      .max(MAX_NODES)
      .optional()
      .meta({
        description:
          'The number of nodes in this pool. With `autoscale`, it is the number at the start. If you leave it out there, the pool starts with at least `min` nodes.',
        examples: [3],
        default: 1,
      }),
    cpu: nodeCpu.prefault(4).meta({ description: 'The CPU of each node, in cores or millicores.', examples: [8] }),
    memory: bytes
      .prefault('16Gi')
      .meta({ description: 'The amount of memory that each node has.', examples: ['32Gi'] }),
    ephemeralStorage: bytes.optional().meta({
      description: 'The local disk space of each node, which Pods request as `ephemeral-storage`.',
      examples: ['100Gi'],
    }),
    pods: z
      .int()
      .min(1)
      .optional()
      .meta({ description: 'The largest number of Pods that each node can run.', examples: [58] }),
    zones: z
      .array(value)
      .optional()
      .meta({
        description:
          'The zones of the pool. The first node goes into the first zone, the second node into the second zone, and so on in turn.',
        examples: [['a', 'b', 'c']],
      }),
    labels: z
      .record(key, value)
      .optional()
      .meta({
        description: 'Labels that each node has, for node selectors and node affinity.',
        examples: [{ [ARCH_LABEL]: 'arm64' }],
      }),
    taints: z
      .array(taint)
      .optional()
      .meta({
        description:
          'Taints that each node has. Write each one as `key=value:Effect`, as for `kubectl taint`, or as a mapping with the fields below.',
        examples: [['dedicated=gpu:NoSchedule']],
      }),
    resources: z
      .record(resourceName, quantity)
      .optional()
      .meta({
        description: 'Further resources that each node offers, such as GPUs or huge pages.',
        examples: [{ 'nvidia.com/gpu': 1 }],
      }),
    autoscale: autoscale.optional().meta({
      description: 'Lets the pool grow and shrink, as it would under Cluster Autoscaler.',
      examples: [{ min: 1, max: 8 }],
    }),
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
