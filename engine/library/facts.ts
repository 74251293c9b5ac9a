/** Validates a fact from a caller. The reducer trusts its facts, and ignores or trips over malformed ones. */
import type { Fact } from '../cluster/fact.ts'
import { type FactField, LAZY_FAULT_FIELDS, type LazyFaultFact } from '../cluster/faults/lazy-fault-facts.ts'
import { MAX_NODES } from '../cluster/max-nodes.ts'
import { type LegacyFact, migrateFact } from '../cluster/migrations/format-6/facts.ts'
import type { AutoscaledPool } from '../cluster/node-pools/state.ts'
import { isImportedFile } from '../cluster/terminal/imported-file-type.ts'
import { SECOND_TERMINAL } from '../cluster/terminal/second-terminal.ts'
import type { World } from '../cluster/world.ts'
import { RUNTIMES } from '../node/runtime/runtimes.ts'
import { isRecord } from '../std/json-value.ts'
import { parseQuantity } from '../std/quantity.ts'
import { sortedKeys } from '../std/sorted.ts'
import { parseStandardJson } from '../std/standard-json.ts'
import {
  BOOLEAN,
  type Fields,
  fail,
  integer,
  MILLISECONDS,
  NAME,
  OBJECT,
  oneOf,
  optional,
  requireFields,
  requireKnown,
  requireType,
  STRING,
  STRING_MAP,
  STRINGS,
  type Type,
  type,
} from './arguments.ts'
import { REQUEST_RATE, requireServerSettings, requireTrafficSource } from './traffic-facts.ts'

/**
 * One low-level input of the simulation, for `act`. It is an object whose `type` says what happens. If a `type` had another name in an
 * earlier release, that name is accepted too.
 */
export type AnyFact = Fact | LegacyFact

const CLIENT = { client: NAME }
const TERMINAL = { terminal: NAME }
const MACHINE = { machine: NAME }
const POD = { ...MACHINE, pod: NAME }
const CONTAINER = { ...POD, container: NAME }
const LINK = {
  between: type('an array of two node names', (value) => STRINGS.accepts(value) && (value as string[]).length === 2),
}
const FLAG = optional(BOOLEAN)

function lazyFaultFields(): Readonly<Record<LazyFaultFact['type'], Fields>> {
  const types: Readonly<Record<FactField, Type>> = { name: NAME, 'optional name': optional(NAME), time: MILLISECONDS }
  const facts = Object.entries(LAZY_FAULT_FIELDS).map(([fact, fields]) => [
    fact,
    Object.fromEntries(Object.entries(fields).map(([name, field]) => [name, types[field]])),
  ])
  return Object.fromEntries(facts)
}

