/**
 * The schema of `kind: Figure`, with the description of each field. docs/exercise-reference.md has an example.
 * measure-names.ts describes the measures, and common-schema.ts the conditions that test them.
 */
import { z } from 'zod'
import { imageRule } from '#engine/check/config/images-schema.ts'
import { requestRate } from '#engine/check/config/traffic-schema.ts'
import { bytes, duration, milliCpu } from '#engine/check/schema/scalars.ts'
import { ADD_ON_NAMES } from '#engine/cluster/presets/add-ons.ts'
import { hours } from '#engine/std/time.ts'
import { FIGURE_PICTURE_NAMES, PICTURE_OPTION_NAMES } from '../../pictures/names.ts'
import type { PictureOptions } from '../../pictures/picture.ts'
import { shownActors, shownRecords } from './actors-schema.ts'
import { conditions, identifier, labels, reading, scalar, text } from './common-schema.ts'
import { pipelineSchema, storeSchema } from './pipeline-and-store-schema.ts'
import { loopSchema, sequenceSchema } from './sequence-and-loop-schema.ts'

const period = duration.refine((millis) => millis <= hours(1), 'must be at most 1h')
const speed = z.number().min(0.0001).max(200)

/**
 * A shell command, or an action that no command can perform:
 * - `crash: POD` crashes the Pod's container.
 * - `powerOff: NODE` and `powerOn: NODE` switch the node off or on. `powerOn: all` switches every node on.
 * - `cutOff: NODE` and `reconnect: NODE` cut the node off from the network, or connect it. `reconnect: all` connects
 *   every node.
 * - `addNode: NODE` adds a node with this name.
 * - `stop: NAME` and `start: NAME` stop or start `kube-scheduler`, or a controller such as `replicaset-controller`.
 *
 * The names of Pods are not known in advance, so a step can use placeholders:
 * - `$POD` is the Pod that the reader clicked. After a press of the button itself, it is the oldest ready Pod that
 *   matches the button's `pods`, or the oldest one if none is ready.
 * - `$NODE` is the node of that Pod.
 * - `$LEADER` is the node on which etcd's leader runs, and `$FOLLOWER` is the node of a follower.
 *
 * A step is skipped if its placeholder stands for nothing at that moment, as `$LEADER` does during an election.
 */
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
  /** The number of nodes, or a list with an entry for each, such as `[{zone: a}, {zone: b}]`. */
  nodes: z.union([z.int().min(1).max(4), z.array(node).min(1).max(4)]).optional(),
  /**
   * A ready-made cluster in place of `nodes`. `cloud` runs on a simulated cloud provider. `control-plane` has one
   * control plane node that kubeadm has set up, and `three-control-planes` has three.
   */
  preset: z.enum(['cloud', 'control-plane', 'three-control-planes']).optional(),
  /** The number that decides all random choices, as in an exercise. */
  seed: z.int().default(1),
  /** The add-ons to install, as in an exercise. */
  addOns: z.array(z.enum(ADD_ON_NAMES)).default([]),
  /** Image rules, as in kubefold.yaml, which say how the containers of an image behave. */
  images: z.array(imageRule).default([]),
  /** Steps that run before the manifests are applied. They must succeed. */
  setup: steps.default([]),
})

/**
 * A client keeps sending requests, eight in each real second, so that the reader sees whether the application answers.
 * Its target is one of `service`, `pod` and `command`. The requests run in a copy of the cluster, so they change
 * nothing in the figure's own.
 */
