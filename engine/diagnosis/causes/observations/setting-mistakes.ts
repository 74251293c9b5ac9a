/** The sentences of the cause `observed-mistake`, with one statement and one fix for each kind of mistake. */

import type { AnnotationMistake } from '../../../links/ingress/annotations.ts'
import type { CommandMistake } from '../../../links/values/command-mistakes.ts'
import type { MisuseText } from '../../text/cause-text.ts'

/** The mistakes in settings that `why` points out. The checker's lints find them too, with the same detectors. */
export type SettingMistake =
  | AnnotationMistake['type']
  | CommandMistake
  | 'ignored-rewrite-to-root'
  | 'pattern-without-regex'
  | 'rewrite-loses-path'
  | 'duplicate-route'
  | 'tls-host-mismatch'
  | 'crlf-script'
  | 'script-not-executable'
  | 'undecoded-base64'

/**
 * `it` is the object, `field` its field, `written` the text at fault, and `other` what that is compared with, such as the annotation that
 * was probably meant. All are already marked as code.
 */
type MistakeText = (names: Readonly<Record<'it' | 'field' | 'written' | 'other', string>>) => ReturnType<MisuseText>

export const SETTING_MISTAKES: Readonly<Record<SettingMistake, MistakeText>> = {
  'unknown-annotation': ({ it, written, other }) => ({
    en: [`${it} has the annotation ${written}, which ingress-nginx does not know.`, `Did you mean ${other}?`],
    'zh-cn': [`${it} 带有注解 ${written}，但 ingress-nginx 不认识它。`, `你是不是想写 ${other}？`],
  }),
  'wrong-annotation-prefix': ({ it, written, other }) => ({
    en: [
      `ingress-nginx does not read the annotation ${written} of ${it}, because of its prefix.`,
      `Did you mean ${other}?`,
    ],
    'zh-cn': [`${it} 的注解 ${written} 前缀不对，ingress-nginx 不会读取它。`, `你是不是想写 ${other}？`],
  }),
  'ignored-rewrite-to-root': ({ it, written, other }) => ({
    en: [
      `ingress-nginx does not read the annotation ${written} of ${it}, so requests reach the backend with ${other} still in their path.`,
      `If the backend serves ${other} itself, remove the annotation. Otherwise, set \`nginx.ingress.kubernetes.io/rewrite-target\` to \`/$2\`, and write each path like \`/api(/|$)(.*)\`, with \`pathType: ImplementationSpecific\`.`,
    ],
    'zh-cn': [
      `ingress-nginx 不会读取 ${it} 的注解 ${written}，所以请求到达后端时，路径中仍带有 ${other}。`,
      `如果后端本身就处理 ${other} 下的请求，请删除该注解。否则，请把 \`nginx.ingress.kubernetes.io/rewrite-target\` 设为 \`/$2\`，把每个路径写成 \`/api(/|$)(.*)\` 的形式，并设置 \`pathType: ImplementationSpecific\`。`,
    ],
  }),
  'annotation-without-partner': ({ it, written, other }) => ({
    en: [`The annotation ${written} of ${it} does not work without ${other}.`, 'Set both, or neither.'],
    'zh-cn': [`${it} 的注解 ${written} 缺少 ${other} 就不起作用。`, '请同时设置两者，或都不设置。'],
  }),
  'annotation-as-label': ({ it, written }) => ({
    en: [`${it} has ${written} as a label, and ingress-nginx reads only annotations.`, 'Make it an annotation.'],
    'zh-cn': [`${it} 把 ${written} 写成了标签，而 ingress-nginx 只读取注解。`, '请把它改为注解。'],
  }),
  'invalid-annotation': ({ it, written }) => ({
    en: [`ingress-nginx cannot parse the value of the annotation ${written} of ${it}.`, 'Correct the value.'],
    'zh-cn': [`ingress-nginx 无法解析 ${it} 的注解 ${written} 的值。`, '请改正这个值。'],
  }),
  'annotation-on-service': ({ it, written, other }) => ({
    en: [`The annotation ${written} has no effect on ${it}.`, `Move it to Ingress ${other}.`],
    'zh-cn': [`注解 ${written} 写在 ${it} 上不起作用。`, `请把它移到 Ingress ${other} 上。`],
  }),
  'pattern-without-regex': ({ it, written }) => ({
    en: [
      `The path ${written} of ${it} is a pattern, but without the annotation \`use-regex\`, ingress-nginx takes it literally.`,
      'Write a plain prefix, or set `nginx.ingress.kubernetes.io/use-regex: "true"`.',
    ],
    'zh-cn': [
      `${it} 的路径 ${written} 是一个模式，但没有 \`use-regex\` 注解时，ingress-nginx 会按字面匹配。`,
      '请写成普通的前缀，或设置 `nginx.ingress.kubernetes.io/use-regex: "true"`。',
    ],
  }),
  'rewrite-loses-path': ({ it, written, other }) => ({
    en: [
      `${it} rewrites every request under ${written} to the same path, because its \`rewrite-target\` ${other} uses no capture group that this path has.`,
      'Capture the rest of the path, as in `/app(/|$)(.*)` with the target `/$2`.',
    ],
    'zh-cn': [
      `${it} 把 ${written} 下的所有请求都重写到同一路径，因为 \`rewrite-target\` ${other} 没有用到该路径中的任何捕获组。`,
      '请捕获路径的其余部分，例如 `/app(/|$)(.*)`，并把目标设为 `/$2`。',
    ],
  }),
  'duplicate-route': ({ it, written, other }) => ({
    en: [
      `${it} has the route ${written}, and so has Ingress ${other}. The controller uses only one of them.`,
      'Remove one of the rules, or give it another host or path.',
    ],
    'zh-cn': [
      `${it} 和 Ingress ${other} 都定义了路由 ${written}，控制器只会使用其中一个。`,
      '请删除其中一条规则，或改用其他主机名或路径。',
    ],
  }),
  'tls-host-mismatch': ({ it, written, other }) => ({
    en: [
      `\`spec.tls\` of ${it} lists ${written}, which no rule has, and not the host ${other}.`,
      'Use the same hosts in `spec.tls`, in `spec.rules` and in the certificate.',
    ],
    'zh-cn': [
      `${it} 的 \`spec.tls\` 列出了没有规则使用的 ${written}，却没有列出主机名 ${other}。`,
      '请在 `spec.tls`、`spec.rules` 和证书中使用相同的主机名。',
    ],
  }),
  'command-line-as-program': ({ it, field, written }) => ({
    en: [
      `In ${field} of ${it}, all of ${written} is taken as the name of a program.`,
      'Make each word an item of the list, or use `sh -c`.',
    ],
    'zh-cn': [
      `在 ${it} 的 ${field} 中，整个 ${written} 被当成了程序名。`,
      '请把每个单词写成列表中的一项，或使用 `sh -c`。',
    ],
  }),
  'script-without-option': ({ it, field, written }) => ({
    en: [
      `In ${field} of ${it}, the shell gets the script ${written} without a separate \`-c\`.`,
      'Put `-c` into an item of its own, before the script.',
    ],
    'zh-cn': [`在 ${it} 的 ${field} 中，脚本 ${written} 前面没有单独的 \`-c\`。`, '请在脚本之前把 `-c` 单独写成一项。'],
  }),
  'words-after-script': ({ it, field, written }) => ({
    en: [
      `In ${field} of ${it}, the shell runs only the first item after \`-c\`, and not ${written}.`,
      'Join the items into one script.',
    ],
    'zh-cn': [
      `在 ${it} 的 ${field} 中，shell 只运行 \`-c\` 之后的第一项，不会运行 ${written}。`,
      '请把这些项合并为一个脚本。',
    ],
  }),
  'operator-without-shell': ({ it, field, written }) => ({
    en: [
      `In ${field} of ${it}, no shell reads the operator ${written}, so the program gets it as an argument.`,
      'Run the whole command line with `sh -c`.',
    ],
    'zh-cn': [
      `在 ${it} 的 ${field} 中，没有 shell 解释操作符 ${written}，程序会把它当作参数。`,
      '请用 `sh -c` 运行整条命令。',
    ],
  }),
  'flag-with-value': ({ it, field, written }) => ({
    en: [
      `In ${field} of ${it}, ${written} is one item, so the program gets it as one argument.`,
      'Make each word an item of the list.',
    ],
    'zh-cn': [`在 ${it} 的 ${field} 中，${written} 是一项，程序会把它当作一个参数。`, '请把每个单词写成列表中的一项。'],
  }),
  'flag-with-line-break': ({ it, field, written }) => ({
    en: [`In ${field} of ${it}, the argument ${written} ends with a line break.`, 'Write it with `|-` or `>-`.'],
    'zh-cn': [`在 ${it} 的 ${field} 中，参数 ${written} 以换行符结尾。`, '请改用 `|-` 或 `>-`。'],
  }),
  'crlf-script': ({ it, written }) => ({
    en: [`The script ${written} from ${it} has Windows line endings (CRLF).`, 'Convert them to LF.'],
    'zh-cn': [`来自 ${it} 的脚本 ${written} 使用 Windows 换行符（CRLF）。`, '请把它们转换为 LF。'],
  }),
  'script-not-executable': ({ it, written }) => ({
    en: [
      `${it} executes ${written}, but its volume gives that file no execute permission.`,
      'Set `defaultMode: 0755` on the volume, or run the file with `sh`.',
    ],
    'zh-cn': [
      `${it} 要执行 ${written}，但它所在的卷没有给它执行权限。`,
      '请在卷上设置 `defaultMode: 0755`，或用 `sh` 运行它。',
    ],
  }),
  'undecoded-base64': ({ it, written }) => ({
    en: [
      `The value of the key ${written} of ${it} reaches the container still encoded in base64.`,
      'Write plain text in a ConfigMap and in `stringData`, and encode the `data` of a Secret once.',
    ],
    'zh-cn': [
      `${it} 中键 ${written} 的值到达容器时仍是 base64 编码。`,
      'ConfigMap 和 `stringData` 中请写明文，Secret 的 `data` 只编码一次。',
    ],
  }),
}
