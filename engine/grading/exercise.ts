/**
 * Defines and parses exercise.yaml, the file that describes a course exercise. Its scene is the setup (manifests,
 * commands and faults) of the simulated cluster, called the world, and each task has a check that grades the learner's
 * work. Messages are keys that each locale translates.
 *
 * Left out: forbidden commands, budgets.
 */

import type { World } from '../cluster/world.ts'
import type { Access } from '../conditions/allowed/compare-permissions.ts'
import type { Connections, PodSet } from '../conditions/allowed/peers.ts'
import { FAULT_KINDS, type FaultKind, hasDuration, isFaultKind } from '../search/faults/kinds.ts'
import { isRecord } from '../std/json-value.ts'
import { getOwn, hasOwn } from '../std/own.ts'
import { yamlErrorText } from '../std/yaml/explain.ts'
import { parseYaml } from '../std/yaml.ts'
import type { CheckFailure } from './grade.ts'

/** When a check must hold. */
export type Mode =
  /** In the current state. */
  | 'level'
  /** At least once since the exercise began. */
  | 'edge'
  /** In every state since the exercise began. */
  | 'always'
  /** At the end of a simulated run on a copy of the world. */
  | 'eventually'
  /** At every sample of such a run. */
  | 'throughout'
  /** The user submits an answer. */
  | 'answer'

/** Selects the objects of a check. */
export interface Subject {
  /** `pods`, `deployments.apps`; or `members.etcd`, see etcd-members.ts */
  readonly resource: string
  readonly namespace?: string
  readonly name?: string
  readonly labels?: Readonly<Record<string, string>>
}

/** Expected values by path: a value in any spelling, a glob with `*`, `>=4`, `<=256Mi`, `absent` or `present`. */
export type Where = Readonly<Record<string, string | number | boolean>>

/** Exactly one of `user`, `group` and `serviceAccount` (`NAMESPACE/NAME`). `groups` are further groups of the user. */
export interface Identity {
  readonly user?: string
  readonly group?: string
  readonly serviceAccount?: string
  readonly groups?: readonly string[]
}

/** What NetworkPolicies allow. `exactly` and `atLeast` are required; `exactly` and `atMost` forbid all others. */
export interface ConnectionsCheck {
  readonly connections: 'ingress' | 'egress'
  readonly of: PodSet
  readonly where?: Where
  /** `of` also covers Pods that do not exist yet. Peers always do. */
  readonly futurePods?: boolean
  readonly exactly?: readonly Connections[]
  readonly atLeast?: readonly Connections[]
  readonly atMost?: readonly Connections[]
  readonly message?: string
}