const client = z.strictObject({
  /** The name by which measures refer to the client, such as `customers` in `customers.failed`. */
  name: identifier.default('client'),
  /** The client's caption in the figure. */
  label: text.optional(),
  /** The Pod in which the client runs, as `NAME` or `NAMESPACE/NAME`. By default, it runs on a node. */
  from: z.string().optional(),
  /** The name of the Service to which the requests go. */
  service: z.string().optional(),
  /** A label, such as `app=web`. The requests go directly to a Pod that has it. */
  pod: z.string().optional(),
  /** The client looks up its target's IP address once, and keeps using it even after that Pod is gone. */
  keepsAddress: z.boolean().default(false),
  /** A command that runs as the request, such as `kubectl get nodes`. It must succeed within a second. */
  command: z.string().optional(),
  /** The port to connect to. */
  port: z.int().min(1).max(65535).default(80),
  /** A URL path. The client then sends an HTTP GET request, which fails if the status is 400 or above. */
  path: z.string().optional(),
  /** How long a request lasts. The request fails if its server stops in that time. */
  takes: period.default(0),
  /**
   * A rate such as `10/s`. Without it, the requests put no load on the servers. With it, they use the CPU time that the
   * image rule's `request.cpu` gives, and wait in queues. Such a client needs a `service`, and cannot have `from`,
   * `takes` or `keepsAddress`. Its traffic starts with the warm-up, and the requests that the figure draws and counts
   * are a sample of that traffic.
   */
  rate: requestRate.optional(),
  /** The requests of a client with a `rate` fail after this time. The default is `30s`. */
  timeout: period.refine((millis) => millis > 0, 'must be more than 0s').optional(),
  /** The figure displays the address that the client uses, or the last response. */
  show: z.enum(['address', 'response']).optional(),
})

/** ../../pictures/names.ts says what the options mean for each picture. */
const pictureOptions = z
  .strictObject({
    ...Object.fromEntries(PICTURE_OPTION_NAMES.map((name) => [name, scalar.transform(String).optional()])),
    attempt: z.int().min(0).optional(),
    system: z.boolean().optional(),
  })
  .transform((options) => options as PictureOptions)

/** A drawing that replaces the board. A diagram is described in the field that has its name. */
const picture = z.strictObject({
  name: z.enum(FIGURE_PICTURE_NAMES),
  options: pictureOptions.prefault({}),
  sequence: sequenceSchema.optional(),
  'control-loop': loopSchema.optional(),
  pipeline: pipelineSchema.optional(),
  store: storeSchema.optional(),
  /** The board appears as well as the picture. */
  board: z.boolean().default(false),
  /**
   * With `false`, the picture is updated only when the reader uses a control, and not whenever the cluster changes. A
   * diagram that uses `on` must stay live.
   */
  live: z.boolean().default(true),
  /**
   * Some pictures play in stages, such as the hops of a packet. This is how long each stage lasts. With `0s`, only the
   * last stage is shown.
   */
  pace: period.prefault('750ms'),
  /** The stages play in a loop. */
  repeat: z.boolean().default(false),
  /** The number of pixels to reserve for the picture. */
  height: z.int().min(0).max(600).optional(),
})

/** An option of a setting with a label of its own, such as `{label: The first node, value: node-1}`. */
const option = z.strictObject({
  label: text,
  /** What is written into the setting's `field`. An option without a value removes the field. */
  value: z.unknown().optional(),
  /** In a setting with `restart`, an object such as `Pod/small` that exists only while this option is chosen. */
  object: z.string().optional(),
  /** They run when the option is chosen. */
  steps: steps.default([]),
  /** The options of the picture that change when this option is chosen. */
  picture: pictureOptions.optional(),
})

/** A choice between `options`. It writes the chosen value into the manifests, and applies them again. */
const setting = z.strictObject({
  /** The name by which the rest of the file refers to the setting. */
  name: identifier,
  label: text,
  /** The object to change, such as `Deployment/web`. */
  object: z.string().optional(),
  /**
   * The path of the field to write. Without it, the whole object exists only while an option with `value: true` is
   * chosen.
   */
  field: z.string().optional(),
  /** The name of a client. The chosen value becomes its `rate`, in requests per second. */
  rateOf: identifier.optional(),
  /** The option of the picture into which the chosen value is written. */
  pictureOption: z.enum(PICTURE_OPTION_NAMES).optional(),
  options: z
    .array(z.union([scalar, option]))
    .min(2)
    .max(12),
  /** The English label of the option that is chosen at first. */
  initial: scalar.optional(),
  /** A slider replaces the radio buttons. */
  slider: z.boolean().default(false),
  /**
   * Each change starts the figure over with a new cluster. It is for a field that cannot be changed in a running
   * object, like most fields of a Pod.
   */
  restart: z.boolean().default(false),
  /** The name of a button that the figure presses by itself whenever the reader changes this setting. */
  press: identifier.optional(),
})

