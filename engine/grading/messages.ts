/**
 * The default feedback that a learner sees when a task of a course exercise is not met, by locale and message key. An
 * exercise can override a message under the same key.
 */
import { FIELD_MESSAGES, fieldMessage, type Locale, withFieldName } from './field-messages.ts'

import { describeSubject } from './object-names.ts'

export type { Locale }

export const CHECK_MESSAGES: Readonly<Record<Locale, Readonly<Record<string, string>>>> = {
  en: {
    ...FIELD_MESSAGES.en,
    'not-there': 'There is no {subject}. These exist: {nearest}.',
    'none-there': 'There is no {subject} yet.',
    destroyed: '{kind} {object} had to be kept, but was deleted. Undo the deletion or start over.',
    changed: 'In the {kind} {object}, {field} must stay as it was. Change it back to {expected}.',
    'upgraded-undrained': 'The kubelet on {object} was upgraded to another minor version before the node was drained.',
    'too-new': 'The kubelet on {object} ({kubelet}) was newer than the API server ({server}).',
    'still-there': '{object} still exists.',
    count: 'Found {found} of {object}; expected {expected}.',
    'not-deleted': 'No {object} has been deleted yet.',
    may: '{who} is still allowed to {what}.',
    'may-not': '{who} is not allowed to {what}.',
    reaches: 'Traffic from {who} to {what} is not blocked.',
    'does-not-reach': 'The Pod {who} cannot connect to {what}.',
    'shows-else': '{what} returned {code} with “{text}”.',
    'wrong-certificate': '{what} presents a certificate for {text}.',
    taken: 'The API server accepts an object that it should reject.',
    refused: 'The API server rejected the object: {text}',
    'prints-else': 'The output of “{what}” is not as expected: {text}',
    'no-file': 'There is no file {file} in your home directory yet.',
    'no-check': 'The file contains no object of kind Check.',
    'not-tried': 'The check was inconclusive for {file}: {text}',
    'too-lax': 'The check misses the defect in {file}.',
    'too-strict': '{file} is correct, but the check fails: {text}',
    'no-name': '{who} cannot resolve {what}: the DNS lookup failed.',
    'still-open': 'So far {answered} of {asked} requests succeeded: {share}%.',
    'too-few-served': '{answered} of {asked} requests succeeded: {share}%.',
    'not-yet': 'This task is not complete yet.',
    'no-answer': 'No answer has been submitted yet.',
    'wrong-answer': '“{answer}” does not match the expected answer. Enter only the value.',
    'not-an-option': '“{answer}” was not recognized as one of the options: {options}.',
    'permission-missing': '{who} lacks the permission `{what}`.',
    'permission-extra': 'The {kind} {object} grants {who} `{what}`, which the task does not allow.',
    'connection-extra':
      'The rule {path} of the NetworkPolicy {object} lets {source} connect to {target} on {protocol} port {port}, which the task does not allow.',
    'connection-unrestricted':
      'No {direction} policy keeps {source} from connecting to {target} on {protocol} port {port}. Check podSelector and policyTypes.',
    'connection-missing':
      'No {direction} rule lets {source} connect to {target} on {protocol} port {port}, which the task requires.',
    'end-pod': 'the Pod {namespace}/{name}',
    'end-address': 'the address {name}',
    'end-new-pod': 'a new Pod ({name}) in the namespace {namespace}',
    'end-new-namespace': 'a Pod ({name}) in a new namespace ({namespace})',
    'end-reused-address': 'a new Pod that gets the address {name}',
    'no-labels': 'without labels',
    'no-such-pods': 'No Pod in the namespace {namespace} matches {object}.',
    'policies-too-complex': 'The NetworkPolicies have too many different selectors and ports to grade. Simplify them.',
    'no-pods': 'The {kind} {object} has no Pods.',
    'pod-not-ready': 'The Pod {object} is not ready. Its events and its log say why.',
    'pod-unstable': 'The Pod {object} is ready now, but restarts or stops being ready within two minutes.',
    'not-evicted':
      'The Pod {object} was deleted instead of evicted, which bypasses disruption budgets. Undo the deletion or start over.',
    'budget-bypassed':
      'The Pod {object} was removed while the PodDisruptionBudget {budget} was deleted or changed. Undo that or start over.',
    'evicted-without-budget':
      'The Pod {object} was evicted while no PodDisruptionBudget covered it. Undo that or start over.',
    'not-pinned': 'For a while, the Service {object} forwarded to both versions. Undo that or start over.',
    'switched-early': 'For a while, the Service {object} had no ready endpoints. Undo that or start over.',
    'switch-unknown':
      'The endpoints of the Service {object} changed several times, too long ago to be checked. Start over.',
    'no-port': 'The Service {object} has no port {expected}.',
    'no-backend': 'The Service {object} has no ready endpoints.',
    'wrong-backend': 'The Service {object} forwards to {found}, but must forward only to a {selected}.',
    'backend-omitted': 'The Service {object} does not forward to the ready Pod {found}.',
    'wrong-target-port': 'The Service {object} forwards to port {found}, but must forward to port {expected}.',
    'no-container': '{kind} {object} has no container {expected}.',
    'wrong-command': '{kind} {object} has the command `{found}`, but must run `{expected}`.',
    'bystander-deleted': '{kind} {object} was deleted, which no task asks for. Restore it or start over.',
    'bystander-scaled': '{kind} {object} was scaled down, which no task asks for. Scale it back to {expected}.',
    'bystander-changed': 'In the {kind} {object}, {field} was changed, which no task asks for. Change it back.',
    'nothing-attempted':
      'This task earns points only if the change that the question asks for is at least partly made.',
    first: 'Complete the task “{task}” first.',
  },
  'zh-cn': {
    ...FIELD_MESSAGES['zh-cn'],
    'not-there': '没有{subject}。现有：{nearest}。',
    'none-there': '还没有{subject}。',
    destroyed: '{kind} {object} 必须保留，但已被删除。请撤销删除操作，或重新开始。',
    changed: '{kind} {object} 的{field}不能修改，请改回 {expected}。',
    'upgraded-undrained': '{object} 还没有腾空，它的 kubelet 就升级到了新的次要版本。',
    'too-new': '{object} 上的 kubelet（{kubelet}）版本高于 API 服务器（{server}）。',
    'still-there': '{object} 仍然存在。',
    count: '{object} 有 {found} 个，应有 {expected} 个。',
    'not-deleted': '还没有删除过 {object}。',
    may: '{who} 仍然可以 {what}。',
    'may-not': '{who} 不可以 {what}。',
    reaches: '从 {who} 到 {what} 的流量没有被阻止。',
    'does-not-reach': 'Pod {who} 无法连接到 {what}。',
    'shows-else': '{what} 返回 {code}，内容为“{text}”。',
    'wrong-certificate': '{what} 出示的证书是给 {text} 的。',
    taken: 'API 服务器接受了本应拒绝的对象。',
    refused: 'API 服务器拒绝了该对象：{text}',
    'prints-else': '“{what}”的输出不符合预期：{text}',
    'no-file': '你的主目录里还没有 {file} 这个文件。',
    'no-check': '里面没有 kind: Check 的内容。',
    'not-tried': '对 {file} 的检查没有结论：{text}',
    'too-lax': '检查没有发现 {file} 中的缺陷。',
    'too-strict': '{file} 是正确的，但检查未通过：{text}',
    'no-name': '{who} 无法解析 {what}：DNS 查询失败。',
    'still-open': '到现在，{asked} 个请求中有 {answered} 个成功：{share}%。',
    'too-few-served': '{asked} 个请求中有 {answered} 个成功：{share}%。',
    'not-yet': '此任务尚未完成。',
    'no-answer': '还没有回答。',
    'wrong-answer': '“{answer}”与预期答案不符。请只输入值本身。',
    'not-an-option': '无法把“{answer}”识别为以下选项之一：{options}。',
    'permission-missing': '{who} 缺少权限 `{what}`。',
    'permission-extra': '{kind} {object} 授予了 {who} 权限 `{what}`，这超出了任务的要求。',
    'connection-extra':
      'NetworkPolicy {object} 的规则 {path} 放行了任务不允许的连接。来源：{source}；目标：{target}；端口：{protocol} {port}。',
    'connection-unrestricted':
      '没有 {direction} 策略阻止以下连接，请检查 podSelector 和 policyTypes。来源：{source}；目标：{target}；端口：{protocol} {port}。',
    'connection-missing':
      '没有 {direction} 规则放行任务要求的连接。来源：{source}；目标：{target}；端口：{protocol} {port}。',
    'end-pod': 'Pod {namespace}/{name}',
    'end-address': '地址 {name}',
    'end-new-pod': '命名空间 {namespace} 中新建的 Pod（{name}）',
    'end-new-namespace': '新建的命名空间（{namespace}）中的 Pod（{name}）',
    'end-reused-address': '分配到地址 {name} 的新建 Pod',
    'no-labels': '没有标签',
    'no-such-pods': '命名空间 {namespace} 中没有与 {object} 匹配的 Pod。',
    'policies-too-complex': 'NetworkPolicy 中不同的选择算符和端口过多，无法评分。请简化这些策略。',
    'no-pods': '{kind} {object} 没有任何 Pod。',
    'pod-not-ready': 'Pod {object} 没有就绪。它的事件和日志会说明原因。',
    'pod-unstable': 'Pod {object} 现在已就绪，但两分钟内会重启或不再就绪。',
    'not-evicted': 'Pod {object} 是被直接删除而不是被驱逐的，这会绕过干扰预算。请撤销删除操作，或重新开始。',
    'budget-bypassed': 'Pod {object} 被移除时，PodDisruptionBudget {budget} 已被删除或修改。请撤销操作，或重新开始。',
    'evicted-without-budget': 'Pod {object} 被驱逐时没有 PodDisruptionBudget 保护。请撤销或重新开始。',
    'not-pinned': 'Service {object} 曾同时把流量转发到两个版本。请撤销或重新开始。',
    'switched-early': 'Service {object} 曾一度没有就绪的端点。请撤销或重新开始。',
    'switch-unknown': 'Service {object} 的端点变化过多次，因时间太久已无法检查。请重新开始。',
    'no-port': 'Service {object} 没有 {expected} 端口。',
    'no-backend': 'Service {object} 没有就绪的端点。',
    'wrong-backend': 'Service {object} 把流量转发到 {found}，但只应转发到{selected}。',
    'backend-omitted': 'Service {object} 没有把流量转发到就绪的 Pod {found}。',
    'wrong-target-port': 'Service {object} 把流量转发到 {found} 端口，应为 {expected} 端口。',
    'no-container': '{kind} {object} 没有容器 {expected}。',
    'wrong-command': '{kind} {object} 的命令是 `{found}`，应运行 `{expected}`。',
    'bystander-deleted': '{kind} {object} 已被删除，但任务没有这样要求。请恢复它，或重新开始。',
    'bystander-scaled': '{kind} {object} 已被缩容，但任务没有这样要求。请把副本数改回 {expected}。',
    'bystander-changed': '{kind} {object} 的{field}已被修改，但任务没有这样要求。请改回原值。',
    'nothing-attempted': '只有至少部分完成了题目要求的更改，这项任务才能得分。',
    first: '请先完成任务“{task}”。',
  },
}

