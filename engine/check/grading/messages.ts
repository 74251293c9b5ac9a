/** The default messages of failed checks, by locale. An exercise can override a message under the same key. */
export type Locale = 'en' | 'zh-cn'

export const CHECK_MESSAGES: Readonly<Record<Locale, Readonly<Record<string, string>>>> = {
  en: {
    'not-there': '{object} was not found in {resource}. Found: {nearest}.',
    differs: '{object} has {found} at {path}, and should have {wanted}.',
    'still-there': '{object} still exists.',
    count: 'Found {found} of {object}; expected {wanted}.',
    'not-deleted': 'No {object} has been deleted yet.',
    may: '{who} is still allowed to {what}.',
    'may-not': '{who} is not allowed to {what}.',
    reaches: 'Traffic from {who} to {what} is not blocked.',
    'does-not-reach': '{who} cannot connect to {what}.',
    'shows-else': '{what} returned {code} with “{text}”.',
    'wrong-certificate': '{what} presents a certificate for {text}.',
    taken: 'The API server accepts an object that it should reject.',
    refused: 'The API server rejected the object: {text}',
    'prints-else': '“{what}” does not print “{wanted}”, but: {text}',
    'no-file': 'There is no file {file} in your home directory yet.',
    'no-check': 'The file contains no object of kind Check.',
    'not-tried': 'The check was inconclusive for {file}: {text}',
    'too-lax': 'The check misses the defect in {file}.',
    'too-strict': '{file} is correct, but the check fails: {text}',
    'no-name': '{who} cannot resolve {what}: the DNS lookup failed.',
    'still-open': 'So far {answered} of {asked} requests succeeded: {share}%.',
    'too-few-served': '{answered} of {asked} requests succeeded: {share}%.',
    'not-yet': 'Not yet.',
    'no-answer': 'No answer has been submitted yet.',
    'wrong-answer': '“{said}” is not right.',
    first: 'Complete the task “{task}” first.',
  },
  'zh-cn': {
    'not-there': '{resource} 中没有 {object}。现有：{nearest}。',
    differs: '{object} 的 {path} 是 {found}，应为 {wanted}。',
    'still-there': '{object} 还在。',
    count: '{object} 有 {found} 个，应有 {wanted} 个。',
    'not-deleted': '还没有删除过 {object}。',
    may: '{who} 仍然可以 {what}。',
    'may-not': '{who} 不可以 {what}。',
    reaches: '从 {who} 到 {what} 的流量没有被阻止。',
    'does-not-reach': '{who} 无法连接到 {what}。',
    'shows-else': '{what} 返回 {code}，内容为“{text}”。',
    'wrong-certificate': '{what} 出示的证书是给 {text} 的。',
    taken: 'API 服务器接受了本应拒绝的对象。',
    refused: 'API 服务器拒绝了该对象：{text}',
    'prints-else': '“{what}”打印的不是“{wanted}”，而是：{text}',
    'no-file': '你的主目录里还没有 {file} 这个文件。',
    'no-check': '里面没有 kind: Check 的内容。',
    'not-tried': '对 {file} 的检查没有结论：{text}',
    'too-lax': '检查没有发现 {file} 中的缺陷。',
    'too-strict': '{file} 是正确的，但检查未通过：{text}',
    'no-name': '{who} 无法解析 {what}：DNS 查询失败。',
    'still-open': '到现在，{asked} 个请求中有 {answered} 个成功：{share}%。',
    'too-few-served': '{asked} 个请求中有 {answered} 个成功：{share}%。',
    'not-yet': '还没有。',
    'no-answer': '还没有回答。',
    'wrong-answer': '“{said}”不对。',
    first: '请先完成任务“{task}”。',
  },
}

const interpolate = (text: string, args: Readonly<Record<string, string>>): string =>
  text.replace(/\{(\w+)\}/g, (whole, name) => args[name] ?? whole)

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
  const text = interpolate(overrides[key] ?? common[key] ?? key, args)
  return 'nearest' in args && /\{\w+\}/.test(text) ? interpolate(common['not-there']!, args) : text
}