const button = z.strictObject({
  /** The name by which the rest of the file refers to the button. */
  name: identifier,
  label: text,
  /** They run when the reader presses the button. */
  steps: steps.default([]),
  /** The options of the picture that change when the button is pressed. */
  picture: pictureOptions.optional(),
  /** A label selector, such as `app=web`, for the Pods that `$POD` can stand for. */
  pods: z.string().default(''),
  /** The reader can also press the button by clicking a Pod. */
  onPods: z.boolean().default(false),
  /**
   * The button is disabled until these conditions hold. They must come true before the figure pauses at the end of its
   * `duration`, or through another control, or else the button stays disabled. With `undo`, they apply only to the
   * first press.
   */
  waitFor: conditions.optional(),
  /** The figure starts over before the steps run. */
  restart: z.boolean().default(false),
  /**
   * Makes the button a toggle, by giving it a label and steps for the second press. With `final`, the button reads "Run
   * again" after the second press.
   */
  undo: z.strictObject({ label: text, steps, final: z.boolean().optional() }).optional(),
})

/** Displays the value of a measure with its `label` and `unit`. */
const counter = z.strictObject({
  measure: z.string(),
  label: text,
  unit: text.default(''),
  /** A condition such as `">0"`. The number is red while it holds. */
  badIf: scalar.optional(),
})

/**
 * A detail to write on each Pod:
 * - `version` is the image of its first container without the registry and the owner, such as `nginx:1.27`.
 * - `ip` is its IP address, and `restarts` is its number of restarts.
 * - `ports` are those on which it listens. Until then, a meter shows how much of its image's `startup` has passed. The
 *   card of an EndpointSlice then has the port to which it leads.
 * - `served` counts the requests that it has served, and `open` those that it is still working on.
 * - `probes` is a failing probe of its first container, such as `readiness ✗`, or else one that passes.
 * - `shutdown` is the stage of its termination: `preStop` while that hook runs, and then `SIGTERM` with the seconds
 *   that are left until SIGKILL.
 * - `claim` is its PersistentVolumeClaim.
 * - `cpu` and `memory` are how much of its limit it uses.
 * - `label:KEY` is the value of a label, `path:PATH` that of a field, and `file:/PATH` the last line of a file.
 */
const podDetail = z
  .string()
  .regex(
    /^(version|ip|ports|restarts|served|open|probes|shutdown|claim|cpu|memory|label:.+|path:.+|file:\/.+)$/,
    'must be version, ip, ports, restarts, served, open, probes, shutdown, claim, cpu, memory, label:KEY, path:PATH or file:/PATH',
  )

/**
 * A detail to write on each node:
 * - `zone` is its zone, `taints` lists its taints, and `label:KEY` is the value of a label.
 * - `condition` is the status of its condition `Ready`. It stands on the node's card, if there is one.
 * - `disks` are the PersistentVolumes that a Pod on it can reach (○) or holds (●).
 * - `cpu` and `memory` are what its Pods request in total.
 * - `file:/PATH` says whether the file exists on it.
 */
const nodeDetail = z
  .string()
  .regex(
    /^(zone|condition|cpu|memory|disks|taints|label:.+|file:\/.+)$/,
    'must be zone, condition, cpu, memory, disks, taints, label:KEY or file:/PATH',
  )

/**
 * Objects other than Pods, selected as in the check of an exercise. A group draws its eight oldest objects. Claims are
 * disks, wired to their Pods, with the last line of `file`. Other objects turn red if an entry of `badIf` holds.
 */
const shownObjects = z.strictObject({
  badIf: z.array(conditions).default([]),
  resource: z.string(),
  namespace: z.string().default('default'),
  /** The caption of the objects. */
  label: text,
  name: z.string().optional(),
  labels: labels.default({}),
  /** A field whose value is written on each object. */
  path: z.string().optional(),
  file: z.string().optional(),
  /** The text that appears while there is no such object. */
  missing: text.optional(),
})

/**
 * A text on each node that has exactly this number of `pods`. `node` limits it to one node, and `bad` makes it red. A
 * node gets the first note that fits.
 */
const nodeNote = z.strictObject({
  pods: z.int().min(0),
  node: z.string().optional(),
  text,
  bad: z.boolean().default(false),
})

