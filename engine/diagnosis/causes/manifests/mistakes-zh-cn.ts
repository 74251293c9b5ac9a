/** Mistakes in a manifest, in Chinese. */

import type { YamlMistake } from '../../../std/yaml/explain.ts'
import { code, type Wording } from '../../text/cause-text.ts'
import type { ValueForm } from './mistakes.ts'
import {
  hasWrongFormat,
  isContainer,
  isNeedlesslyQuoted,
  listOf,
  type MistakeOf,
  type MistakeTexts,
} from './mistakes-en.ts'

const FORMS: Readonly<Record<ValueForm, string>> = {
  string: '字符串',
  number: '数字',
  integer: '整数',
  boolean: '布尔值（`true` 或 `false`）',
  list: '列表',
  mapping: '由键和值组成的映射',
  quantity: '资源数量（例如 `250m` 或 `128Mi`）',
  base64: '经过 base64 编码的文本',
  time: '时间（例如 `2026-01-31T12:00:00Z`）',
}

const keyOrLine = (key: string | undefined): string => (key === undefined ? '这一行' : `${code(key)} `)

const parentText = (field: string): string => (field === '' ? '对象顶层' : `${code(field)} `)

function belongsText(field: string): string {
  if (field === '') return '应该位于顶层'
  if (isContainer(field)) return '属于上面的容器'
  const list = listOf(field)
  return list === undefined ? `应该位于 ${code(field)} 之下` : `属于上面那个 ${code(list)} 列表项`
}

function indentation(mistake: MistakeOf<'indentation'>, line: number): Required<Wording> {
  const { key, isItem, readUnder, belongsUnder, spaces, rightSpaces, lastLine } = mistake
  const amount = `的缩进${spaces > rightSpaces ? '太多' : '太少'}`
  const parent = readUnder ? ` ${code(readUnder)} 的` : '顶层'
  const state = readUnder === undefined || isItem ? amount : `按现在的缩进是${parent}字段`
  const others = lastLine > line ? `，并把直到第 ${lastLine} 行的内容一起移动` : ''
  return {
    statement: `${isItem ? '这个列表项' : keyOrLine(key)}${state}；它${belongsText(belongsUnder)}。`,
    fix: `把第 ${line} 行开头的空格从 ${spaces} 个改为 ${rightSpaces} 个${others}。`,
  }
}

function valueFix(mistake: MistakeOf<'wrong-value'>): string {
  const { found, expected, value, exampleKey } = mistake
  const isScalar = found !== 'list' && found !== 'mapping'
  if (expected === 'base64') return '用 `base64` 对值编码。在 Secret 中，明文可以写在 `stringData` 之下。'
  if (expected === 'string' && isScalar) return `给值加上引号${value ? `：${code(`"${value}"`)}` : ''}。`
  if (expected === 'string' && found === 'mapping') return '只写一个值。如果值中含有 `: `，请给它加上引号。'
  if (isNeedlesslyQuoted(mistake)) return '去掉值两边的引号。'
  if (expected === 'list') return '每一项单独写一行，并以 `- ` 开头。'
  if (expected === 'mapping') return `按 ${code(`${exampleKey ?? 'key'}: value`)} 的形式逐行书写。`
  return `请改为${FORMS[expected]}。`
}

function wrongValue(mistake: MistakeOf<'wrong-value'>): Required<Wording> {
  const { field, found, expected, value } = mistake
  const read = value === undefined ? `它的值是${FORMS[found]}` : ` YAML 把 ${code(value)} 读作${FORMS[found]}`
  const problem = hasWrongFormat(mistake) ? `${value === undefined ? '它的值' : ` ${code(value)} `}不是` : read
  return { statement: `${code(field)} 必须是${FORMS[expected]}，但${problem}。`, fix: valueFix(mistake) }
}