const FIELDS: Readonly<Record<Fact['type'], Fields>> = {
  'machine/crashed': MACHINE,
  'machine/booted': MACHINE,
  'machine/removed': MACHINE,
  'machine/added': { specification: OBJECT },
  'autoscaler/configured': { pools: listOf('an array of node pools with "name"', 'name'), scalesDown: BOOLEAN },
  'autoscaler/scaleDownEnabled': {},
  'autoscaler/scanDue': {},
  'autoscaler/drainDue': { node: NAME },
  'nodeUpgrade/requested': { nodes: STRINGS },
  'nodeUpgrade/due': {},
  'link/cut': LINK,
  'link/healed': LINK,
  'component/crashed': { ...CLIENT, restartAfter: MILLISECONDS, afterWrites: optional(integer(0)) },
  'component/started': CLIENT,
  'watch/stalled': CLIENT,
  'watch/resumed': CLIENT,
  'watch/dropped': CLIENT,
  'informer/stalled': { ...CLIENT, resource: NAME, revision: optional(integer(0)) },
  'informer/resumed': { ...CLIENT, resource: NAME },
  'cache/rewound': { ...CLIENT, revision: optional(integer(0)) },
  'requests/lost': { ...CLIENT, count: integer(0), responseOnly: FLAG },
  'cloud/changed': { operation: OBJECT },
  'apiserver/stalled': { node: NAME },
  'apiserver/listed': { node: NAME },
  'apiserver/resumed': { node: NAME, pods: STRINGS },
  ...lazyFaultFields(),
  'faults/healed': {},
  'traffic/started': { source: OBJECT },
  'traffic/rateChanged': { name: NAME, rate: REQUEST_RATE, over: MILLISECONDS },
  'traffic/due': { at: MILLISECONDS },
  'images/configured': { settings: OBJECT },
  'leases/due': {},
  'webhooks/assumed': { backends: OBJECT },
  'http/arrived': {
    request: OBJECT,
    user: optional(OBJECT),
    certificate: optional(STRING),
    webhooks: optional(OBJECT),
  },
  'webhook/answered': { id: NAME, answers: OBJECT },
  'line/entered': {
    ...TERMINAL,
    line: STRING,
    inPause: FLAG,
    language: optional(oneOf('zh-cn')),
    help: optional(oneOf('hints', 'withheld')),
    width: optional(integer(1)),
    hostsSearches: FLAG,
    showsShop: FLAG,
  },
  'key/pressed': { ...TERMINAL, press: oneOf('interrupt', 'endOfInput') },
  'file/saved': { ...TERMINAL, path: NAME, text: STRING },
  'files/imported': {
    ...TERMINAL,
    files: type(
      'an array of files with a relative "path"',
      (value) => Array.isArray(value) && value.every(isImportedFile),
    ),
  },
  'search/ended': { ...TERMINAL, task: integer(0), out: STRING, err: STRING, code: integer(0) },
  'url/fetched': { url: NAME, response: type('a response', (value) => value !== null) },
  'terminal/timerFired': TERMINAL,
  'control-plane/event': { event: OBJECT },
  'changes/delivered': CLIENT,
  'key/taken': CLIENT,
  'key/due': { ...CLIENT, key: STRING, isRetry: FLAG },
  'request/arrived': { ...CLIENT, key: STRING, count: integer(0) },
  'component/requested': { from: NAME, request: OBJECT, tag: optional(STRING) },
  'cycle/due': CLIENT,
  'backoff/flushed': CLIENT,
  'unschedulable/flushed': CLIENT,
  'reservation/checked': { ...CLIENT, pod: NAME },
  'kubelet/started': MACHINE,
  'kubelet/stopped': MACHINE,
  'kubelet/reconnected': MACHINE,
  'node/statusDue': MACHINE,
  'node/conditionsDue': MACHINE,
  'files/changed': MACHINE,
  'login/opened': { ...MACHINE, session: NAME, command: optional(STRING), terminal: FLAG },
  'service/requested': {
    ...MACHINE,
    service: NAME,
    verb: oneOf('start', 'stop', 'restart', 'enable', 'disable', 'retry', 'runtimeConnected'),
  },
  'mirrorPod/retried': POD,
  'pod/syncDue': { ...POD, at: MILLISECONDS },
  'pod/relisted': POD,
  'pod/cleanedUp': POD,
  'resize/retried': POD,
  'status/retried': POD,
  'volumes/refreshed': { ...POD, volume: optional(NAME) },
  'activeDeadline/exceeded': POD,
  'disk/measured': POD,
  'resources/measured': { ...MACHINE, at: MILLISECONDS },
  'container/oomKilled': CONTAINER,
  'mount/retried': { ...POD, at: MILLISECONDS },
  'sandbox/created': POD,
  'sandbox/stopped': POD,
  'image/pulled': { ...MACHINE, image: NAME },
  'image/pullFailed': { ...MACHINE, image: NAME, message: STRING },
  'container/started': CONTAINER,
  'container/input': { ...CONTAINER, text: STRING },
  'process/timerFired': { ...POD, process: NAME, at: MILLISECONDS },
  'dns/answered': { ...POD, process: NAME, log: STRING, cached: type('an array', Array.isArray) },
  'process/killed': { ...CONTAINER, signal: optional(NAME) },
  'session/opened': { ...CONTAINER, session: NAME, argv: STRINGS, terminal: FLAG },
  'session/input': { ...MACHINE, pod: STRING, session: NAME, text: STRING },
  'session/closed': { ...MACHINE, pod: STRING, session: NAME },
  'gracePeriod/expired': CONTAINER,
  'hook/finished': { ...CONTAINER, hook: oneOf('postStart', 'preStop'), error: optional(STRING) },
  'probe/due': { ...CONTAINER, probe: NAME, at: MILLISECONDS },
  'probe/finished': {
    ...CONTAINER,
    probe: NAME,
    startedAt: MILLISECONDS,
    result: type('a probe result', (value) => value !== null),
  },
}

