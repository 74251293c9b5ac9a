/** The schema of `kind: Figure`. docs/exercise-reference.md describes each field. */
import { z } from 'zod'
import { imageRule } from '#engine/check/config/images-schema.ts'
import { requestRate } from '#engine/check/config/traffic-schema.ts'
import { bytes, duration, milliCpu } from '#engine/check/schema/scalars.ts'
import { ADD_ON_NAMES } from '#engine/cluster/presets/add-ons.ts'
import { hours } from '#engine/std/time.ts'
import { FIGURE_PICTURE_NAMES, PICTURE_OPTION_NAMES } from '../../pictures/names.ts'
import type { PictureOptions } from '../../pictures/picture.ts'
import { conditions, identifier, labels, reading, scalar, text } from './common-schema.ts'
import { pipelineSchema, storeSchema } from './pipeline-and-store-schema.ts'
import { loopSchema, sequenceSchema } from './sequence-and-loop-schema.ts'

const period = duration.refine((millis) => millis <= hours(1), 'must be at most 1h')
const speed = z.number().min(0.0001).max(200)

const step = z.union([
  z.string(),
  z.partialRecord(
    z.enum(['crash', 'powerOff', 'powerOn', 'cutOff', 'reconnect', 'stop', 'start', 'addNode']),
    z.string(),
  ),
])

const steps = z.array(step).max(20)

const node = z.strictObject({
  zone: z.string().optional(),
  cpu: milliCpu.optional(),
  memory: bytes.optional(),
  labels: labels.default({}),
})

const cluster = z.strictObject({
  nodes: z.union([z.int().min(1).max(4), z.array(node).min(1).max(4)]).optional(),
  preset: z.enum(['cloud', 'control-plane', 'three-control-planes']).optional(),
  seed: z.int().default(1),
  addOns: z.array(z.enum(ADD_ON_NAMES)).default([]),
  images: z.array(imageRule).default([]),
  setup: steps.default([]),
})

const client = z.strictObject({
  name: identifier.default('client'),
  label: text.optional(),
  from: z.string().optional(),
  service: z.string().optional(),
  pod: z.string().optional(),
  keepsAddress: z.boolean().default(false),
  command: z.string().optional(),
  port: z.int().min(1).max(65535).default(80),
  path: z.string().optional(),
  takes: period.default(0),
  /** The source starts with the warm-up. The requests that the figure draws and counts are then a sample of it. */
  rate: requestRate.optional(),
  timeout: period.refine((millis) => millis > 0, 'must be more than 0s').optional(),
  show: z.enum(['address', 'response']).optional(),
})

const pictureOptions = z
  .strictObject({
    ...Object.fromEntries(PICTURE_OPTION_NAMES.map((name) => [name, scalar.transform(String).optional()])),
    attempt: z.int().min(0).optional(),
    system: z.boolean().optional(),
  })
  .transform((options) => options as PictureOptions)

const picture = z.strictObject({
  name: z.enum(FIGURE_PICTURE_NAMES),
  options: pictureOptions.prefault({}),
  sequence: sequenceSchema.optional(),
  'control-loop': loopSchema.optional(),
  pipeline: pipelineSchema.optional(),
  store: storeSchema.optional(),
  board: z.boolean().default(false),
  live: z.boolean().default(true),
  pace: period.prefault('750ms'),
  repeat: z.boolean().default(false),
  height: z.int().min(0).max(600).optional(),
})

const option = z.strictObject({
  label: text,
  value: z.unknown().optional(),
  object: z.string().optional(),
  steps: steps.default([]),
  picture: pictureOptions.optional(),
})

const setting = z.strictObject({
  name: identifier,
  label: text,
  object: z.string().optional(),
  field: z.string().optional(),
  rateOf: identifier.optional(),
  pictureOption: z.enum(PICTURE_OPTION_NAMES).optional(),
  options: z
    .array(z.union([scalar, option]))
    .min(2)
    .max(12),
  initial: scalar.optional(),
  slider: z.boolean().default(false),
  restart: z.boolean().default(false),
  press: identifier.optional(),
})

const button = z.strictObject({
  name: identifier,
  label: text,
  steps: steps.default([]),
  picture: pictureOptions.optional(),
  pods: z.string().default(''),
  onPods: z.boolean().default(false),
  waitFor: conditions.optional(),
  restart: z.boolean().default(false),
  undo: z.strictObject({ label: text, steps, final: z.boolean().optional() }).optional(),
})

const counter = z.strictObject({
  measure: z.string(),
  label: text,
  unit: text.default(''),
  badIf: scalar.optional(),
})

/**
 * `open` counts requests, `shutdown` is the stage of termination, `file:` is the file's last line, and `cpu` and
 * `memory` are the use of the limit.
 */
