/** The text of a figure names what only its drawing would otherwise show. */
import { h } from 'preact'
import { render } from 'preact-render-to-string'
import { expect, test } from 'vitest'
import '#engine/parts/index.ts'
import { view as configValues } from '../../pictures/config-values/view.tsx'
import { DIAGRAM_NAMES } from '../../pictures/names.ts'
import { figureFileNamed } from '../catalogue.ts'
import { textIn } from '../file/figure.ts'
import { loadFigure } from '../load.ts'
import { loadPictureData } from '../picture-data.ts'
import { applyCommand, startFigure } from '../run/commands.ts'
import { frameOf } from '../run/frame.ts'
import { FIGURE_STRINGS } from './strings.ts'
import { TextTwin } from './TextTwin.tsx'

await Promise.all(DIAGRAM_NAMES.map(loadPictureData))

function twinOf(file: string, ticks = 0): string {
  const { figure } = loadFigure(file)
  let run = startFigure(figure)
  for (let tick = 0; tick < ticks; tick++) run = applyCommand(run, { type: 'tick' })
  const translate = (text) => textIn(text, 'en')
  return render(
    h(TextTwin, {
      figure,
      frame: frameOf(run),
      language: 'en',
      strings: FIGURE_STRINGS.en,
      translate,
      perform: () => {},
    }),
  )
}

test('it lists the steps of the chosen design, and names the current one', () => {
  expect(twinOf('lessons/site/features/figures/file/several-drawings.yaml')).toContain(
    '<li>Steps: Serve (current step) → Gap → Serve again</li>',
  )
})

test('it lists the Pods of each group', () => {
  expect(twinOf(figureFileNamed('canary-share'))).toMatch(
    /<li>v1 \(works\): v1 A, v1 B, v1 C, v1 D<\/li><li>v2 \(has a bug\): no Pods<\/li>/,
  )
})

test('it gives the outcome and the times of each run', () => {
  expect(twinOf(figureFileNamed('job-backoff'), 16)).toMatch(
    /<li>Attempt 1: Failed \(0 s → \d+ s\)<\/li><li>Attempt 2: /,
  )
})

test('it tells the records, their owners, and what each actor says', () => {
  const twin = twinOf(figureFileNamed('delete-or-fix'))
  expect(twin).toContain('<li>Deployment web: wants 1 · has 1 · 0 ready, template: ngnix:1.27, owns web A</li>')
  expect(twin).toMatch(
    /<li>ReplicaSet controller: counts the Pods<\/li><li>kubelet \(node-1\): backs off, pulls again for web A in \d+ s<\/li>/,
  )
})

test('it leaves out an actor that is hidden', () => {
  expect(twinOf(figureFileNamed('one-container'))).not.toContain('kubelet')
})

test('the table of values says that a Secret is only encoded, and that no container runs', async () => {
  await loadPictureData('config-values')
  const start = startFigure(loadFigure(figureFileNamed('missing-secret')).figure)
  const textOf = (run) => render(h(configValues.Text as never, { data: frameOf(run).picture.data, language: 'en' }))
  let run = applyCommand(start, { type: 'press', control: start.figure.buttons[0]!.name })
  const texts = [textOf(start)]
  for (let tick = 0; tick < 60; tick++) {
    run = applyCommand(run, { type: 'tick' })
    texts.push(textOf(run))
  }
  expect(texts[0]).toContain('(no container runs)')
  expect(texts.at(-1)).toContain('(in base64, not encrypted)')
})
