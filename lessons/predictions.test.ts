/** A lesson that asks for a prediction hides the answer in an `<Answer>`, in both languages. On the core path, it offers `<Choices>`. */
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { widthOf } from '#engine/std/cell-width.ts'
import { FOLDERS, PATHS } from './site/build/course.ts'
import type { Choice } from './site/screens/lesson/prediction.ts'

const read = (file: string) => readFileSync(join(import.meta.dirname, file), 'utf8')

const CHOICES_TAG = /^<Choices\s+choices=\{(\[[\s\S]*?\])\}\s*\/>$/gm

/** The paragraphs of a lesson, with code blocks reduced to `CONSOLE` or `FILE`, and components to `FIGURE` or `CHOICES`. */
const blocksOf = (text: string) =>
  text
    .replace(/^---\n[\s\S]*?\n---/, '')
    .replace(/^```(\w*)[\s\S]*?^```$/gm, (_block, language) => (language === 'console' ? 'CONSOLE' : 'FILE'))
    .replace(/^<Figure .*\/>$/gm, 'FIGURE')
    .replace(CHOICES_TAG, 'CHOICES')
    .split(/\n\n+/)

const isPrompt = (block: string) => !block.startsWith('#') && /(?<!can )\bpredict\b|(?<![可能以])预测/i.test(block)

/** The styles find the output and the answer by their distance from the choices, so nothing may come between them. */
const WITH_CHOICES = /^CHOICES\n(CONSOLE|FIGURE)\n<Answer( \/)?>/
const WITHOUT_CHOICES = /^(FILE\n)*(CONSOLE\n|FIGURE\n)?<Answer( \/)?>/

/** The prompts that are followed by none of the `forms`. */
function promptsWithout(forms: readonly RegExp[], text: string) {
  const blocks = blocksOf(text)
  const hasForm = (at: number) => forms.some((form) => form.test(blocks.slice(at + 1).join('\n')))
  return blocks.filter((block, at) => isPrompt(block) && !hasForm(at))
}

const exposedPrompts = (text: string) => promptsWithout([WITH_CHOICES, WITHOUT_CHOICES], text)

/** The lists are written so that they are also YAML. */
const choicesIn = (text: string): Choice[][] => [...text.matchAll(CHOICES_TAG)].map(([, list]) => parse(list!))

const isCorrect = (choice: Choice) => 'correct' in choice
const lengthOf = ({ text }: Choice) => [...text].reduce((sum, character) => sum + widthOf(character), 0)

const CHOICES = '<Choices choices={[{ text: "One", correct: true }, { text: "Two", why: "It is hidden." }]} />'
const CONSOLE = '```console\n$ ls\n\nweb.yaml\n```'
const FIGURE = '<Figure name="lost-node" />'

test.each([
  [['Predict the output.', CONSOLE, 'One file.'], 1],
  [['Now predict the output.', CONSOLE, 'One file.', '<Answer />'], 1],
  [['Predict the output.', CONSOLE, CONSOLE, '<Answer />'], 1],
  [['先预测一下输出。', CONSOLE], 1],
  [['Predict the output.', CONSOLE, '<Answer />'], 0],
  [['Predict the result.', FIGURE, 'One Pod.'], 1],
  [['Predict the result.', FIGURE, FIGURE, '<Answer />'], 1],
  [['Predict the result.', CONSOLE, FIGURE, '<Answer />'], 1],
  [['Predict the result.', FIGURE, '<Answer>', 'One Pod.', '</Answer>'], 0],
  [['Predict the output.', CHOICES, CONSOLE, '<Answer />'], 0],
  [['Predict the result.', CHOICES, FIGURE, '<Answer />'], 0],
  [['Predict the output.', CHOICES, '<Answer />'], 1],
  [['Predict the output.', CHOICES, 'Now run it.', CONSOLE, '<Answer />'], 1],
  [['You can predict the output.', CONSOLE], 0],
])('%j exposes %i answers', (blocks, count) => expect(exposedPrompts(blocks.join('\n\n'))).toHaveLength(count))

const LESSONS = globSync('[0-9]*/*', { cwd: import.meta.dirname }).sort()

test.each(LESSONS)('%s hides its answers', (folder) => {
  const english = read(`${folder}/en.mdx`)
  const chinese = read(`${folder}/zh-cn.mdx`)
  expect([english, chinese].flatMap(exposedPrompts)).toEqual([])
  expect(chinese.match(/<Answer\b.*/g)).toEqual(english.match(/<Answer\b.*/g))
})

test.each(LESSONS)('%s has the same fair choices in both languages', (folder) => {
  const english = choicesIn(read(`${folder}/en.mdx`))
  const chinese = choicesIn(read(`${folder}/zh-cn.mdx`))
  expect(chinese.map((choices) => choices.map(isCorrect))).toEqual(english.map((choices) => choices.map(isCorrect)))
  for (const choices of [...english, ...chinese]) {
    const wrong = choices.filter((choice) => !isCorrect(choice))
    const right = choices.filter(isCorrect)
    expect([2, 3, 4]).toContain(choices.length)
    expect(right).toEqual([{ text: expect.any(String), correct: true }])
    expect(wrong).toEqual(wrong.map(() => ({ text: expect.any(String), why: expect.stringMatching(/[.。]$/) })))
    const longestWrong = Math.max(...wrong.map(lengthOf))
    expect(lengthOf(right[0]!), `"${right[0]!.text}" is the longest choice`).toBeLessThanOrEqual(longestWrong)
  }
})

const CORE_FOLDERS = PATHS.find(({ id }) => id === 'core')!.lessons.map((id) => FOLDERS.get(id)!)

test.each(CORE_FOLDERS.flatMap((folder) => [`${folder}/en.mdx`, `${folder}/zh-cn.mdx`]))(
  '%s offers choices for each prediction',
  (file) => {
    const text = readFileSync(file, 'utf8')
    expect(promptsWithout([WITH_CHOICES], text)).toEqual([])
    expect(choicesIn(text)).toHaveLength(text.match(/<Answer\b/g)?.length ?? 0)
  },
)

test('on the core path, no position has the right choice half of the time', () => {
  const positions = CORE_FOLDERS.flatMap((folder) => choicesIn(readFileSync(`${folder}/en.mdx`, 'utf8'))).map(
    (choices) => choices.findIndex(isCorrect),
  )
  const counts = positions.map((position) => positions.filter((other) => other === position).length)
  expect(Math.max(...counts)).toBeLessThan(positions.length / 2)
})
