/** Moves the controls of every figure, and checks what its lesson claims. */
import { expect, test } from 'vitest'
import '../../engine/parts/index.ts'
import { figureFiles, figureNameOf, lessonOf } from '../../lessons/site/features/figures/catalogue.ts'
import { showsBoard, showsTimeline } from '../../lessons/site/features/figures/file/figure.ts'
import { loadFigure } from '../../lessons/site/features/figures/load.ts'
import { loadPictureData } from '../../lessons/site/features/figures/picture-data.ts'
import { proveFigure } from '../../lessons/site/features/figures/proof.ts'

const files = figureFiles()

test('figures have distinct names', () => {
  expect(new Set(files.map(figureNameOf)).size).toBe(files.length)
})

function drawingsOf(file: string): readonly string[] {
  const { figure } = loadFigure(file)
  const drawings = {
    steps: figure.show.steps.length > 0,
    board: showsBoard(figure),
    picture: figure.show.picture !== undefined,
    logs: figure.show.members === 'logs',
    timeline: showsTimeline(figure),
  }
  return Object.entries(drawings).flatMap(([name, isShown]) => (isShown ? [name] : []))
}

test.each(files)('%s has one drawing', (file) => {
  expect(drawingsOf(file)).toHaveLength(1)
})

test('a figure outside the course keeps every drawing that it asks for', () => {
  const drawings = drawingsOf('lessons/site/features/figures/file/several-drawings.yaml')
  expect(drawings).toEqual(['steps', 'board', 'picture', 'timeline'])
})

test.each(files)('the claims of %s hold', async (file) => {
  const read = loadFigure(file)
  if (read.figure.show.picture) await loadPictureData(read.figure.show.picture.name)
  expect(proveFigure(read, lessonOf(file, 'en')).problems).toEqual([])
})

test.each(files.filter((file) => !file.includes('pages')))('%s is shown in both languages', (file) => {
  for (const language of ['en', 'zh-cn'] as const)
    expect(lessonOf(file, language)).toContain(`<Figure name="${figureNameOf(file)}" />`)
  const { title, narration, buttons } = loadFigure(file).figure
  for (const text of [title, ...narration.map((line) => line.text), ...buttons.map(({ label }) => label)])
    expect(text).toHaveProperty('zh-cn')
})
