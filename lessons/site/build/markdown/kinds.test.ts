import { markdownToHtml } from 'satteri'
import { expect, test } from 'vitest'
import { kindIcons } from './kinds.ts'

const html = async (text) => (await markdownToHtml(text, { hastPlugins: [kindIcons] })).html

/** Writes a marked name as `[Kind|name]`, and drops all other tags. */
const marks = async (text) =>
  (await html(text))
    .replace(/<span class="kind-name" data-kind="(\w+)"><svg.*?<\/svg>(.*?)<\/span>/g, '[$1|$2]')
    .replace(/<.*?>/g, '')
    .trim()

test.each([
  ['A Service selects Pods.\n\nA Pod has labels.', 'A [Service|Service] selects [Pod|Pods].\nA Pod has labels.'],
  ['A **Pod** runs on a **node**. The Pod stays.', 'A [Pod|Pod] runs on a [Node|node]. The Pod stays.'],
  ['每个**节点（Node）** 都运行 Pod。', '每个[Node|节点]（Node） 都运行 [Pod|Pod]。'],
  ['A PersistentVolumeClaim and a CronJob', 'A [PersistentVolumeClaim|PersistentVolumeClaim] and a [CronJob|CronJob]'],
])('a kind has its icon where it is defined or first mentioned: %s', async (text, expected) => {
  expect(await marks(text)).toBe(expected)
})

test.each([
  '## Pods',
  '`Pod`',
  '[a Pod](/pods/)',
  '- a Pod',
  'Pod Security is on.',
  'Nodes run it.',
  'PodSecurity, per-Pod',
  '**Pod anti-affinity**',
])('%s has no icon', async (text) => {
  expect(await html(text)).not.toContain('<svg')
})

test('the icon is hidden from screen readers', async () => {
  expect(await html('A Pod')).toContain('aria-hidden="true"')
})
