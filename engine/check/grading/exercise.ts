/**
 * An exercise as data: the world it begins with, and the tasks in it, each with a check. It holds no prose; sentences are named by keys
 * that each language fills in.
 *
 * Left out: variables that differ from learner to learner, forbidden commands, budgets.
 */
import { parseYaml } from '../../std/yaml.ts'
import type { FaultKind } from '../spec/faults.ts'

/** When a check must hold. */
export type Mode =
  /** Now; it may cease to. */
  | 'level'
  /** At least once since the exercise began. */
  | 'edge'
  /** In every state since then. */
  | 'always'
  /** At last, in a copy of the world in which time runs on. */
  | 'eventually'
  /** At every moment in such a copy. */
  | 'throughout'
  /** The learner says it. */
  | 'answer'

/** Which objects a check speaks about. */
export interface Subject {
  /** `pods`, `deployments.apps`; or `members.etcd`, see members.ts */
  readonly resource: string
  readonly namespace?: string
  readonly name?: string
  readonly labels?: Readonly<Record<string, string>>
}

/** Paths and what must stand there: a value, a text with `*`, `>=4`, `absent` or `present`. */
export type Where = Readonly<Record<string, string | number | boolean>>

export type Check =
  | { readonly object: Subject; readonly where?: Where; readonly says?: string }
  | { readonly absent: Subject; readonly where?: Where; readonly says?: string }
  /** One of them was deleted. Only since the exercise began. */
  | { readonly deleted: Subject; readonly where?: Where; readonly says?: string }
  | {
      readonly count: Subject
      readonly where?: Where
      readonly least?: number
      readonly most?: number
      readonly says?: string
    }
  /** What the learner must say: the value at a path of an object, or one of these texts. */
  | { readonly equals: Subject; readonly path: string; readonly says?: string }
  | { readonly oneOf: readonly string[]; readonly says?: string }
  /** Whether somebody may do something (`list pods`, `update deployments.apps/scale`) in the namespace `default`, whoever was bound to what. */
  | { readonly can: string; readonly as: string; readonly not?: boolean; readonly says?: string }
  /** Whether these Pods get an answer from a name and port (`api:80`); with `not`, whether a policy keeps them from it. */
  | { readonly reach: string; readonly from: Omit<Subject, 'resource'>; readonly not?: boolean; readonly says?: string }
  /** What somebody outside is shown who asks a Gateway or the Ingress controller for this: a text, and with https a certificate for the host. */
  | {
      readonly visit: string
      readonly shows: string
      readonly headers?: Readonly<Record<string, string>>
      readonly says?: string
    }
  /** What is printed, or with `not` is not, to somebody who types this line in a copy of the world. */
  | { readonly typed: string; readonly shows: string; readonly not?: boolean; readonly says?: string }
  /** Whether the API server would take this object; with `not`, whether it refuses it, for a reason in which these words occur. */
  | { readonly admits: object; readonly not?: boolean; readonly shows?: string; readonly says?: string }
  /**
   * Whether a check (`kind: Check`) in this file of the home directory finds something wrong with the manifests of another, or of each in a folder;
   * with `not`, of none. It has so many runs, or as many as it says.
   */
  | {
      readonly finds: string
      readonly in: string
      readonly not?: boolean
      readonly runs?: number
      readonly says?: string
    }
  /** In every state no kubelet was newer than an API server. Only since the exercise began. */
  | { readonly skew: 'kubelets'; readonly says?: string }
  /** At least so many percent of the scene's visitors got an answer in the end. */
  | { readonly served: number; readonly says?: string }
  | { readonly all: readonly Check[] }

export interface Task {
  readonly id: string
  readonly mode: Mode
  readonly weight: number
  /** Tasks that must be met first. */
  readonly needs: readonly string[]
  readonly check: Check
  /** For `eventually` and `throughout`: how many seconds go by in the copy, and what is typed there first. */
  readonly within?: number
  readonly when?: string
}

/** People who come to a page one after another. */
export interface Visitors {
  readonly page: string
  readonly minutes: number
  readonly everySeconds: number
}

/** These strike whoever has the name, whatever else is so at the time. The others can be typed. */
const FAULTS = [
  'NodeCrash',
  'KubeletCrash',
  'NetworkPartition',
  'ControllerCrash',
  'WatchDelay',
] as const satisfies readonly FaultKind[]