/** A stage of a program. It is only drawn, and has nothing to do with the steps that a button runs. */
const shownStep = z.strictObject({
  label: text,
  /** The stage is highlighted while these conditions hold, such as `{logs: reading*}`. */
  when: conditions,
  /** The stage is hidden unless these conditions hold. */
  only: conditions.default({}),
  /** The stage is drawn with hatching, for the time between two actions. */
  gap: z.boolean().default(false),
})

/**
 * A figure is easiest to follow if it has one drawing, which answers the question in the text:
 * - Where do the Pods run, and which get requests? The board, which is the default.
 * - How long does it take, or how does a number change? The timeline: `board: false`, and `lanes` or `chart`.
 * - Who does what, and why? The board with `actors`, and the `records` that they read and write.
 * - How does another mechanism work? A `picture`.
 * - How far has a program come? Its stages: `board: false`, and `steps`.
 * - Which entries does each member of etcd have? `board: false`, and `members: logs`.
 */
const show = z.strictObject({
  picture: picture.optional(),
  /**
   * The board draws the nodes, and on them the Pods of the namespace `default`. A Pod that is not ready is not filled,
   * a red one is failing, and a dashed grey one is terminating. A Service is a hexagon, and storage is a cylinder. The
   * line from a Service to a Pod is red if the requests of all clients on it would fail, and then says why. The
   * lines follow the endpoints at once, unless the figure shows kube-proxy, which is up to a second behind.
   *
   * A Pod with a generated name gets a short one, such as `web A`, in the order in which the Pods appear. A figure with
   * `picture`, `output`, `events` or `objects` keeps the random suffix, because those parts use it too.
   */
  board: z.boolean().default(true),
  /**
   * A figure with a `duration` gets a timeline if it has `clients`, `lanes` or `chart`. `false` hides it. At least one
   * drawing must remain.
   */
  timeline: z.boolean().default(true),
  /**
   * The parts of Kubernetes that are shown at work, below a clock: on the board, or else above the picture or the
   * timeline. Each of their acts is played for a moment.
   */
  actors: shownActors.default([]),
  records: shownRecords.default([]),
  /** Replaces the name of the only node, for a reader who has not met nodes yet. */
  nodeLabel: text.optional(),
  /** A label selector. Pods that do not match it are not drawn. */
  only: z.string().default(''),
  pods: z.array(podDetail).max(3).default([]),
  nodes: z.array(nodeDetail).max(3).default([]),
  nodeNotes: z.array(nodeNote).max(8).optional(),
  objects: z.array(shownObjects).max(2).default([]),
  /** Labelled frames that replace the nodes. Each holds the Pods that match the label selector in its `pods`. */
  groups: z
    .array(z.strictObject({ label: text, pods: z.string() }))
    .max(3)
    .default([]),
  steps: z.array(shownStep).max(8).default([]),
  /** The path of a file in the Pod, such as `/data/log`. The volume that holds this file is drawn. */
  volume: z.string().startsWith('/').optional(),
  /** Shows the selector of the Service to which the clients send requests. */
  selector: z.boolean().default(false),
  /**
   * The detail that decides a Pod's colour. With `version`, a workload has its colour on the Map, and each later
   * version gets another.
   */
  colorBy: podDetail.default('version'),
  /** `rows` and `columns` arrange the Pods of a node. */
  rows: z.int().min(1).max(4).default(1),
  columns: z.int().min(1).max(8).optional(),
  /** Pods that have no node yet are drawn in an area of their own. */
  pending: z.boolean().default(false),
  /** Shows the last warning Event about a Pod that is not ready. */
  events: z.boolean().default(false),
  /** Dims each Pod whose name is not in the lines that `output` shows. */
  highlightOutput: z.boolean().default(false),
  /**
   * The members of etcd, each with its role, such as leader, or with its log. They are drawn instead of Pods. A
   * client's line leads to the node that its `command` names, or else to the leader.
   */
  members: z.enum(['roles', 'logs']).optional(),
  /**
   * How many containers to draw inside each Pod. Each has its state and the last line of its log. `lanes` are then
   * containers.
   */
  containers: z.int().min(0).max(4).default(0),
  /** The control plane components to draw. A client's `command` is drawn to the serving API servers in turn. */
  components: z
    .array(z.enum(['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd']))
    .max(4)
    .default([]),
  /** `false` hides the worker nodes, so that only the `components` remain. */
  workers: z.boolean().default(true),
  /** How many Pods the timeline has room for. A lane is a row with one Pod's state over time. It needs a `duration`. */
  lanes: z.int().min(0).max(12).default(0),
  /**
   * The word in the label of a Job's lanes, such as `Run`. It needs `lanes`. Each Pod of a Job gets a numbered lane
   * with its scheduled time, its wait and its outcome.
   */
  runs: text.optional(),
  /**
   * Plots measures in the timeline, each on a scale up to `max`. `line` adds a second measure or a number to compare it
   * with.
   */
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
  /** How many of the last lines of a command's output to show. */
  output: z.int().min(0).max(6).default(0),
  /** `false` hides the YAML that the settings write, the last command with its output, and the Event of `events`. */
  code: z.boolean().default(true),
  /**
   * Adds a table in which the reader can compare runs. For each press of the first button, it records the values of the
   * `counters` at the end of the `duration`. Without buttons, it records them for each choice of the settings.
   */
  results: z.boolean().default(false),
})

