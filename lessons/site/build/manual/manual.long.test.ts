/** The manual's links, in the repository, in the package and on the site. */
import { existsSync, readFileSync } from 'node:fs'
import { satteriHeadingIdsPlugin } from '@astrojs/markdown-satteri'
import { markdownToHtml } from 'satteri'
import { expect, test } from 'vitest'
import { codeBlocks } from './code-blocks.ts'
import { nameOf, PAGES, README, targetOf } from './files.ts'
import { readGroups } from './groups.ts'
import { MOVED } from './moved.ts'
import { MOVED_SECTIONS } from './moved-sections.ts'
import { hrefOnSite, renderPage } from './render.ts'

const valuesOf = (html: string, attribute: string): string[] =>
  [...html.matchAll(new RegExp(`<\\w+ (?:[^<>]* )?(?:${attribute})="([^"]*)"`, 'g'))].map(([, value]) => value!)

test('every link leads to a file of both the repository and the package, and to a heading in it', async () => {
  // npm always packs the README and the licence. The other entries are build output, which a code host lacks.
  const packed = [...JSON.parse(readFileSync('package.json', 'utf8')).files, README, 'LICENSE'].filter(
    (entry) => !/^(dist|schemas)/.test(entry),
  )
  const isPacked = (file: string) => existsSync(file) && packed.some((entry) => `${file}/`.startsWith(`${entry}/`))
  const pages = new Map<string, string>()
  for (const file of [README, ...PAGES])
    pages.set(
      file,
      (await markdownToHtml(readFileSync(file, 'utf8'), { hastPlugins: [satteriHeadingIdsPlugin()] })).html,
    )
  const links = [...pages].flatMap(([from, html]) =>
    valuesOf(html, 'href|src').flatMap((href) => {
      const target = targetOf(from, href)
      return target ? { from, ...target } : []
    }),
  )
  links.push(...Object.entries(MOVED).map(([from, to]) => ({ from, ...targetOf(README, `docs/${to}`) })))
  const movedSections = Object.entries(MOVED_SECTIONS).flatMap(([name, sections]) =>
    Object.entries(sections).map(([id, to]) => ({ from: `docs/${name}.md`, id, to })),
  )
  links.push(...movedSections.map(({ from, to }) => ({ from, ...targetOf(from, to) })))
  const hasAnchor = (file: string, hash: string) =>
    !hash || valuesOf(pages.get(file) ?? '', 'id').includes(decodeURIComponent(hash.slice(1)))
  expect(PAGES.filter((file) => !isPacked(file))).toEqual([])
  expect(movedSections.filter(({ from, id }) => !pages.has(from) || hasAnchor(from, `#${id}`))).toEqual([])
  expect(links.length).toBeGreaterThan(200)
  expect(links.filter(({ file, hash }) => !isPacked(file) || !hasAnchor(file, hash))).toEqual([])
})

test("the README's table lists every page once, and no two pages share an address", () => {
  expect(
    readGroups()
      .flatMap(({ pages }) => pages.map(({ file }) => file))
      .sort(),
  ).toEqual(PAGES.toSorted())
  const names = [...PAGES.map(nameOf), ...Object.keys(MOVED)]
  expect(new Set(names).size).toBe(names.length)
})

test('every page renders under a base path, with the anchors of its table of contents', async () => {
  for (const file of PAGES) {
    const { html, headings } = await renderPage(file, '/k8s/')
    expect(
      valuesOf(html, 'href|src').filter((href) => !/^(https?:|#|\/k8s\/docs\/)/.test(href)),
      file,
    ).toEqual([])
    expect(valuesOf(html, 'id'), file).toEqual(expect.arrayContaining(headings.map(({ id }) => id)))
    expect(html, file).not.toContain('<h1')
  }
})

test.each([
  ['docs/ci.md', 'reports.md#coverage', '/k8s/docs/reports/#coverage'],
  ['docs/ci.md', '../SECURITY.md', '/k8s/docs/security/'],
  ['CHANGELOG.md', 'docs/ci.md', '/k8s/docs/ci/'],
  ['docs/ci.md', 'examples/database-operator/fixed.mjs', '/k8s/docs/examples/database-operator/fixed.mjs'],
  ['docs/ci.md', 'https://example.com/a.md', 'https://example.com/a.md'],
])('in %s, %s becomes %s', (from, href, expected) => expect(hrefOnSite(from, href, '/k8s')).toBe(expected))

test('a code block shows the name of its file, and only the changed lines of a diff are marked', async () => {
  const markdown = '```diff title="<b>.yaml"\n - item\n-old: <a>\n+new\n```\n\n```yaml\n- item\n```'
  const { html } = await markdownToHtml(markdown, { hastPlugins: [codeBlocks] })
  expect(html.trim().split(/(?<=<\/pre>)\s*/)).toEqual([
    '<p class="file-name">&lt;b&gt;.yaml</p><pre tabindex="0"><code class="language-diff"> - item\n<del>-old: &lt;a&gt;\n</del><ins>+new\n</ins></code></pre>',
    '<pre tabindex="0"><code class="language-yaml">- item\n</code></pre>',
  ])
})

test('the commands of a console block are bold, with their continued lines, and the output is not', async () => {
  const { html } = await markdownToHtml('```console\n$ echo \\\n  "<a>"\ncosts $ 5\n$ true\n```', {
    hastPlugins: [codeBlocks],
  })
  expect(html).toContain('<b>$ echo \\\n  "&lt;a&gt;"</b>\ncosts $ 5\n<b>$ true</b>\n</code>')
})

test('a link to a source file stops the build', () => {
  expect(() => hrefOnSite('docs/ci.md', '../cli/main.ts', '')).toThrow('docs/ci.md: the link "../cli/main.ts"')
})
