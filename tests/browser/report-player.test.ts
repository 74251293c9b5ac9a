/** The player of a counterexample in the HTML report of the built command, opened as a file. */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import type { Browser, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest'
import { launchChromium, seriousViolations, tabTo } from './site.ts'

const COMMAND = fileURLToPath(new URL('../../cli/bin/kubefold.js', import.meta.url))
const MARKUP = '</script><img src=x onerror=alert(1)>'

const CHECK = `apiVersion: kubefold/v1
kind: Check
metadata: {name: rollout}
spec:
  runs: 1
  steps:
  - {after: 1s, run: "echo '${MARKUP}'"}
  - {after: 1s, fault: RegistryOutage, target: quay.io, duration: 1m}
  - {after: 1s, run: kubectl rollout restart deployment/web}
  expect: [{always: "answers('web')"}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: 'nginx:1.27', readinessProbe: {httpGet: {port: 80}}}]}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
`

const folder = mkdtempSync(join(tmpdir(), 'kubefold-player-'))
const address = pathToFileURL(join(folder, 'report.html')).href
let events: string[]
let browser: Browser
let page: Page

beforeAll(async () => {
  writeFileSync(join(folder, 'check.yaml'), CHECK)
  const argv = [COMMAND, 'check', 'check.yaml', '--jobs=1', '--report=report.html']
  const { status, stderr } = spawnSync(process.execPath, argv, { cwd: folder, encoding: 'utf8' })
  expect(status, stderr).toBe(1)
  browser = await launchChromium()
})

beforeEach(async () => {
  events = []
  page = await browser.newPage({ viewport: { width: 1300, height: 900 } })
  page.on('request', (request) => events.push(request.url()))
  page.on('console', (message) => events.push(message.text()))
  page.on('pageerror', (error) => events.push(error.message))
  page.on('dialog', (dialog) => events.push(dialog.message()) && dialog.dismiss())
  await page.goto(address)
})

afterEach(() => page.close())

afterAll(async () => {
  await browser?.close()
  rmSync(folder, { recursive: true })
})

const DRAWING = '.player .drawing'

const textOf = async (selector: string) => (await page.locator(selector).allTextContents()).join('\n')
const slider = () => page.getByRole('slider')
const isAt = (type: string) => page.locator(`.player-moment.is-${type}`).isVisible()

test('it opens at the violation, which the page also shows without its script', async () => {
  expect(await isAt('violation')).toBe(true)
  expect(await textOf(DRAWING)).toMatch(/Some errors.*Service web.*web [AB] old · Terminating/)
  const plain = await browser.newPage({ javaScriptEnabled: false })
  await plain.goto(address)
  expect(await plain.locator(DRAWING).textContent()).toBe(await textOf(DRAWING))
  expect(await plain.locator('button:enabled:visible, [role=slider]').count()).toBe(0)
  await plain.close()
})

test('dragging from the violation to the start shows the healthy cluster, and moves nothing', async () => {
  await slider().scrollIntoViewIfNeeded()
  const track = (await slider().boundingBox())!
  const nodes = await page.locator('[data-id=node-1]').boundingBox()
  const position = Number(await slider().getAttribute('aria-valuenow'))
  await page.mouse.move(track.x + (track.width * position) / 100, track.y + track.height / 2)
  await page.mouse.down()
  expect(await isAt('violation')).toBe(true)
  await page.mouse.move(track.x, track.y + track.height / 2, { steps: 20 })
  await page.mouse.up()
  expect(await textOf(DRAWING)).toContain('An answer')
  expect(await isAt('start')).toBe(true)
  expect(await slider().boundingBox()).toEqual(track)
  expect(await page.locator('[data-id=node-1]').boundingBox()).toEqual(nodes)
})

test('the keyboard reaches every frame, markup stays text, and nothing is requested', async () => {
  await tabTo(slider())
  await page.keyboard.press('Home')
  const { frames, moments } = JSON.parse(await textOf('script[type="application/json"]')).run
  const seen = []
  for (const _time of frames.times) {
    seen.push(await textOf('.player'))
    await page.keyboard.press('ArrowRight')
  }
  expect(seen.join()).toContain('web C new · Starting')
  expect(seen.at(-1)).toContain(`${moments.length} of ${moments.length}`)
  const reached = await slider().getAttribute('aria-valuetext')
  await page.keyboard.press('End')
  expect(await slider().getAttribute('aria-valuetext')).toBe(reached)
  expect(seen.join()).toContain(MARKUP)
  expect(await page.locator('img').count()).toBe(0)
  expect(events).toEqual([address])
})

test('a click, the arrow keys and the buttons go from moment to moment', async () => {
  const current = async () => (await textOf('.player-moment')).split(' ')[0]
  await slider().press('Home')
  await page.locator('.player-title').click()
  await page.keyboard.press('ArrowLeft')
  expect(await current()).toBe('1')
  await page.keyboard.press('ArrowRight')
  await page.getByRole('button', { name: 'Next', exact: true }).click()
  expect(await current()).toBe('3')
  await page.getByRole('button', { name: 'Back' }).click()
  expect(await textOf('.player-status')).toMatch(/^2 of \d+ · \w/)
})

test('the buttons of the clock go from act to act, and the actors have their styles', async () => {
  await slider().press('Home')
  const acting = '.drawing-message[data-state=acting]'
  expect(await textOf(acting)).toBe('')
  await page.getByRole('button', { name: 'Next act' }).click()
  expect(await textOf(acting)).toMatch(/^1 .*creates web C/)
  await page.getByRole('button', { name: 'Next act' }).click()
  expect(await textOf(acting)).toMatch(/^2 .*starts web C/)
  await page.getByRole('button', { name: 'Previous act' }).click()
  expect(await textOf(acting)).toMatch(/^1 /)
  expect(await page.locator('.drawing-circle').first().boundingBox()).toMatchObject({ width: 34, height: 34 })
})

test('with reduced motion, the latest acts are a list that keeps its room', async () => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  const list = page.getByRole('list', { name: 'Who did what' })
  expect(await list.textContent()).toContain('SIGTERM')
  const { height } = (await list.boundingBox())!
  expect(height).toBeGreaterThan(50)
  await slider().press('Home')
  expect((await list.boundingBox())!.height).toBe(height)
})

test.each([
  ['light', 390],
  ['dark', 1300],
] as const)('it is accessible in the %s theme, and fits %d pixels', async (colorScheme, width) => {
  await page.emulateMedia({ colorScheme })
  await page.setViewportSize({ width, height: 800 })
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(width)
  expect(await seriousViolations(page)).toEqual([])
  await slider().press('End')
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width)
  expect(await seriousViolations(page)).toEqual([])
})
