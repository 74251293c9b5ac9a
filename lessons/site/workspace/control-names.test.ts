/** The essays name the workspace's controls as the page shows them, and say where the hidden ones are. */
import { globSync, readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { parse } from 'yaml'
import { PANES } from '../features/panes.ts'
import { STRINGS } from '../ui/strings.ts'
import { MENU_STRINGS } from './menu-strings.ts'

const EDIT =
  /(^|[.?!] |, |^- )(and |then )?(change|edit|after each edit|lower|raise|set|put|add|give|ask for|try|(delete|remove) the)\b/i

/** Whether a sentence tells the reader to edit a file of the shop, of the scene or of one of the lesson's blocks. */
function asksForEdit(text: string): boolean {
  const saved = [...text.matchAll(/^```\w+ title="([^"]+)"/gm)].map(([, name]) => name)
  const namesOwnFile = (sentence: string): boolean =>
    [...sentence.matchAll(/\b(?:in|into|from|change|edit|edit of|give) `([\w/-]+\.\w+)`/gi)].some(
      ([, name = '']) => saved.includes(name) || /^(shop|scene)\//.test(name),
    )
  const sentences = text.replace(/^```[\s\S]*?^```/gm, '').split(/\n|(?<=[.?!]) /)
  return sentences.some((sentence) => EDIT.test(sentence) && namesOwnFile(sentence))
}

test('a lesson that asks the reader to edit a file has the Files tab in both languages', () => {
  const asking = globSync('lessons/[0-9]*/*/en.mdx').filter((file) => asksForEdit(readFileSync(file, 'utf8')))
  expect(asking).toContain('lessons/01-pods/probes/en.mdx')
  const pages = asking.flatMap((file) => [file, file.replace('en.mdx', 'zh-cn.mdx')])
  expect(pages.filter((file) => !/^ {2}tabs: .*\bfiles\b/m.test(readFileSync(file, 'utf8')))).toEqual([])
})

describe.each(['en', 'zh-cn'] as const)('the lessons in %s', (language) => {
  const strings = STRINGS[language]
  const lessons = globSync(`lessons/[0-9]*/*/${language}.mdx`).map((file) => {
    const text = readFileSync(file, 'utf8')
    return { file, text, stage: parse(/^---\n([\s\S]*?)\n---/.exec(text)![1]!).stage }
  })

  test('have a tab for each pane that they name', () => {
    expect(lessons.length).toBeGreaterThan(60)
    for (const { file, text, stage } of lessons) {
      const { tabs = [], picture, etcd } = stage
      const isNamed = (label: string) => new RegExp(`${label}[*”\\s]*(tab\\b|标签页)|under \\*\\*${label}`).test(text)
      const named = PANES.filter(({ label }) => isNamed(label[language])).map(({ name }) => name)
      expect(['map', ...tabs, picture && 'pictures', etcd && 'members'], file).toEqual(expect.arrayContaining(named))
      expect(
        PANES.map(({ name }) => name),
        file,
      ).toEqual(expect.arrayContaining(tabs))
    }
  })

  test('name the menu together with its entries', () => {
    const { untilIdle, secondTerminal, share, rewind } = MENU_STRINGS[language]
    const entries = [strings.startOver, untilIdle, secondTerminal, share, rewind]
    const paragraphs = lessons.flatMap(({ text }) => text.split('\n\n'))
    const naming = paragraphs.filter((text) => entries.some((entry) => text.includes(`**${entry}**`)))
    expect(naming.length).toBeGreaterThan(0)
    expect(naming.filter((text) => !text.includes(`**${strings.more}**`))).toEqual([])
  })

  test('do not refer to a button by its position in a section without a figure', () => {
    const byPosition = /\b(first|second|third|other|last) button|(第.个|另一个|最后那个)按钮/
    const sections = lessons.flatMap(({ file, text }) => text.split(/^## /m).map((section) => ({ file, section })))
    const naming = sections.filter(({ section }) => byPosition.test(section) && !section.includes('<Figure'))
    expect(naming.map(({ file }) => file)).toEqual([])
  })

  test('introduce the first controls by their labels, and never show the source of a pause', () => {
    const first = lessons.find(({ file }) => file.includes('what-is-kubernetes'))!
    for (const label of [strings.undo, strings.waitButton, strings.more]) expect(first.text).toContain(`**${label}**`)
    expect(lessons.filter(({ text }) => /`\+\d+[smh]`/.test(text)).map(({ file }) => file)).toEqual([])
  })
})