const YAML_FIXES_ZH_CN: Readonly<Record<YamlMistake, string>> = {
  tab: '把各行开头的制表符换成空格，每一级两个。',
  'unusual-space': '重新输入普通的半角空格。这类空格常来自中文输入法或从网页复制的文本。',
  'full-width-colon': '改用半角的 `:`，并在后面加一个空格。',
  'no-space-after-colon': '在冒号后面加一个空格：`key: value`。',
  'no-space-after-dash': '在短横线后面加一个空格。',
  'missing-colon': '紧接着键写上冒号：`key: value`。',
  'unclosed-quote': '用与开头相同的引号结束字符串。',
  'unclosed-bracket': '补上 `]` 或 `}`。',
  'colon-in-value': '给整个值加上引号。如果那是另一个字段，请把它单独写一行。',
  'special-first-character': '给整个值加上引号。',
  'code-fence': '删除清单前后的反引号行。',
  template: '把占位符换成实际的值。如果这个文件属于 Helm Chart，请用 `helm` 安装该 Chart。',
  'template-in-crds': 'Helm 不会渲染 `crds/` 中的文件。请删除模板动作，或把文件移到 `templates/`。',
  'misplaced-colon': '检查这一行和上一行的缩进。如果值中含有 `: `，请给它加上引号。',
  'misplaced-list': '另起一行开始列表，或给值加上引号。',
  misaligned: '让这一行与同级的其他键或列表项对齐，并检查它的引号。',
  'invalid-escape': '改用单引号，或把每个反斜杠写两次。',
  'unknown-anchor': '在同一文档中先定义这个锚点。如果 `*` 是值的一部分，请给值加上引号。',
  'invalid-anchor': '给以 `*` 或 `&` 开头的值加上引号。',
  'control-character': '删除这个字符，或在双引号中把它写成转义序列。',
  'unsupported-scalar': '给它加上引号。',
  'text-after-separator': '让 `---` 单独占一行。',
  'nested-aliases': '直接写出这些值，不要嵌套别名。',
  'repeated-key': '每个键只写一次，并合并它的内容。',
  unknown: '检查这一行及上面几行的缩进、冒号和引号。',
}

const syntaxMistake =
  (statement: string) =>
  ({ type }: { readonly type: YamlMistake }): Required<Wording> => ({ statement, fix: YAML_FIXES_ZH_CN[type] })

