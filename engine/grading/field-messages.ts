/** Says in plain words that a field does not have the value that a task asks for. Common fields have names. */

export type Locale = 'en' | 'zh-cn'

type Facts = Readonly<Record<string, string>>

/** The English name, the Chinese name, and the value of the field while it is not set, if that is obvious. */
type FieldName = readonly [en: string, zhCn: string, unset?: string]

/** By path, without the Pod template and the choice of a list item. */
const FIELD_NAMES: ReadonlyMap<string, FieldName> = new Map<string, FieldName>([
  ['status.phase', ['the phase', '阶段（phase）']],
  ['status.readyReplicas', ['the number of ready replicas', '就绪副本数', '0']],
  ['status.availableReplicas', ['the number of available replicas', '可用副本数', '0']],
  ['status.unavailableReplicas', ['the number of unavailable replicas', '不可用副本数', '0']],
  ['status.updatedReplicas', ['the number of up-to-date replicas', '已更新的副本数', '0']],
  ['status.replicas', ['the current number of replicas', '当前副本数', '0']],
  ['status.numberReady', ['the number of ready Pods', '就绪 Pod 数', '0']],
  ['status.updatedNumberScheduled', ['the number of up-to-date Pods', '已更新的 Pod 数', '0']],
  ['status.succeeded', ['the number of successful Pods', '成功完成的 Pod 数', '0']],
  ['status.containerStatuses.restartCount', ['the number of restarts', '重启次数', '0']],
  ['spec.replicas', ['the number of replicas', '副本数']],
  ['image', ['the image', '镜像']],
  ['spec.nodeName', ['the node', '节点']],
  ['spec.schedule', ['the schedule', '时间表']],
  ['spec.serviceAccountName', ['the ServiceAccount', ' ServiceAccount ']],
  ['spec.storageClassName', ['the StorageClass', ' StorageClass ']],
  ['spec.priorityClassName', ['the PriorityClass', ' PriorityClass ']],
  ['spec.ingressClassName', ['the IngressClass', ' IngressClass ']],
  ['spec.type', ['the type', '类型']],
  ['spec.strategy.type', ['the update strategy', '更新策略']],
  ['spec.accessModes', ['the access mode', '访问模式']],
  ['spec.capacity.storage', ['the capacity', '容量']],
  ['spec.resources.requests.storage', ['the requested storage', '请求的存储容量']],
  ['spec.persistentVolumeReclaimPolicy', ['the reclaim policy', '回收策略']],
  ['spec.ports.port', ['the port', '端口']],
  ['spec.ports.targetPort', ['the target port', '目标端口']],
  ['spec.ports.nodePort', ['the node port', '节点端口']],
  ['spec.containers.image', ['the image', '镜像']],
  ['spec.containers.resources.requests.cpu', ['the CPU request', ' CPU 请求']],
  ['spec.containers.resources.requests.memory', ['the memory request', '内存请求']],
  ['spec.containers.resources.limits.cpu', ['the CPU limit', ' CPU 限制']],
  ['spec.containers.resources.limits.memory', ['the memory limit', '内存限制']],
  ['spec.containers.command', ['the command', '命令']],
  ['spec.selector', ['the selector', '选择算符']],
  ['metadata.labels', ['the set of labels', '标签']],
  ['metadata.ownerReferences', ['the owner', '属主']],
])

/** Fields whose name contains a key. */
const KEYED_NAMES: readonly (readonly [path: RegExp, en: string, zhCn: string])[] = [
  [/^metadata\.labels(?:\.|\[")([^"]+)/, 'the label `$`', '标签 `$` '],
  [/^spec\.template\.metadata\.labels(?:\.|\[")([^"]+)/, 'the Pod label `$`', ' Pod 标签 `$` '],
  [/^metadata\.annotations(?:\.|\[")([^"]+)/, 'the annotation `$`', '注解 `$` '],
  [/^data(?:\.|\[")([^"]+)/, 'the key `$`', '键 `$` '],
  [/\.env\[name=([^\]]+)\]\.value$/, 'the environment variable `$`', '环境变量 `$` '],
  [/^status\.conditions\[type=(\w+)\]\.status$/, 'the condition `$`', '状况 `$` '],
]

