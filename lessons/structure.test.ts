/** Every lesson has the same parts, in both languages, and its links to other pages resolve. */

import { readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { pageIdOf } from '../exercises/page-id.ts'
import { globWithSlashes } from '../tests/helpers/glob.ts'
import { PACKAGE_FILE } from './site/platform/package-file.ts'

const ROOT = import.meta.dirname

const HEADINGS: Record<string, string[]> = {
  'en.mdx': ['Recap', 'Check your understanding', 'Further reading'],
  'zh-cn.mdx': ['小结', '自测', '延伸阅读'],
}

const lessons = globWithSlashes('[0-9]*/*/*.mdx', { cwd: ROOT }).sort()

const paths = new Set(
  globWithSlashes(['[0-9]*/*', 'exams/*', 'pages/*', 'project/*'], { cwd: ROOT }).map(
    (folder) => `/${pageIdOf(folder)}/`,
  ),
)

test.each(lessons)('%s has every part of a lesson', (file) => {
  const text = readFileSync(join(ROOT, file), 'utf8')
  const prose = text.replace(/^```[\s\S]*?^```$/gm, '')
  const required = HEADINGS[basename(file)]!
  const headings = [...prose.matchAll(/^## (.*)$/gm)].map(([, heading]) => heading!)
  expect(headings.filter((heading) => required.includes(heading))).toEqual(required)
  expect(prose).toMatch(/<(Figure|Picture|Diagram)\s/)
  expect(prose).toContain('<Exercise />')
  expect([2, 3]).toContain(prose.match(/<Question\s/g)?.length)
  expect(prose).toMatch(/\]\(https:\/\/kubernetes\.io\//)
  expect(text).toMatch(/^```\w+ title="/m)
  expect(parse(/^---\n([\s\S]*?)\n---/.exec(text)![1]!).keywords?.length).toBeGreaterThan(1)

  const prefix = basename(file) === 'en.mdx' ? '' : '/zh-cn'
  const links = [...prose.matchAll(/\]\((\/[^)#]*)/g)].map(([, link]) => link!)
  const isPage = (link: string) => link.startsWith(prefix) && paths.has(link.slice(prefix.length))
  expect(links.filter((link) => !isPage(link) && link !== `/${PACKAGE_FILE}`)).toEqual([])
})

const FIRST_SCREEN_WORDS = 120

test.each(lessons)('%s has a figure or a command on its first screen', (file) => {
  const body = readFileSync(join(ROOT, file), 'utf8')
    .replace(/^---\n[\s\S]*?\n---/, '')
    .replace(/^import .*$/gm, '')
  const start = body.search(/^(<Figure\s|```console$)/m)
  expect(start).toBeGreaterThanOrEqual(0)
  const opening = body.slice(0, start)
  expect(opening).not.toMatch(/^## /m)
  // Chinese has no spaces between words.
  const segments = [...new Intl.Segmenter('zh', { granularity: 'word' }).segment(opening)]
  expect(segments.filter(({ isWordLike }) => isWordLike).length).toBeLessThanOrEqual(FIRST_SCREEN_WORDS)
})