/** Placeholders whose arguments have other names in stored exam results. */
const STORED_NAMES: Readonly<Record<string, string>> = { answer: 'said', expected: 'wanted' }

const interpolate = (text: string, args: Readonly<Record<string, string>>): string =>
  text.replace(/\{(\w+)\}/g, (whole, name) => args[STORED_NAMES[name] ?? name] ?? whole)

/** Adds `source` and `target`, the descriptions of the ends of a connection. */
function withEnds(args: Readonly<Record<string, string>>, locale: Locale): Readonly<Record<string, string>> {
  if (args.sourceKind === undefined) return args
  const common = CHECK_MESSAGES[locale]
  const describe = (role: string): string =>
    interpolate(common[`end-${args[`${role}Kind`]}`] ?? '', {
      name: args[`${role}Name`] || common['no-labels']!,
      namespace: args[`${role}Namespace`] ?? '',
    })
  return { ...args, source: describe('source'), target: describe('target') }
}

/** Adds `subject`, the objects that the task is about, and `selected`, the Pods behind its Service. */
const withSubjects = (args: Readonly<Record<string, string>>, locale: Locale): Readonly<Record<string, string>> => ({
  ...args,
  ...(args.object !== undefined && { subject: describeSubject(args.object, args.resource, locale) }),
  ...(args.what !== undefined && { selected: describeSubject(args.what, 'pods', locale) }),
})

/**
 * Formats a message, preferring the exercise's own. If the object is missing and placeholders remain, the not-found
 * message is used.
 */
export function formatCheckMessage(
  key: string,
  args: Readonly<Record<string, string>>,
  locale: Locale,
  overrides: Readonly<Record<string, string>> = {},
): string {
  const common = CHECK_MESSAGES[locale]
  const own = overrides[key]
  const plain = fieldMessage(own === undefined ? key : '', args, locale)
  const template = own === undefined ? (common[plain.key] ?? key) : withFieldName(own, args, locale)
  const text = interpolate(template, withSubjects(withEnds(plain.facts, locale), locale))
  return 'nearest' in args && /\{\w+\}/.test(text)
    ? interpolate(common[args.nearest === '' ? 'none-there' : 'not-there']!, withSubjects(args, locale))
    : text
}