export const MISTAKES_ZH_CN: MistakeTexts = {
  tab: syntaxMistake('这一行用制表符（Tab）缩进，而 YAML 只允许用空格缩进。'),
  'unusual-space': syntaxMistake('这一行含有全角空格或不换行空格，YAML 会把它当作单词的一部分。'),
  'full-width-colon': syntaxMistake('键后面是全角冒号（`：`），YAML 不把它当作冒号。'),
  'no-space-after-colon': syntaxMistake('冒号后面没有空格，所以 YAML 把键和值读成了一个单词。'),
  'no-space-after-dash': syntaxMistake('短横线后面没有空格，所以这一行不是列表项的开头。'),
  'missing-colon': syntaxMistake('这一行的键后面缺少冒号。'),
  'unclosed-quote': syntaxMistake('这一行的引号没有闭合。'),
  'unclosed-bracket': syntaxMistake('这一行的括号没有闭合。'),
  'colon-in-value': syntaxMistake('值中含有冒号，YAML 会认为同一行里还有第二个键。'),
  'special-first-character': syntaxMistake('值的第一个字符在 YAML 中有特殊含义。'),
  indentation,
  'missing-dash': ({ key, list }) => ({
    statement: `${keyOrLine(key)}是列表 ${code(list)} 中一项的开头，但前面缺少短横线。`,
    fix: '用 `- ` 开始这一项，并让它的其他字段与第一个字段对齐。',
  }),
  'extra-dash': ({ key, belongsUnder }) => ({
    statement: `短横线表示一个新的列表项，但${key === undefined ? '' : ' '}${keyOrLine(key)}${belongsText(belongsUnder)}。`,
    fix: '去掉短横线，并让这个键与同级的其他字段对齐。',
  }),
  'missing-separator': ({ key }, line) => ({
    statement: `${code(key)} 是第二个对象的开头，但它与第一个对象之间没有 \`---\`。`,
    fix: `在第 ${line} 行之前加一行，只写 \`---\`。`,
  }),
  'code-fence': syntaxMistake('这一行的三个反引号是 Markdown 代码块的标记，不属于 YAML。'),
  template: syntaxMistake('这一行含有模板占位符（`{{ … }}`），而 kubectl 不会填充模板。'),
  unreadable: ({ message, likely }) => ({
    statement: `这里不是合法的 YAML，kubefold 无法判断原意。解析器报告 ${code(message)}。`,
    fix: YAML_FIXES_ZH_CN[likely],
  }),
  'not-an-object': () => ({
    statement: '这个文档不是 Kubernetes 对象，因为它不是由 `key: value` 形式的行组成的。',
    fix: '以 `apiVersion`、`kind` 和 `metadata` 开头，前面不要有短横线或缩进。',
  }),
  'missing-header': ({ key, meant }) => ({
    statement: `文档缺少 ${code(key)}，而每个 Kubernetes 对象都需要它。`,
    fix: meant
      ? `加上一行 ${code(`${key}: ${meant}`)}。`
      : `加上 ${code(key)}。\`kubectl api-resources\` 会列出可用的值。`,
  }),
  'misspelt-kind': ({ kind, meant }) => ({
    statement: `不存在类别（kind）${code(kind)}；这个类别的名称是 ${code(meant)}。`,
    fix: `写成 ${code(`kind: ${meant}`)}，大小写必须一致。`,
  }),
  'wrong-api-version': ({ kind, apiVersion, meant }) => ({
    statement: `集群中 ${code(kind)} 的 API 版本是 ${code(meant)}，而不是 ${code(apiVersion)}。`,
    fix: `写成 ${code(`apiVersion: ${meant}`)}。`,
  }),
  'unknown-kind': ({ kind, apiVersion, mayBeCustom }) => ({
    statement: `集群的 API 版本 ${code(apiVersion)} 中没有类别（kind）${code(kind)}。`,
    fix: `${mayBeCustom ? '如果它是定制资源，请先应用它的 CustomResourceDefinition。' : ''}\`kubectl api-resources\` 会列出所有类别。`,
  }),
  'duplicate-key': ({ key, earlierLine }) => ({
    statement: `${code(key)} 已经在第 ${earlierLine} 行设置过，而一个键只能有一个值。`,
    fix: '合并这两处，或删除其中一处。',
  }),
  'unknown-field': ({ key, parent }) => ({
    statement: `${parentText(parent)}中不存在字段 ${code(key)}。`,
    fix: '请检查拼写和缩进。`kubectl explain` 会列出可用的字段。',
  }),
  'misspelt-field': ({ key, parent, meant }) => ({
    statement: `${parentText(parent)}中不存在字段 ${code(key)}；与它相近的字段是 ${code(meant)}。`,
    fix: `写成 ${code(meant)}${key.toLowerCase() === meant.toLowerCase() ? '，大小写必须一致' : ''}。`,
  }),
  'misplaced-field': ({ key, parent, meant }) => ({
    statement: `${parentText(parent)}中不存在字段 ${code(key)}；它应该位于 ${code(meant)} 之下。`,
    fix: `把 ${code(key)} 连同嵌套在其中的行一起移到 ${code(meant)} 之下。`,
  }),
  'misspelt-value': ({ key, value, meant }) => ({
    statement: `${code(value)} 不是 ${code(key)} 的合法取值；与它相近的取值是 ${code(meant)}。`,
    fix: `写成 ${code(meant)}。`,
  }),
  'env-not-list': () => ({
    statement: '与 Compose 不同，`env` 是一个列表，其中每个变量都有 `name` 和 `value` 两个字段。',
    fix: '每个变量写两行：`- name: …`，以及与 `name` 对齐的 `value: …`。',
  }),
  'selector-form': ({ kind, needsMatchLabels }) =>
    needsMatchLabels
      ? {
          statement: `${kind} 的这个选择算符要求把标签写在 \`matchLabels\` 之下，而不能直接写。`,
          fix: '在标签上方加一行 `matchLabels:`，并把标签缩进到它之下。',
        }
      : {
          statement: `${kind} 的 \`selector\` 直接列出标签，没有 \`matchLabels\` 这一层。`,
          fix: '删除 `matchLabels:` 这一行，把标签直接写在 `selector` 之下。',
        },
  'wrong-value': wrongValue,
}