const generalPath = (path: string): string =>
  path.replace(/^spec(?:\.jobTemplate\.spec)?\.template\.spec/, 'spec').replace(/\[(?:\d+|\*|\w+=[^\]]*)\]/g, '')

export const isImagePath = (path: string): boolean => generalPath(path) === 'spec.containers.image'

/** A Chinese name has the spaces that it needs next to Chinese text. */
function knownName(path: string, locale: Locale): string | undefined {
  const named = FIELD_NAMES.get(generalPath(path))
  if (named) return locale === 'en' ? named[0] : named[1]
  for (const [pattern, en, zhCn] of KEYED_NAMES) {
    const key = pattern.exec(path)?.[1]
    if (key) return (locale === 'en' ? en : zhCn).replace('$', () => key)
  }
  return undefined
}

const NOT_SET = '<none>'

const foundValue = ({ path = '', found = NOT_SET }: Facts): string =>
  found === NOT_SET ? (FIELD_NAMES.get(generalPath(path))?.[2] ?? found) : found

/** What a value with wildcards asks for. The stars of a schedule, such as `0 18 * * *`, are its own. */
function patternDemand(pattern: string, locale: Locale): string {
  const pieces = pattern.split('*')
  const quoted = pieces.filter((piece) => piece !== '').map((piece) => `“${piece}”`)
  if (pieces.includes(' ')) return locale === 'en' ? `be “${pattern}”` : `为“${pattern}”`
  if (pieces.length === 2 && pieces[1] === '') return locale === 'en' ? `start with ${quoted[0]}` : `以${quoted[0]}开头`
  if (pieces.length === 2 && pieces[0] === '') return locale === 'en' ? `end with ${quoted[0]}` : `以${quoted[0]}结尾`
  return locale === 'en'
    ? `contain ${quoted.join(', then ')}`
    : `${quoted.length > 1 ? '依次' : ''}包含${quoted.join('、')}`
}

/** `{field}` is the name of the field, and `{demand}` what a pattern asks for. */
export const FIELD_MESSAGES: Readonly<Record<Locale, Facts>> = {
  en: {
    differs: 'In the {kind} {object}, {field} is “{found}”, but must be “{expected}”.',
    unset: 'In the {kind} {object}, {field} is not set, but must be “{expected}”.',
    'must-be-set': 'In the {kind} {object}, {field} is not set.',
    'must-be-unset': 'In the {kind} {object}, {field} is “{found}”, but must not be set.',
    'too-small': 'In the {kind} {object}, {field} is {found}, but must be at least {expected}.',
    'too-large': 'In the {kind} {object}, {field} is {found}, but must be at most {expected}.',
    'does-not-match': 'In the {kind} {object}, {field} is “{found}”, but must {demand}.',
    'wrong-image': 'The {kind} {object} has the image `{found}`, but the task asks for `{expected}`.',
    'wrong-count': 'In the {kind} {object}, {field} is {found}, but must be {expected}.',
    'wrong-phase': 'The {kind} {object} is {found}, but must be {expected}.',
    'has-owner': 'The {kind} {object} belongs to another object, but the task asks for one that you create directly.',
    'changed-added': 'In the {kind} {object}, {field} was added, which the task does not allow. Remove it.',
    'changed-long': 'In the {kind} {object}, {field} must stay as it was. Undo your change to it.',
  },
  'zh-cn': {
    differs: '{kind} {object} 的{field}是“{found}”，应为“{expected}”。',
    unset: '{kind} {object} 的{field}没有设置，应为“{expected}”。',
    'must-be-set': '{kind} {object} 的{field}没有设置。',
    'must-be-unset': '{kind} {object} 的{field}是“{found}”，但不应设置。',
    'too-small': '{kind} {object} 的{field}是 {found}，至少应为 {expected}。',
    'too-large': '{kind} {object} 的{field}是 {found}，不能超过 {expected}。',
    'does-not-match': '{kind} {object} 的{field}是“{found}”，应{demand}。',
    'wrong-image': '{kind} {object} 的镜像是 `{found}`，但任务要求的是 `{expected}`。',
    'wrong-count': '{kind} {object} 的{field}是 {found}，应为 {expected}。',
    'wrong-phase': '{kind} {object} 处于 {found} 阶段，应为 {expected}。',
    'has-owner': '{kind} {object} 从属于另一个对象，但任务要求你直接创建它。',
    'changed-added': '{kind} {object} 的{field}是新增的，任务不允许这样修改。请删除它。',
    'changed-long': '{kind} {object} 的{field}不能修改，请撤销对它的修改。',
  },
}

