import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { pageIdOf } from '../../../exercises/page-id.ts'
import { globWithSlashes } from '../../../tests/helpers/glob.ts'
import { parseYaml } from '../../std/yaml.ts'
import { CAUSES } from '../causes/catalogue.ts'
import { LESSON_TITLES } from './lesson-titles.ts'

const LESSONS = join(import.meta.dirname, '../../../lessons')

const titleIn = (path: string) => parseYaml(/^title: (.*)$/m.exec(readFileSync(join(LESSONS, path), 'utf8'))[1]).value

test('the titles are those of the lessons (update them with `vitest run lesson-titles --update`)', async () => {
  const titles = globWithSlashes(['[0-9]*/*/en.mdx', 'pages/cheat-sheet/en.mdx'], { cwd: LESSONS })
    .map(dirname)
    .sort()
    .map((folder) => [pageIdOf(folder), [titleIn(`${folder}/en.mdx`), titleIn(`${folder}/zh-cn.mdx`)]])
  const text = `${JSON.stringify(Object.fromEntries(titles), null, 2)}\n`
  await expect(text).toMatchFileSnapshot('lesson-titles.generated.json')
})

test('every cause names a lesson that exists', () => {
  const named = Object.values(CAUSES).map(({ lesson }) => lesson)
  expect(named.filter((lesson) => !Object.hasOwn(LESSON_TITLES, lesson))).toEqual([])
})
