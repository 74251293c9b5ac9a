/** The fields of exercise.yaml, for authors: a misspelled or misplaced field is an error, where the grader would ignore it. */
import * as z from 'zod'
import { parseSelector } from '../../engine/api/selector-parser.ts'
import { ADD_ON_NAMES } from '../../engine/cluster/presets/add-ons.ts'
import { type Connections, isPortRange } from '../../engine/conditions/allowed/peers.ts'
import type { Check, Exercise, Mode, Task } from '../../engine/grading/exercise.ts'
import { unknownName } from '../arguments/suggest.ts'

const text = z.string()
const texts = z.array(text)
const count = z.int().min(0)
const positive = z.number().positive()
const flag = z.boolean()
const scalar = z.union([text, z.number(), flag], { error: 'must be a string, a number or a boolean' })
const textMap = z.record(text, text)

/** A map in which every field is optional. The engine's parser reports the missing ones. */
const fields = (shape: z.ZodRawShape): z.ZodType =>
  z
    .strictObject(shape, {
      error: (issue) =>
        issue.code === 'unrecognized_keys' ? unknownName('field', issue.keys[0]!, Object.keys(shape)) : undefined,
    })
    .partial()

const subject = fields({ resource: text, namespace: text, name: text, labels: textMap })
const where = z.record(text, scalar)

const identity = fields({ user: text, group: text, serviceAccount: text, groups: texts }).refine(
  (value) => ['user', 'group', 'serviceAccount'].filter((name) => name in (value as object)).length === 1,
  'needs exactly one of user, group and serviceAccount',
)
const access = z.array(
  fields({ namespace: text, verbs: texts, resources: texts, names: texts, clusterRole: text }).refine(
    (value) => 'clusterRole' in (value as object) || ['verbs', 'resources'].every((name) => name in (value as object)),
    'needs verbs and resources, or a clusterRole',
  ),
)

const selector = text.refine((value) => Array.isArray(parseSelector(value)), 'must be a label selector, like app=web')
const podSet = { namespace: text, name: text, selector }

const portRange = scalar.refine(
  (value) => isPortRange(String(value)),
  'must be like 80, 53/UDP or 8000-8080/TCP, with ports from 1 to 65535',
)

const connectionFields = fields({ ...podSet, cidr: z.cidrv4(), except: z.array(z.cidrv4()), ports: z.array(portRange) })
const connections = z.array(
  connectionFields.superRefine((value, ctx) => {
    const { cidr, except, namespace, name, selector } = value as Connections
    if (except && !cidr) ctx.addIssue('except needs a cidr')
    if (cidr && (namespace || name || selector)) ctx.addIssue('names both Pods and a cidr. Write one entry for each')
  }),
)

const connectionsCheck = fields({
  connections: z.enum(['ingress', 'egress']),
  of: fields(podSet),
  where,
  futurePods: flag,
  exactly: connections,
  atLeast: connections,
  atMost: connections,
  message: text,
})

/** `exactly`, `atLeast` and `atMost` have other fields in a check of connections. A union would hide which one is wrong. */
const check: z.ZodType = z.looseObject({}).superRefine((value, ctx) => {
  const schema = 'connections' in value ? connectionsCheck : otherCheck
  for (const issue of schema.safeParse(value).error?.issues ?? []) ctx.addIssue({ ...issue })
})

const otherCheck: z.ZodType = z.lazy(() =>
  fields({
    object: subject,
    absent: subject,
    deleted: subject,
    directly: flag,
    count: subject,
    where,
    min: count,
    max: count,
    equals: subject,
    path: text,
    oneOf: texts,
    can: text,
    as: text,
    reach: text,
    from: subject,
    request: text,
    headers: textMap,
    command: text,
    contains: text,
    wholeNumbers: flag,
    admits: z.looseObject({}),
    finds: text,
    in: text,
    original: z.enum(['check', 'manifests']),
    replacing: textMap,
    runs: count,
    skew: z.literal('kubelets'),
    availability: positive,
    choice: text,
    options: texts,
    accept: texts,
    list: z.enum(['ordered', 'unordered']),
    permissions: identity,
    exactly: access,
    atLeast: access,
    atMost: access,
    evicted: subject,
    drained: subject,
    mayChangeBudgets: flag,
    needsBudget: flag,
    switched: subject,
    away: text,
    routes: subject,
    to: subject,
    port: count,
    targetPort: count,
    running: subject,
    container: subject,
    named: text,
    image: text,
    executes: z.union([text, texts]),
    all: z.array(check),
    any: z.array(check),
    not: flag,
    message: text,
  }),
)

