import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { PANES } from '../features/panes.ts'
import { laterTabs } from './lesson-tabs.ts'

const ROOT = join(import.meta.dirname, '../../..')
const read = (file: string) => readFileSync(join(ROOT, file), 'utf8')

const exerciseFolders = new Map(
  globSync('exercises/*/*', { cwd: ROOT })
    .filter((folder) => globSync('exercise.yaml', { cwd: join(ROOT, folder) }).length > 0)
    .map((folder) => [/^id: (.*)/m.exec(read(`${folder}/exercise.yaml`))![1], folder]),
)

test('lesson 0 has only the map, and other pages have every tab', () => {
  expect(PANES.map(({ name }) => name).filter((name) => !laterTabs(0).includes(name))).toEqual(['map'])
  expect(laterTabs(undefined)).toEqual([])
})

test.each(['en', 'zh-cn'] as const)('no lesson or exercise in %s needs a hidden tab', (language) => {
  const files = globSync(`lessons/[0-9]*/*/${language}.mdx`, { cwd: ROOT })
  expect(files.length).toBeGreaterThan(60)
  const hidden = files.flatMap((file) => {
    const { lesson, stage } = parse(/^---\n([\s\S]*?)\n---/.exec(read(file))![1]!)
    const text = read(file) + read(`${exerciseFolders.get(stage.exercise)}/${language}.mdx`)
    const isNamed = (label: string) => new RegExp(`${label}[*”\\s]*(tab\\b|标签页)`).test(text)
    return laterTabs(lesson)
      .filter(
        (tab) =>
          isNamed(PANES.find(({ name }) => name === tab)!.label[language]) || (tab === 'pictures' && stage.picture),
      )
      .map((tab) => `${file}: ${tab}`)
  })
  expect(hidden).toEqual([])
})
