/** Phrases that name a field, list names, or suggest the name that was meant. */

import { shellWord } from '../../std/shell-word.ts'
import type { Link } from '../model/chain.ts'
import { kubectlArguments } from '../model/evidence.ts'
import type { ObjectReference } from '../model/subject.ts'
import { code, fullCode, named } from './cause-text.ts'

type Place = Pick<Link, 'object' | 'field'>

const MAX_LISTED = 6

const listed = (items: readonly (string | number)[], separator: string): string =>
  [...items.slice(0, MAX_LISTED).map(code), ...(items.length > MAX_LISTED ? ['…'] : [])].join(separator)

export const listEn = (items: readonly (string | number)[]): string => listed(items, ', ')
export const listZh = (items: readonly (string | number)[]): string => listed(items, '、')

function pathStep(step: string | number, index: number): string {
  if (typeof step === 'number' || /[./]/.test(step)) return `[${JSON.stringify(step)}]`
  return index === 0 ? step : `.${step}`
}

/** The field of a link as code: `spec.containers[0].image`. */
export const placeOf = ({ field = [] }: Place): string => code(field.map(pathStep).join(''))

/** The command that deletes this object and no other, as code. */
export const deletionOf = (object: ObjectReference): string =>
  fullCode(`kubectl delete ${kubectlArguments(object).map(shellWord).join(' ')}`)

export const POD_FILES_LOST = {
  en: 'Files in its containers and emptyDir volumes are lost.',
  zh: '其容器和 emptyDir 卷中的文件会丢失。',
} as const

/** Tolerations can be added to a Pod, and scheduling gates removed. */
const EDITABLE_POD_FIELDS: readonly unknown[] = ['image', 'tolerations', 'schedulingGates']

const isImmutable = ({ object, field = [] }: Place): boolean =>
  object?.kind === 'Job' || (object?.kind === 'Pod' && !EDITABLE_POD_FIELDS.includes(field.at(-1)))

/** A sentence to append to a fix, or nothing if the field can be edited. */
export const recreateEn = (place: Place): string =>
  isImmutable(place) ? ` To change this field, delete the ${place.object!.kind} and create it again.` : ''

export const recreateZh = (place: Place): string =>
  isImmutable(place) ? `要修改该字段，请删除 ${place.object!.kind} 后重新创建。` : ''

/** A sentence to append to a fix of a CronJob whose Job never ends. For a Job, `recreateEn` says the same. */
export const stuckJobEn = ({ object }: Place): string =>
  object?.kind === 'CronJob' ? ' Then delete the running Job, which keeps the old template.' : ''

export const stuckJobZh = ({ object }: Place): string =>
  object?.kind === 'CronJob' ? '然后删除正在运行的 Job，因为它仍使用旧模板。' : ''

/** Adds the field and the object to an instruction. */
export const changeEn = (instruction: string, place: Place): string =>
  place.object && place.field
    ? `${instruction} The field is ${placeOf(place)} of ${named(place.object)}.${recreateEn(place)}`
    : instruction

export const changeZh = (instruction: string, place: Place): string =>
  place.object && place.field
    ? `${instruction}相关字段是 ${named(place.object)} 的 ${placeOf(place)}。${recreateZh(place)}`
    : instruction

/** A sentence to append to another, or nothing. */
export const didYouMean = (name: string | undefined): string => (name ? ` Did you mean ${code(name)}?` : '')

export const didYouMeanZh = (name: string | undefined): string => (name ? `你是不是想写 ${code(name)}？` : '')

/** What to do about a container in its restart delay. */
export const restartDelayEn = (seconds: number): string =>
  `Wait for the kubelet to start it again${seconds > 1 ? `. Its restart delay (back-off) ends in about ${seconds} seconds` : ''}.`

export const restartDelayZh = (seconds: number): string =>
  `请等待 kubelet 再次启动它${seconds > 1 ? `，重启延迟（back-off）大约还剩 ${seconds} 秒` : ''}。`
