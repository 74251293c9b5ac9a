/** What a check says when it is not met, in the languages of the course. An exercise's own prose may say it better, under the same key. */
export type Locale = 'en' | 'zh-cn'

export const SENTENCES: Readonly<Record<Locale, Readonly<Record<string, string>>>> = {
  en: {
    'not-there': 'There is no {object} among the {resource}. What is there: {nearest}.',
    differs: '{object} has {found} at {path}, and should have {wanted}.',
    'still-there': '{object} is still there.',
    count: 'There are {found} of {object}, and there should be {wanted}.',
    'not-deleted': 'No {object} has been deleted yet.',
    may: '{who} may still {what}.',
    'may-not': '{who} may not {what}.',
    reaches: 'Nothing keeps {who} from {what}.',
    'does-not-reach': '{who} gets no answer from {what}.',
    'shows-else': '{what} answers {code}, and shows “{text}”.',
    'wrong-certificate': '{what} shows a certificate for {text}.',
    taken: 'The API server takes what it should refuse.',
    refused: 'The API server says: {text}',
    'prints-else': '“{what}” does not print “{wanted}”, but: {text}',
    'no-file': 'There is no file {file} in your home directory yet.',
    'no-check': 'There is nothing of kind Check in it.',
    'not-tried': 'With {file} nobody could tell: {text}',
    'too-lax': 'It finds nothing wrong with {file}.',
    'too-strict': 'All is well with {file}, and yet: {text}',
    'no-name': '{who} finds no address for {what}: it gets no answer to its question for the name.',
    'still-open': 'So far {answered} of {asked} visitors got an answer: {share}%.',
    'too-few-served': '{answered} of {asked} visitors got an answer: {share}%.',
    'not-yet': 'Not yet.',
    'no-answer': 'Nothing has been answered yet.',
    'wrong-answer': '“{said}” is not right.',
    first: 'First comes the task “{task}”.',
  },
  'zh-cn': {
    'not-there': '{resource} 中没有 {object}。现有：{nearest}。',
    differs: '{object} 的 {path} 是 {found}，应为 {wanted}。',
    'still-there': '{object} 还在。',
    count: '{object} 有 {found} 个，应有 {wanted} 个。',
    'not-deleted': '还没有删除过 {object}。',
    may: '{who} 仍然可以 {what}。',
    'may-not': '{who} 不可以 {what}。',
    reaches: '没有什么拦着 {who} 访问 {what}。',
    'does-not-reach': '{who} 得不到 {what} 的回应。',
    'shows-else': '{what} 回答 {code}，显示的是“{text}”。',
    'wrong-certificate': '{what} 出示的证书是给 {text} 的。',
    taken: 'API server 接受了它应该拒绝的东西。',
    refused: 'API server 说：{text}',
    'prints-else': '“{what}”打印的不是“{wanted}”，而是：{text}',
    'no-file': '你的主目录里还没有 {file} 这个文件。',
    'no-check': '里面没有 kind: Check 的内容。',
    'not-tried': '换成 {file} 就得不出结论：{text}',
    'too-lax': '它看不出 {file} 有什么问题。',
    'too-strict': '{file} 明明一切正常，它却说：{text}',
    'no-name': '{who} 查不到 {what} 的地址：它问名字，却得不到答复。',
    'still-open': '到现在，{asked} 位访客中有 {answered} 位得到了回应：{share}%。',
    'too-few-served': '{asked} 位访客中有 {answered} 位得到了回应：{share}%。',
    'not-yet': '还没有。',
    'no-answer': '还没有回答。',
    'wrong-answer': '“{said}”不对。',
    first: '请先完成任务“{task}”。',
  },
}

const fill = (text: string, facts: Readonly<Record<string, string>>): string =>
  text.replace(/\{(\w+)\}/g, (whole, name) => facts[name] ?? whole)

/**
 * A sentence with its facts filled in; own sentences come before the common ones. What an own sentence tells about a field cannot be told of an
 * object that is missing: then that is said.
 */
export function sentence(
  says: string,
  facts: Readonly<Record<string, string>>,
  locale: Locale,
  own: Readonly<Record<string, string>> = {},
): string {
  const common = SENTENCES[locale]
  const text = fill(own[says] ?? common[says] ?? says, facts)
  return 'nearest' in facts && /\{\w+\}/.test(text) ? fill(common['not-there']!, facts) : text
}
