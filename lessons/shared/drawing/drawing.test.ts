/** A drawing as the server renders it. */
import { h } from 'preact'
import { renderToString } from 'preact-render-to-string'
import { expect, test } from 'vitest'
import { ClusterDrawing } from './drawing.ts'
import type { Box } from './model.ts'
import { podLetters } from './pod-letters.ts'

function htmlOf(pods: readonly Partial<Box>[], language: 'en' | 'zh-cn' = 'en'): string {
  const boxes = pods.map((pod, index) => ({
    id: `pod ${index}`,
    kind: 'Pod',
    name: `web ${podLetters(index)}`,
    ...pod,
  }))
  const rows = [
    [{ id: 'web', kind: 'Service', name: 'Service web' }],
    [{ id: 'node', kind: 'Node', name: 'node-1', boxes }],
  ]
  const links = [{ id: 'link', from: 'web', to: 'pod 0', type: 'blocked', label: 'deny-all' } as const]
  return renderToString(h(ClusterDrawing, { drawing: { rows, links }, label: 'The cluster', language }))
}

test('screen readers get the state and the real name of a Pod, and the state of a link', () => {
  const html = htmlOf([{ status: 'crashed', fullName: 'web-x2k9p' }, { emphasis: 'hidden' }])
  expect([...html.matchAll(/aria-label="([^"]*)"/g)].map(([, label]) => label)).toEqual([
    'The cluster',
    'Service web',
    'node-1',
    'web A, crashed, web-x2k9p',
    'Service web → web A, blocked, deny-all',
  ])
  expect(htmlOf([{}], 'zh-cn')).toContain('web A, 被阻止')
})

test('text stays text, and no element has a style attribute, which the reports forbid', () => {
  const html = htmlOf([{ name: '<script>', lines: [{ text: '1 / 2', fill: 0.5 }] }])
  expect(html).toContain('&lt;script')
  expect(html).not.toMatch(/<script| style=/)
})

test('only what can be used is a button, and what can be selected shares one stop of the Tab key', () => {
  const html = htmlOf([{}, { isSelectable: true }, { isSelectable: true }, { actions: [{ id: 'a', label: 'Crash' }] }])
  expect(html.match(/<button.*?>/g)!.map((tag) => /tabindex="-1"/i.test(tag))).toEqual([false, true, false])
})

test('the letters of Pods do not run out', () => {
  expect([0, 25, 26, 27, 702].map(podLetters)).toEqual(['A', 'Z', 'AA', 'AB', 'AAA'])
})

test('an immediate action is named on its button, and other actions are behind a menu', () => {
  const buttonOf = (isImmediate: boolean): string =>
    htmlOf([{ actions: [{ id: 'a', label: 'Delete', isImmediate }] }]).match(/<button.*?>/)![0]
  expect(buttonOf(true)).toContain('aria-label="Delete: web A"')
  expect(buttonOf(true)).not.toContain('aria-haspopup')
  expect(buttonOf(false)).toMatch(/aria-label="web A".*aria-haspopup="menu"/)
})

test('a node shows its status', () => {
  const rows = [[{ id: 'node', kind: 'Node', name: 'node-1', status: 'down', boxes: [] }]]
  const html = renderToString(h(ClusterDrawing, { drawing: { rows, links: [] }, label: '', language: 'en' }))
  expect(html).toContain('drawing-status">down<')
})
