/** The button beside each lesson command, driven by real pointer events so that an element covering it fails the test. */
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { SCREENSHOT_DIR, type Site, startSite, terminalText, waitForOutput, waitForPrompt } from './site.ts'

let site: Site

beforeAll(async () => {
  site = await startSite()
})

afterEach(() => site.closePages())

afterAll(() => site.close())

test.each([
  { pointer: 'mouse', width: 1280 },
  { pointer: 'touch', width: 390 },
])('the button types its command into the terminal with $pointer input', async ({ pointer, width }) => {
  const { page, complaints } = await site.open('/pods/your-first-pod/', { width })
  await waitForPrompt(page)
  const button = page.locator('.ec-line.command', { hasText: 'kubectl run' }).first().locator('.type-button')
  await button.evaluate((element) => element.scrollIntoView({ block: 'center', behavior: 'instant' }))
  expect(await terminalText(page)).not.toContain('kubectl run')
  const box = (await button.boundingBox())!
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2]
  await (pointer === 'mouse' ? page.mouse.click(x, y) : page.touchscreen.tap(x, y))
  await waitForOutput(page, /\$ kubectl run/)
  await page.screenshot({ path: join(SCREENSHOT_DIR, `type-button-${pointer}.png`) })
  expect(complaints).toEqual([])
})
