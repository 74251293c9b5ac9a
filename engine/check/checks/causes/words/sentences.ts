/** Builds sentences in both languages. Text from the cluster or the user only ever stands between backticks. */

import { type KubeObject, keyFor } from '../../../../api/object.ts'
import type { FieldPath } from '../../../../api/pod-template.ts'
import { storeOf, type World } from '../../../../cluster/world.ts'
import { listText, timeSpanText } from '../../../../diagnosis/causes/runs/phrases.ts'
import type { ObjectReference } from '../../../../diagnosis/model/subject.ts'
import { code, named } from '../../../../diagnosis/text/cause-text.ts'
import { getObject } from '../../../../etcd/store.ts'
import { fieldPathText } from '../../../../std/field-path.ts'
import { flowYaml } from '../../../../std/flow-yaml.ts'
import type { JsonObject } from '../../../../std/json-value.ts'
import { distinctBy } from '../../../../std/lists.ts'
import { getOwn } from '../../../../std/own.ts'
import type { Millis } from '../../../../std/time.ts'
import type { MomentSubject, Sentence } from '../../../model/runs/recorded-run.ts'
import { credentialMask } from '../../explain/mask-credentials.ts'

/** The Chinese text gets a space between its characters and any Latin word, number or code. */
export function say(en: string, chinese: string): Sentence {
  const spaced = chinese.replace(/`[^`]*`|[\w%]+/g, (word, at: number) => {
    const gap = (character = ''): string => (/\p{Script=Han}/u.test(character) ? ' ' : '')
    return gap(chinese[at - 1]) + word + gap(chinese[at + word.length])
  })
  return { en, 'zh-cn': spaced }
}

export const zh = (sentence: Sentence): string => sentence['zh-cn']

export const NO_WORDS: Sentence = say('', '')

export function paragraph(...optional: readonly (Sentence | false | undefined)[]): Sentence {
  const sentences = distinctBy(
    optional.flatMap((one) => one || []).filter(({ en }) => en),
    ({ en }) => en,
  )
  return say(sentences.map(({ en }) => en).join(' '), sentences.map(zh).join(''))
}

export const shortList = (items: readonly string[]): Sentence => say(listText(items, 'en'), listText(items, 'zh-cn'))

export const nameList = (names: readonly string[]): Sentence => shortList(names.toSorted().map(code))

export const objectList = (objects: readonly KubeObject[]): Sentence =>
  nameList(objects.map(({ metadata }) => metadata.name))

/** ``Deployment `web` `` */
export const kindAndName = ({ kind, metadata: { name } }: KubeObject): string => named({ kind, name })

export const timeSpan = (time: Millis): Sentence => say(timeSpanText(time, 'en'), timeSpanText(time, 'zh-cn'))

export function subjectAt(
  { kind, namespace = 'default', name }: Omit<ObjectReference, 'resource'>,
  detail?: string,
  field?: FieldPath,
): MomentSubject {
  const key = namespace === 'default' ? name : keyFor(namespace, name)
  return { kind, key, ...(detail && { detail }), ...(detail && field && { field: field.map(String) }) }
}

export const subjectFor = ({ kind, metadata }: KubeObject, detail?: string, field?: FieldPath): MomentSubject =>
  subjectAt({ kind, ...metadata }, detail, field)

/** The path without the part that leads to the spec, the Pod template or the container. */
export function shortFieldText(path: FieldPath): string {
  const container = path.findIndex((key) => key === 'containers' || key === 'initContainers')
  const start = container >= 0 && container + 2 < path.length ? container + 2 : path.lastIndexOf('spec') + 1
  const keys = path.slice(Math.min(start, path.length - 1))
  return fieldPathText(keys.map((key) => (/^\d+$/.test(String(key)) ? Number(key) : key)))
}

const MAX_SETTING_LENGTH = 70

/** `replicas: 1`. A long value is left out and never cut, because only a whole secret can be masked. */
export function settingText(world: World, object: KubeObject, path: FieldPath): string | undefined {
  const value = path.reduce<unknown>(
    (parent, key) => (parent ? getOwn(parent as JsonObject, String(key)) : undefined),
    object,
  )
  if (value === undefined || path.length === 0) return undefined
  const mask = credentialMask(storeOf(world))
  const text = flowYaml(
    JSON.parse(JSON.stringify(value, (_key, inner) => (typeof inner === 'string' ? mask(inner) : inner))),
  )
  const isShown = object.kind !== 'Secret' && text.length <= MAX_SETTING_LENGTH
  return isShown ? `${shortFieldText(path)}: ${text}` : shortFieldText(path)
}

export function fieldSubject(world: World, reference: ObjectReference, field: FieldPath = []): MomentSubject {
  const object = getObject(storeOf(world), reference.resource, keyFor(reference.namespace, reference.name))
  return subjectAt(reference, object && settingText(world, object, field), field)
}