const keep = z.array(fields({ object: subject, paths: texts, replaceable: flag, message: text }))
const task = fields({ mode: text, weight: z.number().min(0), needs: texts, check, keep, within: positive, when: text })

const EXERCISE = fields({
  id: text,
  level: text,
  minutes: positive,
  exam: z.looseObject({}),
  vary: z.record(text, z.unknown()),
  world: fields({
    nodes: count,
    controlPlanes: count,
    version: text,
    bare: flag,
    seed: count,
    cloud: flag,
    addOns: texts,
  }),
  scene: fields({
    apply: texts,
    files: texts,
    elapsedDays: count,
    onNodes: textMap,
    command: text,
    traffic: fields({ url: text, minutes: positive, everySeconds: positive }),
    incidents: z.array(fields({ at: z.number(), command: text, fault: text, target: text, duration: positive })),
    verify: z.array(check),
  }),
  protect: z.union([flag, fields({ except: z.array(subject) })], {
    error: 'must be true, or a map with the list except',
  }),
  compareNewPods: flag,
  tasks: z.record(text, task),
})

const EXPLANATION_PARTS = {
  approach: 'how to find the solution',
  shortcut: 'the quick way',
  pitfall: 'the usual mistake',
}

const explanation = fields({ approach: text, shortcut: text, pitfall: text }).superRefine((value, context) => {
  for (const [part, meaning] of Object.entries(EXPLANATION_PARTS))
    if (!(value as Readonly<Record<string, string>>)[part]?.trim())
      context.addIssue({ code: 'custom', path: [part], message: `missing. Add a sentence about ${meaning}` })
})

const PROSE = fields({
  title: text,
  tasks: textMap,
  hints: z.record(text, texts),
  options: z.record(text, textMap),
  messages: textMap,
  explanation,
})

const fieldPath = (path: readonly PropertyKey[]): string =>
  path.map((key, at) => (typeof key === 'number' ? `[${key}]` : `${at === 0 ? '' : '.'}${String(key)}`)).join('')

const problemsWith =
  (schema: z.ZodType) =>
  (value: unknown): readonly string[] =>
    (schema.safeParse(value).error?.issues ?? []).map(({ path, message }) =>
      [fieldPath(path), message.replace('Invalid input: ', '').replace('expected record', 'expected a map')]
        .filter(Boolean)
        .join(': '),
    )

export const exerciseFieldProblems = problemsWith(EXERCISE)

export const proseFieldProblems = problemsWith(PROSE)

/** Checks that the grader evaluates in one mode only. */
const REQUIRED_MODES: Readonly<Record<string, Mode>> = {
  equals: 'answer',
  oneOf: 'answer',
  choice: 'answer',
  deleted: 'edge',
  skew: 'always',
}

/** The checks that a mode can evaluate, if it cannot evaluate all. */
const ALLOWED_CHECKS: Partial<Record<Mode, readonly string[]>> = {
  answer: ['equals', 'oneOf', 'choice'],
  always: ['object', 'skew', 'all'],
}

function modeProblems(mode: Mode, check: Check, path: string): readonly string[] {
  const allowed = ALLOWED_CHECKS[mode]
  if (allowed && !allowed.some((name) => name in check))
    return [`${path}: mode "${mode}" needs one of these checks: ${allowed.join(', ')}`]
  if ('all' in check) return check.all.flatMap((part, at) => modeProblems(mode, part, `${path}.all[${at}]`))
  if ('any' in check) return check.any.flatMap((part, at) => modeProblems(mode, part, `${path}.any[${at}]`))
  if ('equals' in check && check.path === undefined)
    return [`${path}: missing required field path (the field to compare)`]
  return Object.entries(REQUIRED_MODES)
    .filter(([name, required]) => name in check && mode !== required)
    .map(([name, required]) => `${path}.${name}: this check needs "mode: ${required}" on its task`)
}

function taskProblems({ id, mode, check, needs }: Task, at: number, tasks: readonly Task[]): readonly string[] {
  const unknown = needs.filter((need) => !tasks.slice(0, at).some((earlier) => earlier.id === need))
  return [
    ...unknown.map((need) => `tasks.${id}.needs: "${need}" is not one of the tasks above this one`),
    ...modeProblems(mode, check, `tasks.${id}.check`),
  ]
}

/** Fields that are valid by themselves, but refer to something that does not exist or do not fit together. */
export const referenceProblems = ({ addOns, tasks }: Exercise): readonly string[] => [
  ...addOns
    .filter((name) => !ADD_ON_NAMES.includes(name))
    .map((name) => `world.addOns: ${unknownName('add-on', name, ADD_ON_NAMES)}`),
  ...tasks.flatMap(taskProblems),
]