const podDetail = z
  .string()
  .regex(
    /^(version|ip|restarts|served|open|probes|shutdown|claim|cpu|memory|label:.+|path:.+|file:\/.+)$/,
    'must be version, ip, restarts, served, open, probes, shutdown, claim, cpu, memory, label:KEY, path:PATH or file:/PATH',
  )

/**
 * `disks` are those that it can reach (○) or holds (●), `file:` says whether it has the file, and `cpu` and
 * `memory` are what is requested.
 */
const nodeDetail = z
  .string()
  .regex(
    /^(zone|cpu|memory|disks|taints|label:.+|file:\/.+)$/,
    'must be zone, cpu, memory, disks, taints, label:KEY or file:/PATH',
  )

/**
 * A group draws its eight oldest objects. Claims are disks, wired to their Pods, with the last line of `file`.
 * Other objects turn red if an entry of `badIf` holds.
 */
const shownObjects = z.strictObject({
  badIf: z.array(conditions).default([]),
  resource: z.string(),
  namespace: z.string().default('default'),
  label: text,
  name: z.string().optional(),
  labels: labels.default({}),
  path: z.string().optional(),
  file: z.string().optional(),
  missing: text.optional(),
})

const nodeNote = z.strictObject({
  pods: z.int().min(0),
  node: z.string().optional(),
  text,
  bad: z.boolean().default(false),
})

const shownStep = z.strictObject({
  label: text,
  when: conditions,
  only: conditions.default({}),
  gap: z.boolean().default(false),
})

const show = z.strictObject({
  picture: picture.optional(),
  board: z.boolean().default(true),
  timeline: z.boolean().default(true),
  only: z.string().default(''),
  pods: z.array(podDetail).max(3).default([]),
  nodes: z.array(nodeDetail).max(3).default([]),
  nodeNotes: z.array(nodeNote).max(8).optional(),
  objects: z.array(shownObjects).max(2).default([]),
  groups: z
    .array(z.strictObject({ label: text, pods: z.string() }))
    .max(3)
    .default([]),
  steps: z.array(shownStep).max(8).default([]),
  volume: z.string().startsWith('/').optional(),
  selector: z.boolean().default(false),
  colorBy: podDetail.default('version'),
  rows: z.int().min(1).max(4).default(1),
  columns: z.int().min(1).max(8).optional(),
  pending: z.boolean().default(false),
  events: z.boolean().default(false),
  highlightOutput: z.boolean().default(false),
  /** Drawn instead of Pods. A client's line leads to the node that its `command` names, or else to the leader. */
  members: z.enum(['roles', 'logs']).optional(),
  /** Each has its state and the last line of its log. `lanes` are then containers. */
  containers: z.int().min(0).max(4).default(0),
  /** A client's `command` is drawn to the serving API servers in turn. */
  components: z
    .array(z.enum(['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd']))
    .max(4)
    .default([]),
  workers: z.boolean().default(true),
  lanes: z.int().min(0).max(12).default(0),
  /** Each Pod of a Job gets a numbered lane with its scheduled time, its wait and its outcome. */
  runs: text.optional(),
  chart: z
    .array(
      z.strictObject({
        measure: z.string(),
        label: text,
        max: z.number().positive(),
        line: z.union([z.string(), z.number()]).optional(),
      }),
    )
    .max(2)
    .default([]),
  output: z.int().min(0).max(6).default(0),
  code: z.boolean().default(true),
  results: z.boolean().default(false),
})

const claimStep = z.union([
  z.literal('finish'),
  z.strictObject({ choose: z.record(z.string(), scalar) }),
  z.strictObject({ press: identifier }),
  z.strictObject({ wait: period }),
  z.strictObject({ until: conditions }),
  z.strictObject({ expect: conditions }),
])

export const figureSchema = z.strictObject({
  apiVersion: z.literal('kubefold/v1'),
  kind: z.literal('Figure'),
  title: text,
  cluster: cluster.prefault({}),
  file: z
    .string()
    .regex(/^\w[\w-]*\.yaml$/, 'must be a name such as web.yaml')
    .default('web.yaml'),
  warmUp: period.prefault('30s'),
  prepare: steps.default([]),
  duration: period.optional(),
  speed: speed.default(1),
  clients: z.array(client).max(3).default([]),
  settings: z.array(setting).default([]),
  buttons: z.array(button).default([]),
  readings: z.record(identifier, reading).default({}),
  counters: z.array(counter).max(4).default([]),
  show: show.prefault({}),
  narration: z.array(z.strictObject({ when: conditions.default({}), text, speed: speed.optional() })).default([]),
  claims: z.array(z.strictObject({ says: z.string(), steps: z.array(claimStep) })).default([]),
})

export type FigureFile = z.output<typeof figureSchema>