const CLOUD_ACTIONS: Readonly<Record<string, Fields>> = {
  create: {},
  stop: MACHINE,
  start: MACHINE,
  delete: MACHINE,
  fail: { message: STRING },
  slowDown: { to: MILLISECONDS },
  recover: {},
}

/** The end of a link that stands for clients outside the cluster. */
const OUTSIDE = 'outside'

export const requireNode = (call: string, world: World, name: unknown): void =>
  requireKnown(call, 'node', name, sortedKeys(world.machines))

const clientsOf = ({ controllers, sharedInformers, machines }: World): readonly string[] => [
  ...sortedKeys(controllers),
  ...sortedKeys(sharedInformers),
  ...sortedKeys(machines),
]

function requireTargets(call: string, world: World, fact: Fact): void {
  if ('machine' in fact) requireNode(call, world, fact.machine)
  else if ('terminal' in fact && fact.terminal !== SECOND_TERMINAL)
    requireKnown(call, 'terminal', fact.terminal, sortedKeys(world.terminals))
  if ('client' in fact) requireKnown(call, 'client', fact.client, clientsOf(world))
  if (fact.type === 'informer/stalled' || fact.type === 'informer/resumed')
    requireKnown(call, 'user-defined controller', fact.client, world.userControllers?.names ?? [])
  if (fact.type === 'cache/rewound') requireKnown(call, 'controller', fact.client, sortedKeys(world.controllers))
  if ('between' in fact) for (const end of fact.between) if (end !== OUTSIDE) requireNode(call, world, end)
}

const QUANTITY = optional(
  type('a non-negative number of at most 2^63', (value) => MILLISECONDS.accepts(value) && (value as number) <= 2 ** 63),
)

const isQuantity = (value: unknown): boolean =>
  (typeof value === 'string' || typeof value === 'number') && parseQuantity(String(value)) !== undefined

const QUANTITY_MAP = type(
  'an object whose values are quantities',
  (value) => isRecord(value) && Object.values(value).every(isQuantity),
)

const SPECIFICATION: Fields = {
  name: NAME,
  address: type('an IPv4 address', (value) => typeof value === 'string' && /^\d{1,3}(\.\d{1,3}){3}$/.test(value)),
  milliCpu: QUANTITY,
  memoryBytes: QUANTITY,
  ephemeralBytes: QUANTITY,
  pods: QUANTITY,
  labels: optional(STRING_MAP),
  files: optional(STRING_MAP),
  extendedResources: optional(QUANTITY_MAP),
  runtime: optional(oneOf(...Object.keys(RUNTIMES))),
  taints: optional(listOf('an array of taints', 'key', 'effect')),
  mirror: optional(listOf('an array of images')),
}

const isCommandRule = (rule: unknown): boolean =>
  isRecord(rule) &&
  [rule.match, rule.stdout ?? '', rule.stderr ?? ''].every((text) => typeof text === 'string') &&
  Number.isInteger(rule.exitCode ?? 0)

const COMMAND_RULES = type(
  'an array of objects with the strings "match", "stdout" and "stderr" and the integer "exitCode"',
  (value) => Array.isArray(value) && value.every(isCommandRule),
)

function listOf(description: string, ...names: readonly string[]): Type {
  const accepts = (item: unknown): boolean => isRecord(item) && names.every((name) => STRING.accepts(item[name]))
  return type(description, (value) => Array.isArray(value) && value.every(accepts))
}