export type Check =
  | ConnectionsCheck
  | { readonly object: Subject; readonly where?: Where; readonly message?: string }
  | { readonly absent: Subject; readonly where?: Where; readonly message?: string }
  /** A matching object was deleted since the exercise began. With `directly`, a Pod that the cluster removed does not count. */
  | { readonly deleted: Subject; readonly directly?: boolean; readonly where?: Where; readonly message?: string }
  | {
      readonly count: Subject
      readonly where?: Where
      readonly min?: number
      readonly max?: number
      readonly message?: string
    }
  /** The expected answer: the value at a path of an object, or one of these strings. */
  | { readonly equals: Subject; readonly path: string; readonly message?: string }
  | { readonly oneOf: readonly string[]; readonly list?: 'ordered' | 'unordered'; readonly message?: string }
  /** The right one of the options. `accept` lists other wordings of it. */
  | {
      readonly choice: string
      readonly options: readonly string[]
      readonly accept?: readonly string[]
      readonly message?: string
    }
  /** The effective RBAC permissions. `exactly` and `atLeast` are required; `exactly` and `atMost` forbid all others. */
  | {
      readonly permissions: Identity
      readonly exactly?: readonly Access[]
      readonly atLeast?: readonly Access[]
      readonly atMost?: readonly Access[]
      readonly message?: string
    }
  /** None of these Pods was removed in a way that bypasses a PodDisruptionBudget. */
  | {
      readonly evicted: Subject
      readonly where?: Where
      readonly mayChangeBudgets?: boolean
      /** A budget must have covered each Pod when it was evicted. */
      readonly needsBudget?: boolean
      readonly message?: string
    }
  /** The ready endpoints of this Service are exactly the ready Pods of `to`. */
  | {
      readonly routes: Omit<Subject, 'resource'>
      readonly to: Omit<Subject, 'resource'>
      readonly port?: number
      readonly targetPort?: number
      readonly message?: string
    }
  /** This Service always had a ready Pod, and never mixed those of the workload `away` with others. */
  | { readonly switched: Subject; readonly away: string; readonly message?: string }
  /** This Pod, or every Pod of this workload, matches `where`, is ready, and stays ready without a restart. */
  | { readonly running: Subject; readonly where?: Where; readonly message?: string }
  /** A container of this Pod or workload has the image and runs the command, or one of the commands. */
  | {
      readonly container: Subject
      readonly named?: string
      readonly image?: string
      readonly executes?: string | readonly string[]
      readonly message?: string
    }
  /**
   * Whether a user is authorized for an action (`list pods`, `update deployments.apps/scale`) in the namespace
   * `default`.
   */
  | { readonly can: string; readonly as: string; readonly not?: boolean; readonly message?: string }
  /** Whether these Pods can connect to a host and port (`api:80`). With `not`, whether a NetworkPolicy blocks them. */
  | {
      readonly reach: string
      readonly from: Omit<Subject, 'resource'>
      readonly not?: boolean
      readonly message?: string
    }
  /**
   * An external request through a Gateway or the Ingress controller must return this text and, for https, a certificate
   * for the host.
   */
  | {
      readonly request: string
      readonly contains: string
      readonly headers?: Readonly<Record<string, string>>
      readonly message?: string
    }
  /**
   * The output of this command, run in a copy of the world, must contain the text `contains`, and a YAML or JSON document
   * that matches `where` (or with `not`, must not).
   */
  | {
      readonly command: string
      readonly contains?: string
      /** A number at either end of `contains` does not match a part of a longer one. */
      readonly wholeNumbers?: boolean
      readonly where?: Where
      readonly not?: boolean
      readonly message?: string
    }
  /** The API server must accept this object. With `not`, it must reject it with a message that contains `contains`. */
  | { readonly admits: object; readonly not?: boolean; readonly contains?: string; readonly message?: string }
  /**
   * The `kind: Check` in this file of the home directory must find a violation in the manifests at `in` (in each, for a
   * folder), or with `not` in none. `runs` overrides its number of runs.
   */
  | {
      readonly finds: string
      readonly in: string
      /** The side that the exercise provides. It is read as it was at the start, so that edits to it do not count. */
      readonly original?: 'check' | 'manifests'
      /** Texts to replace in the manifests, which gives a version that the learner cannot read. */
      readonly replacing?: Readonly<Record<string, string>>
      readonly not?: boolean
      readonly runs?: number
      readonly message?: string
    }
  /** Each of these nodes was drained before its kubelet was upgraded to another minor version. */
  | { readonly drained: Subject; readonly message?: string }
  /** No kubelet was newer than an API server since the exercise began. */
  | { readonly skew: 'kubelets'; readonly message?: string }
  /** At least this percentage of the background requests succeeded. */
  | { readonly availability: number; readonly message?: string }
  /** A check written as code, for generated exercises such as drills. exercise.yaml cannot express it. */
  | { readonly evaluate: (world: World, initial: World) => CheckFailure | undefined; readonly message?: string }
  | { readonly all: readonly Check[] }
  /** At least one of the checks holds. The failure of the first one is reported. */
  | { readonly any: readonly Check[]; readonly message?: string }

/** Objects of the initial world that the user must not delete, and fields of them that the user must not change. */
export interface Kept {
  readonly object: Subject
  readonly paths?: readonly string[]
  /** The objects may be deleted or recreated, as Pods are. Only the fields of those that exist are compared. */
  readonly replaceable?: boolean
  readonly message?: string
}

export interface Task {
  readonly id: string
  readonly mode: Mode
  readonly weight: number
  /** Tasks that must be met first. */
  readonly needs: readonly string[]
  readonly check: Check
  readonly keep: readonly Kept[]
  /** For `eventually` and `throughout`: the seconds to simulate, and a command to run first. */
  readonly within?: number
  readonly when?: string
}

/** Background HTTP traffic to a URL. */
export interface BackgroundTraffic {
  readonly url: string
  readonly minutes: number
  readonly everySeconds: number
}

/** An injected command or fault. It starts `at` seconds into the exercise, plus up to a minute of jitter. */
export type Incident = { readonly at: number } & (
  | { readonly command: string }
  | { readonly fault: FaultKind; readonly target: string; readonly duration?: number }
)

