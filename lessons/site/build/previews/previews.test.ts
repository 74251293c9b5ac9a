/** Preview images: their addresses, their drawings and their titles. */

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { figureFileNamed } from '../../features/figures/catalogue.ts'
import { loadFigure } from '../../features/figures/load.ts'
import { firstFrame } from '../../features/figures/still.ts'
import { COLOURS, drawingOf } from './drawing.ts'
import { wordsOf } from './image.ts'
import { previewTags, siteOrigin } from './tags.ts'

const { figure } = loadFigure(figureFileNamed('self-healing'))
const still = firstFrame(figure)
const drawing = drawingOf(figure, still)!

test('the image is below the address and the base path of the site', () => {
  const tags = previewTags({ language: 'zh-cn', id: '', title: '首页' }, `${siteOrigin('https://example.org/')}/k8s/`)
  expect(tags['og:image']).toBe('https://example.org/k8s/previews/zh-cn/index.png')
})

test.each(['example.org', 'https://example.org/k8s', 'ftp://example.org'])('SITE_URL=%s is refused', (address) => {
  expect(() => siteOrigin(address)).toThrow('SITE_URL must be only a scheme and a host')
})

test('the drawing has the nodes, the Pods and the Service of the frame', () => {
  const names = [...still.nodes.map(({ name }) => name), ...still.pods.map(({ shortName }) => shortName)]
  expect(drawing.labels.map(({ text }) => text).sort()).toEqual([...names, 'Client', 'Service web'].sort())
  expect(drawingOf(figure, { ...still, pods: [] })).toBeUndefined()
})

test('the colours are those of the site', () => {
  const palette = readFileSync('lessons/shared/palette.css', 'utf8')
  for (const [name, colour] of Object.entries(COLOURS)) expect(palette).toContain(`--${name}: ${colour};`)
})

test('a title breaks between words, and keeps its punctuation with them', () => {
  expect(wordsOf('网络：服务（Service）')).toEqual(['网络：', '服务', '（Service）'])
  expect(wordsOf('Pods, and --fix')).toEqual(['Pods, ', 'and ', '--fix'])
})
