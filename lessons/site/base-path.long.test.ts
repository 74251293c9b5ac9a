/** Hosting under a sub-path, without a second build: no source may write a root-relative URL that bypasses SITE_BASE. */
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { markdownToHtml } from 'satteri'
import { expect, test, vi } from 'vitest'
import { linkPlugin } from './build/markdown/links.ts'

const LESSONS = join(import.meta.dirname, '..')

/** In an attribute, a property, a call of fetch or a style sheet. Markdown links are handled by the plugin. */
const ROOT_RELATIVE = /(?:\b(?:href|src|action)(?:=\{?|: | = )|\bfetch\()["'`]\/(?!\/)|\burl\(["']?\/(?!\/)/

const withoutCodeBlocks = (text: string): string => text.replace(/^```[\s\S]*?^```/gm, '')

test('no component, style sheet or lesson has a root-relative URL', () => {
  const files = globSync('**/*.{astro,tsx,ts,css,mdx}', { cwd: LESSONS }).filter((path) => !path.endsWith('.test.ts'))
  expect(files.length).toBeGreaterThan(200)
  expect(
    files.filter((path) => ROOT_RELATIVE.test(withoutCodeBlocks(readFileSync(join(LESSONS, path), 'utf8')))),
  ).toEqual([])
})

test('links in Markdown get the base path', async () => {
  const { html } = await markdownToHtml('[a](/playground/) [b](//example.com/)', { hastPlugins: [linkPlugin('/k8s/')] })
  expect(html).toContain('<a href="/k8s/playground/">a</a> <a href="//example.com/">b</a>')
})

test('links in components get the base path', async () => {
  vi.stubEnv('BASE_URL', '/k8s/')
  const { pathTo } = await import('./platform/paths.ts')
  expect([pathTo('en', ''), pathTo('zh-cn', 'playground')]).toEqual(['/k8s/', '/k8s/zh-cn/playground/'])
  vi.unstubAllEnvs()
})
