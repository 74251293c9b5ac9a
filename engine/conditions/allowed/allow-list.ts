/**
 * Reads an **allow list**, which is a call such as `clients('app=db').exactly([…])`. It states everything that is permitted to a subject
 * or to some Pods. This file finds every mistake in it that does not depend on the cluster.
 */

import type { KubeObject } from '../../api/object.ts'
import type { PolicyType } from '../../api/types.generated.ts'
import type { Subject } from '../../apiserver/rbac.ts'
import { parseIpv4 } from '../../std/ipv4.ts'
import { isMap } from '../../std/json-value.ts'
import { getOwn } from '../../std/own.ts'
import {
  type AccessTarget,
  isAccessMistake,
  isBuiltInGroup,
  parseAccessSubject,
  parseAccessTarget,
  verbMistake,
} from '../functions/access.ts'
import type { AccessMistake, AllowListMistake, EntryMistake } from '../problems/invalid-call.ts'
import { matcherFor, podsSelectedBy, type Selection, subjectOfObject } from '../selection.ts'
import type { Access } from './compare-permissions.ts'
import { type Connections, isPortRange } from './peers.ts'

export interface PermissionList {
  readonly subject: Subject
  readonly entries: readonly Access[]
  /** The entries are required too. */
  readonly isExact: boolean
}

export interface ConnectionList {
  readonly selection: Selection
  readonly direction: PolicyType
  readonly entries: readonly Connections[]
  readonly isExact: boolean
}

export type AllowList = PermissionList | ConnectionList

type ValueTest = (value: unknown) => boolean
type EntryKeys = Readonly<Record<string, { readonly isValid: ValueTest; readonly example: string }>>

const isText = (value: unknown): value is string => typeof value === 'string' && value !== ''
const isSelector: ValueTest = (value) => typeof value === 'string' && typeof matcherFor(value) !== 'string'
const isPort: ValueTest = (value) => typeof value !== 'object' && isPortRange(String(value))
const isCidr: ValueTest = (value) =>
  isText(value) && /^[\d.]+\/([12]?\d|3[0-2])$/.test(value) && parseIpv4(value.split('/')[0]!) !== undefined

/** Kubernetes reads an empty list of names or ports as "all", and a reader as "none", so it is rejected. */
const listOf =
  (isItem: ValueTest): ValueTest =>
  (value) =>
    Array.isArray(value) && value.length > 0 && value.every(isItem)

const NAMESPACE = { isValid: isText, example: "'shop', or '*' for all namespaces" }

const PERMISSION_KEYS: EntryKeys = {
  verbs: { isValid: listOf(isText), example: "['get', 'list']" },
  resources: { isValid: listOf(isText), example: "['pods', 'pods/log']" },
  names: { isValid: listOf(isText), example: "['web']" },
  namespace: NAMESPACE,
  clusterRole: { isValid: isText, example: "'view'" },
}

const CONNECTION_KEYS: EntryKeys = {
  selector: { isValid: isSelector, example: "'app=web'" },
  namespace: NAMESPACE,
  cidr: { isValid: isCidr, example: "'192.0.2.0/24'" },
  except: { isValid: listOf(isCidr), example: "['10.0.0.0/8']" },
  ports: { isValid: listOf(isPort), example: "[5432, '53/UDP', '8000-8080']" },
}

function shapeMistake(entry: unknown, keys: EntryKeys): EntryMistake | undefined {
  if (!isMap(entry)) return { type: 'not-a-map' }
  for (const [key, value] of Object.entries(entry)) {
    const known = getOwn(keys, key)
    if (!known) return { type: 'unknown-key', key, keys: Object.keys(keys) }
    if (!known.isValid(value)) return { type: 'invalid-value', key, example: known.example }
  }
  return undefined
}

/** As in `can`, and also `secrets.*` for a rule with `apiGroups: ['*']`. */
export function listedTarget(text: string): AccessTarget | AccessMistake {
  const [, resource, subresource = ''] = /^([^./]+)\.\*(?:\/(.+))?$/.exec(text) ?? []
  return resource ? { group: '*', resource, subresource } : parseAccessTarget(text)
}

/** Why no request has this verb and this resource. An extension of the API may define verbs of its own. */
export function requestMistake(verb: string, resource: string): AccessMistake | undefined {
  const target = listedTarget(resource)
  if (isAccessMistake(target)) return target
  return isBuiltInGroup(target.group) ? verbMistake(verb, target) : undefined
}

function permissionMistake({ verbs, resources, names, clusterRole }: Access): EntryMistake | undefined {
  if (clusterRole && !verbs && !resources && !names) return undefined
  if (!verbs || !resources) return { type: 'missing-key', key: verbs ? 'resources' : 'verbs' }
  return resources.flatMap((resource) => verbs.flatMap((verb) => requestMistake(verb, resource) ?? []))[0]
}

function connectionMistake(entry: Connections): EntryMistake | undefined {
  if (!entry.cidr) return entry.except && { type: 'missing-key', key: 'cidr' }
  const key = ['selector', 'namespace'].find((name) => name in entry)
  return key === undefined ? undefined : { type: 'conflicting-key', key }
}

export function entriesMistake(callee: string, entries: readonly unknown[]): AllowListMistake | undefined {
  for (const [index, entry] of entries.entries()) {
    const mistake =
      callee === 'permissions'
        ? (shapeMistake(entry, PERMISSION_KEYS) ?? permissionMistake(entry as Access))
        : (shapeMistake(entry, CONNECTION_KEYS) ?? connectionMistake(entry as Connections))
    if (mistake) return { type: 'invalid-allow-list', callee, index, mistake }
  }
  return undefined
}

/** `callee` is `permissions`, `clients` or `destinations`, and `owner` is its argument. */
export function allowListOf(
  callee: string,
  owner: string | KubeObject | undefined,
  entries: readonly unknown[],
  isExact: boolean,
): AllowList | AllowListMistake {
  const ofEntries = entriesMistake(callee, entries)
  if (ofEntries) return ofEntries
  if (callee === 'permissions') {
    const subject = parseAccessSubject(typeof owner === 'object' ? subjectOfObject(owner) : (owner ?? ''))
    if (isAccessMistake(subject)) return { type: 'invalid-allow-list', callee, mistake: subject }
    return { subject, entries: entries as readonly Access[], isExact }
  }
  const selection = typeof owner === 'string' ? { selector: owner } : owner && podsSelectedBy(owner)
  if (!selection || !isSelector(selection.selector))
    return { type: 'invalid-allow-list', callee, mistake: { type: 'invalid-pods' } }
  const direction = callee === 'clients' ? 'Ingress' : 'Egress'
  return { selection, direction, entries: entries as readonly Connections[], isExact }
}