/** What somebody else types, or what happens to a machine or a part of the cluster: so many seconds from the beginning, or up to a minute later. */
export type Trouble = { readonly at: number } & (
  | { readonly typed: string }
  | { readonly fault: (typeof FAULTS)[number]; readonly hits: string; readonly lasts: number }
)

/** What a question is worth in its exam, and the part of the exam it counts for: `networking`. */
export interface ExamQuestion {
  readonly domain: string
  readonly points: number
}

export interface Exercise {
  readonly id: string
  readonly level: string
  /** Questions of an exam have the level `exam`, and only they have this. */
  readonly exam?: ExamQuestion
  readonly minutes: number
  readonly nodes: number
  /** Machines on which the control plane runs, besides the nodes; it runs beside all machines when there are none. */
  readonly controlPlanes: number
  /** Of such a control plane and of all nodes; the latest when empty. */
  readonly version: string
  /** No cluster yet, and one machine more, `cp-1`, on which there may be one. */
  readonly bare: boolean
  readonly seed: number
  /** Its machines are rented, and the cluster knows nothing of that yet. */
  readonly cloud: boolean
  /** Installed before the scene: names in engine/cluster/presets/add-ons.ts. */
  readonly addOns: readonly string[]
  /** Paths of manifests below the exercise's folder, applied before the learner begins. */
  readonly scene: readonly string[]
  /** What somebody did on machines before the learner came: command lines, by the node's name. */
  readonly onNodes: Readonly<Record<string, string>>
  /** What somebody typed last, in a terminal of their own; nothing when empty. */
  readonly typed: string
  /** Who comes to a page while the learner is at work. */
  readonly visitors?: Visitors
  /** What goes wrong in the meantime. */
  readonly troubles: readonly Trouble[]
  /** What must hold of the scene, or it is not what the prose says. */
  readonly holds: readonly Check[]
  readonly tasks: readonly Task[]
}

const MODES: readonly string[] = ['level', 'edge', 'always', 'eventually', 'throughout', 'answer']

type Fields = { readonly [name: string]: unknown }

const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

const CHECKS = [
  'object',
  'absent',
  'deleted',
  'count',
  'equals',
  'oneOf',
  'can',
  'reach',
  'visit',
  'typed',
  'admits',
  'finds',
  'skew',
  'served',
  'all',
]

/** They speak of something else than one object. */
const WITHOUT_SUBJECT = ['oneOf', 'can', 'visit', 'typed', 'admits', 'finds', 'skew', 'served']

/** Thrown inside this file only. */
const wrong = (place: string, what: string): { readonly exercise: string } => ({ exercise: `${place}: ${what}` })

function checkOf(value: unknown, place: string): Check {
  if (!isFields(value)) throw wrong(place, 'a check must be a map')
  const kinds = CHECKS.filter((kind) => kind in value)
  if (kinds.length !== 1) throw wrong(place, `a check must have exactly one of ${CHECKS.join(', ')}`)
  if (kinds[0] === 'all')
    return { all: (value.all as unknown[]).map((part, at) => checkOf(part, `${place}.all[${at}]`)) }
  if (kinds[0] === 'can' && typeof value.as !== 'string')
    throw wrong(place, 'missing required field as (the user to authorize)')
  if ((kinds[0] === 'visit' || kinds[0] === 'typed') && typeof value.shows !== 'string')
    throw wrong(place, 'missing required field shows (the expected text)')
  if (kinds[0] === 'finds' && typeof value.in !== 'string')
    throw wrong(place, 'missing required field in (a folder of manifests)')
  if (kinds[0] === 'reach') subjectOf({ ...(value.from as Fields), resource: 'pods' }, `${place}.from`)
  else if (!WITHOUT_SUBJECT.includes(kinds[0]!)) subjectOf(value[kinds[0]!], `${place}.${kinds[0]}`)
  return value as Check
}

function subjectOf(value: unknown, place: string): void {
  if (!isFields(value) || typeof value.resource !== 'string')
    throw wrong(place, 'needs a resource, like pods or deployments.apps')
  if (value.name === undefined && value.labels === undefined) throw wrong(place, 'needs a name or labels')
}