/**
 * What a reader does. `finish` lets the figure run to its end, and `choose` picks options by their labels. `press`
 * waits until the button is enabled, and presses it. `wait` lets this time pass, and `until` lets time pass until the
 * conditions hold. `expect` requires that they hold. `acts` requires that the actors have said these things in this order
 * since the last input. Each is a part of an English message, in which `*` matches any characters.
 */
const claimStep = z.union([
  z.literal('finish'),
  z.strictObject({ choose: z.record(z.string(), scalar) }),
  z.strictObject({ press: identifier }),
  z.strictObject({ wait: period }),
  z.strictObject({ until: conditions }),
  z.strictObject({ expect: conditions }),
  z.strictObject({ acts: z.array(z.string()).min(1) }),
])

/**
 * The first document of a figure's file. The others are the manifests of its cluster, which can have at most 2,000
 * Pods. A figure has no tasks and no terminal: "Open in a terminal" opens the playground, and repeats the reader's
 * actions there.
 *
 * A figure of the course is `figures/NAME.yaml` in a lesson's folder. Other sites embed it by that name, so never
 * rename it. It must have exactly one drawing, and fit a screen of 1366 × 650 pixels with its controls. Add a counter
 * only for a number that the drawing does not show.
 */
export const figureSchema = z.strictObject({
  apiVersion: z.literal('kubefold/v1'),
  kind: z.literal('Figure'),
  title: text,
  cluster: cluster.prefault({}),
  /** The name of the file with the manifests, for a step such as `kubectl apply -f web.yaml`. */
  file: z
    .string()
    .regex(/^\w[\w-]*\.yaml$/, 'must be a name such as web.yaml')
    .default('web.yaml'),
  /** How long the cluster runs after the manifests are applied, before the reader sees it. */
  warmUp: period.prefault('30s'),
  /** Steps that run after the warm-up, before the reader sees the figure. They must succeed. */
  prepare: steps.default([]),
  /** How long the figure runs each time that the reader uses a control. It then pauses. */
  duration: period.optional(),
  /** How many simulated seconds pass in one real second. */
  speed: speed.default(1),
  clients: z.array(client).max(3).default([]),
  settings: z.array(setting).default([]),
  buttons: z.array(button).default([]),
  /** The figure's own measures, by name. */
  readings: z.record(identifier, reading).default({}),
  counters: z.array(counter).max(4).default([]),
  show: show.prefault({}),
  /**
   * The figure shows the first entry whose conditions hold, so an entry without `when` goes last. Its `speed` applies
   * for as long as it is shown.
   */
  narration: z.array(z.strictObject({ when: conditions.default({}), text, speed: speed.optional() })).default([]),
  /**
   * The tests of a figure of the course, one for each thing that the English lesson or the narration says will happen.
   * `says` quotes those words.
   *
   * Together, the claims must press every button, choose every option or both ends of a slider, and make every line of
   * the narration appear. Each must also hold if its first step comes about 1.4 real seconds later, unless the figure
   * has `warmUp: 0s`. `node scripts/figures/main.ts NAME` checks them. `--trace` prints each change in the figure and its
   * picture's measures, and `--screenshots DIR` saves some frames.
   */
  claims: z.array(z.strictObject({ says: z.string(), steps: z.array(claimStep) })).default([]),
})

export type FigureFile = z.output<typeof figureSchema>
