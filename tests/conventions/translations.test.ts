/** Keeps translated text in the form that lessons/README.md describes, and catches English that was pasted in the place of the Chinese. */
import { globSync, readFileSync } from 'node:fs'
import { parseAst } from 'vite'
import { expect, test } from 'vitest'
import { STRINGS } from '../../lessons/site/ui/strings.ts'

const isChinese = (text: string): boolean => /\p{sc=Han}/u.test(text)

/** The formatter puts a call on one line, or each of its two arguments on a line of its own. */
const CALL = /\bbilingual\((?:\n.*\n.*|['"`].*)/g

test('every note, piece of advice and entry of the activity log has a Chinese text', () => {
  const calls = globSync('{engine,cli,lessons/shared,lessons/site}/**/*.{ts,tsx}').flatMap(
    (path) => readFileSync(path, 'utf8').match(CALL) ?? [],
  )
  expect(calls.length).toBeGreaterThan(100)
  expect(calls.filter((call) => !isChinese(call))).toEqual([])
})

test('only single names, such as Deployment, stay in English in the Chinese workspace', () => {
  expect(Object.values(STRINGS['zh-cn']).filter((text) => text.includes(' ') && !isChinese(text))).toEqual([])
})

const SITE = globSync('lessons/{site,shared}/**/*.{ts,tsx,astro}')
  .filter((path) => !/\.test\.tsx?$/.test(path))
  .map((path) => ({ path: path.replaceAll('\\', '/'), source: readFileSync(path, 'utf8') }))
  .filter(({ source }) => isChinese(source))

/** The Chinese in these files has no English twin beside it. */
const WITHOUT_RECORDS = [
  // These translate the engine's English, and look the translation up by it.
  'lessons/site/session/chinese/',
  'lessons/site/session/worker/activity.ts',
  'lessons/site/features/conditions/terms.ts',
  'lessons/site/features/invariants/guarantee-notes.ts',
  // This offers the Chinese page to a reader of the English one.
  'lessons/site/screens/layout/language-offer.ts',
  // This still has a row with both languages for each shortcut.
  'lessons/site/workspace/KeyboardHelp.tsx',
]

interface SyntaxNode {
  readonly type?: string
  readonly start: number
  readonly end: number
  readonly value?: unknown
  readonly cooked?: string
  readonly key?: { readonly name?: string; readonly value?: string }
  readonly callee?: { readonly name?: string }
  readonly properties?: readonly SyntaxNode[]
}

const keyOf = ({ key }: SyntaxNode): string | undefined => key?.name ?? key?.value

/** The Chinese strings that are neither in a table nor the Chinese half of a single text. */
function strayChinese(node: SyntaxNode, code: string): readonly string[] {
  const text = typeof node.value === 'string' ? node.value : node.cooked
  // The English page names the other language in that language.
  if (text !== undefined) return isChinese(text) && text !== '中文' ? [text] : []
  if (node.type === 'VariableDeclarator' && code.startsWith('ZH_CN: typeof EN = {', node.start)) return []
  if (node.callee?.name === 'bilingual') return []
  // An object under 'zh-cn' would be a table whose keys nothing compares with the English ones.
  const isChineseHalf = (property: SyntaxNode): boolean =>
    keyOf(property) === 'zh-cn' && (property.value as SyntaxNode).type !== 'ObjectExpression'
  const children = node.properties?.some((property) => keyOf(property) === 'en')
    ? node.properties.filter((property) => !isChineseHalf(property))
    : Object.values(node)
  return children.flatMap((child) => (child && typeof child === 'object' ? strayChinese(child, code) : []))
}

function strayChineseIn(path: string, source: string): readonly string[] {
  const [, code = '', ...markup] = path.endsWith('.astro') ? source.split(/^---$/m) : ['', source]
  const program = parseAst(code, { lang: path.endsWith('.tsx') ? 'tsx' : 'ts' })
  return [...strayChinese(program, code), ...markup.join('').split('\n').filter(isChinese)]
}

test("the site's Chinese is in a record by language", () => {
  const files = SITE.filter(({ path }) => !WITHOUT_RECORDS.some((start) => path.startsWith(start)))
  expect(files.length).toBeGreaterThan(100)
  expect(files.flatMap(({ path, source }) => strayChineseIn(path, source).map((text) => `${path}: ${text}`))).toEqual(
    [],
  )
})

test.each([
  "const label = language === 'en' ? 'Close' : '关闭'",
  "const ZH_CN = { close: '关闭' }",
  "const STRINGS = { en: { close: 'Close' }, 'zh-cn': { close: '关闭' } }",
  "const ROWS = [['Close', `关闭${name}`]]",
  "const CLOSE = { 'zh-cn': '关闭' }",
  'const button = <button>关闭</button>',
])('%s is not a record by language', (source) => expect(strayChineseIn('Button.tsx', source)).toEqual(['关闭']))

test('a Chinese table is read only through its record', () => {
  const otherUses = SITE.filter(({ source }) => /\bZH_CN\b/.test(source.replace(/const ZH_CN|'zh-cn': .*ZH_CN/g, '')))
  expect(otherUses.map(({ path }) => path)).toEqual([])
})

test('an Astro component, which the compiler does not check, has no table', () => {
  expect(SITE.filter(({ path, source }) => path.endsWith('.astro') && source.includes('ZH_CN'))).toEqual([])
})

/** The word that the lessons and their glossary use for a term, and the synonyms that the site must not use for it. */
const TERMS: readonly (readonly [term: string, chinese: string, rejected: RegExp])[] = [
  ['namespace', '命名空间', /名字空间/],
  ['cordon', '封锁', /不可调度|恢复为可调度/],
  ['drain', '腾空', /排空/],
  ['rollout', '滚动更新', /完成上线|上线没有进展|滚动升级|滚动发布/],
  ['terminating', '正在终止', /终止中/],
  ['watch event', 'watch 事件', /监视事件/],
  ['control plane', '控制平面', /控制面(?!板)/],
  ['selector', '选择算符', /选择器/],
  ['custom resource', '定制资源', /自定义资源/],
  ['disruption budget', '干扰预算', /中断预算/],
  // A promise is 打破, but the verdict on an expectation or an invariant is not.
  ['broken', '被违反', /被打破（broken|期望[^，。]{0,6}被打破|[已曾]被打破|\{time\} 被打破/],
  ['not reached', '未测试到', /未检验到/],
  ['undecided', '无法判定', /未能判定/],
  ['not tried', '未经验证', /未试验/],
  ['try to break it', '尝试打破它', /试着打破它/],
  ['pane', '面板', /窗格/],
  ['Tea Shop', '茶店', /茶具小铺/],
]

test.each(TERMS)('the site translates "%s" only as %s', (_term, _chinese, rejected) => {
  expect(SITE.filter(({ source }) => rejected.test(source)).map(({ path }) => path)).toEqual([])
})