const AUTOSCALED_POOL: Fields = {
  name: NAME,
  min: integer(0, MAX_NODES),
  max: integer(1, MAX_NODES),
  startup: MILLISECONDS,
  unneededTime: MILLISECONDS,
  delayAfterAdd: MILLISECONDS,
  utilizationThreshold: type('a non-negative number', MILLISECONDS.accepts),
  templates: type(
    'a non-empty array of objects',
    (value) => Array.isArray(value) && value.length > 0 && value.every(isRecord),
  ),
  initialMachines: STRINGS,
}

function requireAutoscaledPool(call: string, world: World, pool: AutoscaledPool): void {
  requireFields(call, 'field', pool, AUTOSCALED_POOL)
  for (const name of pool.initialMachines) requireNode(call, world, name)
  const { name: _name, address: _address, ...fields } = SPECIFICATION
  for (const template of pool.templates)
    for (const [name, expected] of Object.entries(fields))
      requireType(`${call}: field "templates[].${name}"`, template[name as 'pods'], expected)
}

function requireNested(call: string, world: World, fact: Fact): void {
  const need = (field: string, value: unknown, expected = NAME): void =>
    requireType(`${call}: field "${field}"`, value, expected)
  if (fact.type === 'machine/added') {
    for (const [name, expected] of Object.entries(SPECIFICATION))
      need(`specification.${name}`, fact.specification[name as 'name'], expected)
  } else if (fact.type === 'autoscaler/configured') {
    for (const pool of fact.pools) requireAutoscaledPool(call, world, pool)
  } else if (fact.type === 'nodeUpgrade/requested') {
    for (const name of fact.nodes) requireNode(call, world, name)
  } else if (fact.type === 'http/arrived') {
    need('request.method', fact.request.method)
    need('request.path', fact.request.path)
    need('request.headers', fact.request.headers, OBJECT)
    need('request.body', fact.request.body, optional(STRING))
  } else if (fact.type === 'images/configured') {
    need('settings.rules', fact.settings.rules, listOf('an array of rules with "match"', 'match'))
    for (const { commands } of fact.settings.rules) need('settings.rules[].commands', commands, optional(COMMAND_RULES))
    for (const rule of fact.settings.rules) requireServerSettings(call, rule)
  } else if (fact.type === 'traffic/started') {
    requireTrafficSource(call, fact.source)
  } else if (fact.type === 'webhooks/assumed') {
    for (const assumption of Object.values(fact.backends))
      need('backends[]', assumption, oneOf('admits', 'admits-if-reachable'))
  } else if (fact.type === 'control-plane/event' && !world.controlPlane) {
    fail(`${call}: the cluster has no control plane nodes. Create it with the option "controlPlanes".`)
  } else if (fact.type === 'cloud/changed') {
    if (!world.cloud) fail(`${call}: the cluster has no cloud provider. Create it with the option "cloud".`)
    const { operation } = fact
    requireKnown(call, 'cloud action', operation.do, Object.keys(CLOUD_ACTIONS))
    requireFields(call, 'field', operation, { do: NAME, ...CLOUD_ACTIONS[operation.do] })
    if ('machine' in operation) requireNode(call, world, operation.machine)
  }
}

/** Returns a copy, because the cluster keeps parts of a fact and the caller may change the original. */
export function validFact(world: World, given: AnyFact): Fact {
  requireType('act: the fact', given, OBJECT)
  const fact = migrateFact(given)
  requireKnown('act', 'fact type', fact.type, Object.keys(FIELDS))
  const call = `act("${fact.type}")`
  requireFields(call, 'field', fact, { type: NAME, ...FIELDS[fact.type] })
  const copy: Fact = parseStandardJson(JSON.stringify(fact))
  requireTargets(call, world, copy)
  requireNested(call, world, copy)
  return copy
}

/** For the facts of a share link, which may have been edited. */
export function isValidFact(world: World, fact: Fact): boolean {
  try {
    validFact(world, fact)
    return true
  } catch {
    return false
  }
}
