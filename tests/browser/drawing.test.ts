/** The buttons and the menu of a drawing, on a page of its own. */
import { buildSync } from 'esbuild'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { launchChromium } from './site.ts'

/** Each action is written to the title, and removes the Pod. */
const SCRIPT = `
import { h, render } from 'preact'
import { ClusterDrawing } from './lessons/shared/drawing/drawing.ts'
import './lessons/shared/palette.css'
import './lessons/shared/drawing/drawing.css'
const actions = ['Crash', 'Delete'].map((id) => ({ id, label: id }))
const item = (kind, more) => ({ id: kind, kind, name: kind, actions, ...more })
function draw(boxes) {
  const links = [{ id: 'link', from: 'Service', to: 'Pod', type: 'flowing', actions }]
  const drawing = { rows: [[item('Service', { actions: [] })], [item('Node', { boxes })]], links }
  const onAction = (id, action) => {
    document.title = action + ' ' + id
    draw([undefined])
  }
  render(h(ClusterDrawing, { drawing, label: 'Cluster', language: 'en', onAction }), document.body)
}
draw([item('Pod')])`

let browser: Browser

beforeAll(async () => {
  browser = await launchChromium()
})

afterAll(() => browser.close())

async function openDrawing(): Promise<Page> {
  const { outputFiles } = buildSync({
    stdin: { contents: SCRIPT, resolveDir: '.' },
    outdir: 'dist',
    write: false,
    bundle: true,
  })
  const bundled = (extension: string): string => outputFiles.find(({ path }) => path.endsWith(extension))!.text
  const page = await browser.newPage({ viewport: { width: 390, height: 600 }, reducedMotion: 'reduce' })
  await page.addStyleTag({ content: bundled('.css') })
  await page.addScriptTag({ content: bundled('.js') })
  return page
}

test('the keyboard opens and closes a menu, and the focus stays in the drawing when its Pod is gone', async () => {
  const page = await openDrawing()
  const focusAfter = async (...keys: readonly string[]): Promise<string | null> => {
    for (const key of keys) await page.keyboard.press(key)
    return page.evaluate(() => document.activeElement!.ariaLabel ?? document.activeElement!.textContent)
  }
  expect(await focusAfter('Tab', 'ArrowRight', 'Enter')).toBe('Crash')
  expect(await focusAfter('Escape')).toBe('Pod')
  expect(await focusAfter('Space', 'ArrowDown', 'Enter')).toBe('Cluster')
  expect(await page.title()).toBe('Delete Pod')
})

test('a click on a sign opens the menu of its node, Pod or link, and a click elsewhere closes it', async () => {
  const page = await openDrawing()
  const opened: (string | null)[] = []
  for (const sign of await page.locator('.drawing-sign circle').all()) {
    const { x, y, width, height } = (await sign.boundingBox())!
    await page.mouse.click(x + 0.8 * width, y + 0.3 * height)
    opened.push(await page.getByRole('menu').getAttribute('aria-label'))
    await page.mouse.click(5, 500)
    expect(await page.getByRole('menu').count()).toBe(0)
  }
  expect(opened).toEqual(['Node', 'Pod', 'Service → Pod'])
})

test('requests move, unless the reader prefers reduced motion', async () => {
  const page = await openDrawing()
  expect(await page.evaluate(() => document.getAnimations().length)).toBe(0)
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  expect(await page.evaluate(() => document.getAnimations().length)).toBe(1)
})