/** A question's points and its exam domain, such as `networking`. */
export interface ExamQuestion {
  readonly domain: string
  readonly points: number
  /** The page id of the lesson that teaches it, such as `networking/services`. The exam review links to it. */
  readonly lesson?: string
}

/** The other values of words in the exercise's files. See variants.ts. */
export type Vary = Readonly<Record<string, readonly string[]>>

export interface Exercise {
  readonly id: string
  readonly level: string
  /** Set if and only if the level is `exam`. */
  readonly exam?: ExamQuestion
  readonly vary?: Vary
  readonly minutes: number
  /** How long the final grading waits for unmet tasks, if a back-off is not enough. Only generated exercises set it. */
  readonly settlingMinutes?: number
  readonly nodes: number
  /** The number of control plane machines. With 0, the control plane runs outside the machines. */
  readonly controlPlanes: number
  /** The Kubernetes version of those machines and of all nodes. Empty means the latest. */
  readonly version: string
  /** Starts without a cluster, with an extra machine `cp-1` for a control plane. */
  readonly bare: boolean
  readonly seed: number
  /** The machines are cloud instances, but the cluster has no cloud integration yet. */
  readonly cloud: boolean
  /** Installed before the scene: names in engine/cluster/presets/add-ons.ts. */
  readonly addOns: readonly string[]
  /** Manifests in the exercise's folder, applied before the user starts. */
  readonly scene: readonly string[]
  /** The other files in `scene/`. Needed only where the folder cannot be listed, as on a static server. */
  readonly files: readonly string[]
  /** Setup commands by node name. */
  readonly onNodes: Readonly<Record<string, string>>
  /** The days that pass after the manifests are applied. */
  readonly elapsedDays?: number
  /** A final setup command, run in a separate terminal. May be empty. */
  readonly command: string
  /** Background traffic during the exercise. */
  readonly traffic?: BackgroundTraffic
  /** Faults and commands injected during the exercise. */
  readonly incidents: readonly Incident[]
  /** Checks that verify that the scene matches its description. */
  readonly verify: readonly Check[]
  readonly tasks: readonly Task[]
  /** If set, the objects of the scene that no task is about must survive, apart from these. */
  readonly protect?: { readonly except: readonly Subject[] }
  /** For mutation testing: a Pod that the solution creates is part of its result under any name, and not a tool. */
  readonly compareNewPods?: boolean
}

const MODES: readonly string[] = ['level', 'edge', 'always', 'eventually', 'throughout', 'answer']

type Fields = { readonly [name: string]: unknown }

const CHECKS = [
  'object',
  'absent',
  'deleted',
  'count',
  'equals',
  'oneOf',
  'choice',
  'permissions',
  'connections',
  'evicted',
  'drained',
  'routes',
  'switched',
  'running',
  'container',
  'can',
  'reach',
  'request',
  'command',
  'admits',
  'finds',
  'skew',
  'availability',
  'all',
  'any',
]

/** Checks that have no object selector. */
const WITHOUT_SUBJECT = [
  'oneOf',
  'choice',
  'permissions',
  'connections',
  'evicted',
  'drained',
  'can',
  'request',
  'command',
  'admits',
  'finds',
  'skew',
  'availability',
]

/** Thrown and caught within this file. */
const exerciseError = (path: string, detail: string): { readonly exercise: string } => ({
  exercise: `${path}: ${detail}`,
})

function listAt(value: unknown, path: string): readonly unknown[] {
  if (!Array.isArray(value)) throw exerciseError(path, 'must be a list')
  return value
}

function parseKept(value: unknown, path: string): Kept {
  if (!isRecord(value)) throw exerciseError(path, 'must be a map with the field object')
  validateSubject(value.object, `${path}.object`)
  const { object, paths = [], replaceable, message } = value
  return {
    object: object as Subject,
    paths: listAt(paths, `${path}.paths`).map(String),
    replaceable: replaceable === true,
    ...(message !== undefined && { message: String(message) }),
  }
}