export interface FieldMessage {
  readonly key: string
  readonly facts: Facts
}

/** A longer value would bury the name of the field. */
const MAX_SHOWN_VALUE = 80

function changedKey(wanted: string): string {
  if (wanted === NOT_SET) return 'changed-added'
  return wanted === '' || wanted.length > MAX_SHOWN_VALUE || wanted.includes('\n') ? 'changed-long' : 'changed'
}

/** The name of a field leaves out its container, and `keep` may cover several containers. */
function nameWithContainer(path: string, locale: Locale): string | undefined {
  const name = knownName(path, locale)
  const container = /\.(?:containers|initContainers)\[name=([^\]]+)\]/.exec(path)?.[1]
  if (!name || !container) return name
  return locale === 'en' ? `${name} of the container \`${container}\`` : `容器 \`${container}\` 的${name}`
}

/** Chooses a more specific default message for a field that has one. The key of the failure itself stays as it is. */
export function fieldMessage(key: string, given: Facts, locale: Locale): FieldMessage {
  const { path, wanted = '', innerPath, innerWanted = '' } = given
  if (path === undefined) return { key, facts: given }
  if (key === 'changed' && innerPath !== undefined && innerPath !== path)
    return fieldMessage(key, { ...given, path: innerPath, wanted: innerWanted }, locale)
  const found = foundValue(given)
  const name = key === 'changed' ? nameWithContainer(path, locale) : knownName(path, locale)
  const field = name ?? (locale === 'en' ? `\`${path}\`` : ` \`${path}\` `)
  const facts = {
    kind: locale === 'en' ? 'object' : '对象',
    ...given,
    found,
    field,
    demand: patternDemand(wanted, locale),
  }
  if (key === 'changed') return { key: changedKey(wanted), facts }
  const isUnequal = key === 'differs' || key === 'unset'
  const image = wanted.replace(/^\*|:?\*$/g, '')
  if (isImagePath(path) && (key === 'differs' || key === 'does-not-match') && !image.includes('*'))
    return { key: 'wrong-image', facts: { ...facts, wanted: image } }
  if (path === 'metadata.ownerReferences' && key === 'must-be-unset') return { key: 'has-owner', facts }
  if (path === 'status.phase' && key === 'differs') return { key: 'wrong-phase', facts }
  return { key: isUnequal && /^\d+$/.test(found) ? 'wrong-count' : key, facts }
}

/** An exercise's own message may say "but `{path}` is {found}". Its reader gets the name of the field, if it has one. */
export function withFieldName(template: string, { path }: Facts, locale: Locale): string {
  const name = path && (path.startsWith('status.') || isImagePath(path)) ? knownName(path, locale) : undefined
  if (!name) return template
  const placeholder = locale === 'en' ? /`?\{path\}`?(?= is )/g : / ?`?\{path\}`? (?=[是为])/g
  return template.replace(placeholder, () => name)
}