function taskOf(id: string, value: unknown): Task {
  const place = `tasks.${id}`
  if (!isFields(value)) throw wrong(place, 'a task must be a map')
  const { mode = 'level', weight = 1, needs = [], check, within, when } = value
  if (!MODES.includes(String(mode))) throw wrong(`${place}.mode`, `one of ${MODES.join(', ')}`)
  return {
    id,
    mode: mode as Mode,
    weight: Number(weight),
    needs: needs as string[],
    check: checkOf(check, `${place}.check`),
    ...(within !== undefined && { within: Number(within) }),
    ...(when !== undefined && { when: String(when) }),
  }
}

function visitorsOf(value: unknown): Visitors {
  const { page, minutes, everySeconds } = isFields(value) ? value : {}
  if (typeof page !== 'string' || !(Number(minutes) > 0) || !(Number(everySeconds) > 0))
    throw wrong('scene.visitors', 'page, minutes and everySeconds are required')
  return { page, minutes: Number(minutes), everySeconds: Number(everySeconds) }
}

function troubleOf(value: unknown, place: string): Trouble {
  if (!isFields(value) || typeof value.at !== 'number')
    throw wrong(place, 'missing required field at (seconds from the start)')
  if (typeof value.typed === 'string') return value as Trouble
  if (!FAULTS.includes(value.fault as never)) throw wrong(place, `needs typed, or a fault: one of ${FAULTS.join(', ')}`)
  if (typeof value.hits !== 'string' || typeof value.lasts !== 'number')
    throw wrong(place, 'a fault needs hits (its target) and lasts (its duration in seconds)')
  return value as Trouble
}

function examOf(level: unknown, value: unknown): ExamQuestion | undefined {
  if (level !== 'exam' && value === undefined) return undefined
  if (level !== 'exam') throw wrong('exam', 'allowed only with level: exam')
  if (!isFields(value)) throw wrong('exam', 'an exam question needs a domain and points')
  const { domain, points } = value
  if (typeof domain !== 'string' || !/^[a-z-]+$/.test(domain))
    throw wrong('exam.domain', 'must be one word, such as networking')
  if (!Number.isInteger(points) || Number(points) < 1) throw wrong('exam.points', 'must be an integer of at least 1')
  return { domain, points: Number(points) }
}

function exerciseOf(value: unknown): Exercise {
  if (!isFields(value)) throw wrong('exercise.yaml', 'is not a map')
  const { id, level = 'do', minutes = 10, world = {}, scene = {}, tasks } = value
  const exam = examOf(level, value.exam)
  if (typeof id !== 'string') throw wrong('id', 'is missing')
  if (!isFields(tasks) || Object.keys(tasks).length === 0) throw wrong('tasks', 'at least one task is required')
  const {
    nodes = 3,
    controlPlanes = 0,
    version = '',
    bare = false,
    seed = 1,
    cloud = false,
    addOns = [],
  } = world as Fields
  const { apply = [], onNodes = {}, typed = '', visitors, troubles = [], holds = [] } = scene as Fields
  return {
    id,
    level: String(level),
    ...(exam && { exam }),
    minutes: Number(minutes),
    nodes: Number(nodes),
    controlPlanes: Number(controlPlanes),
    version: String(version),
    bare: bare === true,
    seed: Number(seed),
    cloud: cloud === true,
    addOns: addOns as string[],
    scene: apply as string[],
    onNodes: onNodes as Record<string, string>,
    typed: String(typed),
    ...(visitors !== undefined && { visitors: visitorsOf(visitors) }),
    troubles: (troubles as unknown[]).map((trouble, at) => troubleOf(trouble, `scene.troubles[${at}]`)),
    holds: (holds as unknown[]).map((check, at) => checkOf(check, `scene.holds[${at}]`)),
    tasks: Object.entries(tasks).map(([name, task]) => taskOf(name, task)),
  }
}

/** Reads `exercise.yaml`; a sentence with the place when it is wrong. */
export function readExercise(text: string): Exercise | string {
  const parsed = parseYaml(text)
  if (!parsed.ok) return `line ${parsed.problem.line}: ${parsed.problem.message}`
  try {
    return exerciseOf(parsed.value)
  } catch (thrown) {
    const { exercise } = thrown as { readonly exercise?: string }
    if (exercise === undefined) throw thrown
    return exercise
  }
}