function parseCheck(value: unknown, path: string): Check {
  if (!isRecord(value)) throw exerciseError(path, 'a check must be a map')
  const kinds = CHECKS.filter((kind) => hasOwn(value, kind))
  if (kinds.length !== 1) throw exerciseError(path, `a check must have exactly one of ${CHECKS.join(', ')}`)
  if (kinds[0] === 'all' || kinds[0] === 'any') {
    const list = `${path}.${kinds[0]}`
    for (const [at, part] of listAt(getOwn(value, kinds[0]), list).entries()) parseCheck(part, `${list}[${at}]`)
    return value as Check
  }
  if (kinds[0] === 'can' && typeof value.as !== 'string')
    throw exerciseError(path, 'missing required field as (the user to authorize)')
  const hasOnlyWhere = isRecord(value.where) && value.contains === undefined
  const needsText = kinds[0] === 'request' || (kinds[0] === 'command' && !hasOnlyWhere)
  if (needsText && typeof value.contains !== 'string')
    throw exerciseError(path, 'missing required field contains (the expected text)')
  if (kinds[0] === 'finds' && typeof value.in !== 'string')
    throw exerciseError(path, 'missing required field in (a folder of manifests)')
  if (kinds[0] === 'switched' && typeof value.away !== 'string')
    throw exerciseError(path, 'missing required field away (the name of the old workload)')
  if (kinds[0] === 'choice' && !listAt(value.options, `${path}.options`).includes(value.choice))
    throw exerciseError(`${path}.choice`, 'must be one of the options')
  if (kinds[0] === 'permissions' && !(value.exactly || value.atLeast || value.atMost))
    throw exerciseError(path, 'needs exactly, atLeast or atMost (a list of verbs and resources)')
  if (kinds[0] === 'connections' && !(value.of && (value.exactly || value.atLeast || value.atMost)))
    throw exerciseError(path, 'needs of (the Pods), and exactly, atLeast or atMost (a list of peers and ports)')
  if (kinds[0] === 'routes')
    for (const field of ['routes', 'to'])
      validateSubject({ ...(value[field] as Fields), resource: '' }, `${path}.${field}`)
  else if (kinds[0] === 'reach') validateSubject({ ...(value.from as Fields), resource: 'pods' }, `${path}.from`)
  else if (!WITHOUT_SUBJECT.includes(kinds[0]!)) validateSubject(getOwn(value, kinds[0]!), `${path}.${kinds[0]}`)
  return value as Check
}

function validateSubject(value: unknown, path: string): void {
  if (!isRecord(value) || typeof value.resource !== 'string')
    throw exerciseError(path, 'needs a resource, like pods or deployments.apps')
  if (value.name === undefined && value.labels === undefined) throw exerciseError(path, 'needs a name or labels')
}

function parseTask(id: string, value: unknown): Task {
  const path = `tasks.${id}`
  if (!isRecord(value)) throw exerciseError(path, 'a task must be a map')
  const { mode = 'level', weight = 1, needs = [], keep = [], check, within, when } = value
  if (!MODES.includes(String(mode))) throw exerciseError(`${path}.mode`, `one of ${MODES.join(', ')}`)
  return {
    id,
    mode: mode as Mode,
    weight: Number(weight),
    needs: needs as string[],
    check: parseCheck(check, `${path}.check`),
    keep: listAt(keep, `${path}.keep`).map((kept, at) => parseKept(kept, `${path}.keep[${at}]`)),
    ...(within !== undefined && { within: Number(within) }),
    ...(when !== undefined && { when: String(when) }),
  }
}

function parseTraffic(value: unknown): BackgroundTraffic {
  const { url, minutes, everySeconds } = isRecord(value) ? value : {}
  if (typeof url !== 'string' || !(Number(minutes) > 0) || !(Number(everySeconds) > 0))
    throw exerciseError('scene.traffic', 'url, minutes and everySeconds are required')
  return { url, minutes: Number(minutes), everySeconds: Number(everySeconds) }
}

function parseIncident(value: unknown, path: string): Incident {
  if (!isRecord(value) || typeof value.at !== 'number')
    throw exerciseError(path, 'missing required field at (seconds from the start)')
  if (typeof value.command === 'string') return value as Incident
  if (!isFaultKind(value.fault))
    throw exerciseError(path, `needs command, or a fault: one of ${FAULT_KINDS.join(', ')}`)
  if (!hasDuration(value.fault)) {
    if (typeof value.target !== 'string' || value.duration !== undefined)
      throw exerciseError(path, `${value.fault} needs a target, and has no duration`)
  } else if (typeof value.target !== 'string' || typeof value.duration !== 'number')
    throw exerciseError(path, 'a fault needs a target and a duration in seconds')
  return value as Incident
}

function parseExam(level: unknown, value: unknown): ExamQuestion | undefined {
  if (level !== 'exam' && value === undefined) return undefined
  if (level !== 'exam') throw exerciseError('exam', 'allowed only with level: exam')
  if (!isRecord(value)) throw exerciseError('exam', 'an exam question needs a domain and points')
  const { domain, points, lesson } = value
  if (typeof domain !== 'string' || !/^[a-z-]+$/.test(domain))
    throw exerciseError('exam.domain', 'must be one word, such as networking')
  if (!Number.isInteger(points) || Number(points) < 1)
    throw exerciseError('exam.points', 'must be an integer of at least 1')
  if (lesson === undefined) return { domain, points: Number(points) }
  if (typeof lesson !== 'string' || !/^[a-z0-9-]+\/[a-z0-9-]+$/.test(lesson))
    throw exerciseError('exam.lesson', 'must be the page id of a lesson, such as networking/services')
  return { domain, points: Number(points), lesson }
}

function parseValues(key: string, list: unknown): readonly string[] {
  const path = `vary.${key}`
  if (key.trim() === '') throw exerciseError('vary', 'a key must not be empty')
  const values = listAt(list, path).map((value) => (Number.isInteger(value) ? String(value) : value))
  if (values.length === 0) throw exerciseError(path, 'needs at least one other value')
  if (!values.every((value): value is string => typeof value === 'string' && /^.+$/.test(value)))
    throw exerciseError(path, 'each value must be one line of text. Put a value such as 1.20 or true in quotes')
  return values
}

function parseVary(value: unknown): Pick<Exercise, 'vary'> {
  if (value === undefined) return {}
  if (!isRecord(value)) throw exerciseError('vary', 'must be a map from a word to a list of other values')
  return { vary: Object.fromEntries(Object.entries(value).map(([key, list]) => [key, parseValues(key, list)])) }
}

function parseProtect(value: unknown): Pick<Exercise, 'protect'> {
  if (value === undefined || value === false) return {}
  if (value === true) return { protect: { except: [] } }
  return { protect: { except: listAt((value as Fields | null)?.except, 'protect.except') as Subject[] } }
}

function parseExercise(value: unknown, needsTasks: boolean): Exercise {
  if (!isRecord(value)) throw exerciseError('exercise.yaml', 'is not a map')
  const { id, level = 'do', minutes = 10, world = {}, scene = {}, tasks } = value
  const exam = parseExam(level, value.exam)
  if (typeof id !== 'string') throw exerciseError('id', 'is missing')
  if (!isRecord(tasks) || (needsTasks && Object.keys(tasks).length === 0))
    throw exerciseError('tasks', 'at least one task is required')
  const {
    nodes = 3,
    controlPlanes = 0,
    version = '',
    bare = false,
    seed = 1,
    cloud = false,
    addOns = [],
  } = world as Fields
  const { apply = [], files = [], onNodes = {}, command = '', traffic, incidents = [], verify = [] } = scene as Fields
  return {
    id,
    level: String(level),
    ...(exam && { exam }),
    ...parseVary(value.vary),
    minutes: Number(minutes),
    nodes: Number(nodes),
    controlPlanes: Number(controlPlanes),
    version: String(version),
    bare: bare === true,
    seed: Number(seed),
    cloud: cloud === true,
    addOns: addOns as string[],
    scene: apply as string[],
    files: files as string[],
    onNodes: onNodes as Record<string, string>,
    ...((scene as Fields).elapsedDays !== undefined && { elapsedDays: Number((scene as Fields).elapsedDays) }),
    command: String(command),
    ...(traffic !== undefined && { traffic: parseTraffic(traffic) }),
    incidents: (incidents as unknown[]).map((incident, at) => parseIncident(incident, `scene.incidents[${at}]`)),
    verify: (verify as unknown[]).map((check, at) => parseCheck(check, `scene.verify[${at}]`)),
    tasks: Object.entries(tasks).map(([name, task]) => parseTask(name, task)),
    ...parseProtect(value.protect),
    ...(value.compareNewPods === true && { compareNewPods: true }),
  }
}

/** Parses `exercise.yaml`. Returns an error message with the field path if it is invalid. */
export const readExercise = (text: string): Exercise | string => read(text, true)

/** The same format, but `tasks` may be empty, as in the scene of a lesson. */
export const readScene = (text: string): Exercise | string => read(text, false)

function read(text: string, needsTasks: boolean): Exercise | string {
  const parsed = parseYaml(text)
  if (!parsed.ok) return yamlErrorText(text, parsed.problem)
  try {
    return parseExercise(parsed.value, needsTasks)
  } catch (thrown) {
    const { exercise } = thrown as { readonly exercise?: string }
    if (exercise === undefined) throw thrown
    return exercise
  }
}
