/** Test harness that serves the built site, opens it in Chromium, and drives its terminal. */
import { existsSync, mkdirSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { fileURLToPath } from 'node:url'
import {
  type Browser,
  type BrowserContext,
  type BrowserContextOptions,
  chromium,
  type LaunchOptions,
  type Locator,
  type Page,
} from 'playwright-core'
import { type Serving, serveSite } from '../../cli/course/site-server.ts'
import { limitCores } from './limit-cores.ts'

export const SITE = fileURLToPath(new URL('../../dist/site', import.meta.url))
export const SCREENSHOT_DIR = fileURLToPath(new URL('shots', import.meta.url))

/** The headless shell comes first, because the full browser builds its own user interface for every context. */
const BROWSERS = [
  process.env.CHROMIUM ?? '',
  '/usr/bin/chromium-headless-shell',
  '/usr/bin/chromium',
  '/usr/bin/chromium-browser',
  '/usr/bin/google-chrome',
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
]

const ARGS = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  // Fewer processes exchange fewer messages for each frame and each request.
  '--in-process-gpu',
  '--enable-features=NetworkServiceInProcess2',
]

export interface OpenedPage {
  readonly page: Page
  /** Console errors, uncaught exceptions and requests to other origins. */
  readonly complaints: string[]
  readonly context: BrowserContext
}

export interface PageOptions {
  readonly width?: number
  readonly height?: number
  readonly theme?: 'light' | 'dark'
  readonly locale?: string
  /** How many cores the page sees in a test. The default is 1, so a test of a search in several workers asks for more. */
  readonly cores?: number
}

export interface Site {
  readonly address: string
  readonly open: (path: string, options?: PageOptions) => Promise<OpenedPage>
  /** Call between tests, because open pages keep running their clusters. */
  readonly closePages: () => Promise<void>
  readonly close: () => Promise<void>
}

export function collectErrors(page: Page, address: string): string[] {
  const errors: string[] = []
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()))
  page.on('pageerror', (error) => errors.push(error.message))
  page.on('request', (request) => {
    if (!/^(blob|data):/.test(request.url()) && !request.url().startsWith(address))
      errors.push(`request to ${request.url()}`)
  })
  return errors
}

/** On a slow and busy machine, an exhaustive search in one worker can take about a minute. */
const TIMEOUT_MS = 120_000

export const contextOptions = ({
  width = 1280,
  height = 800,
  theme = 'dark',
  locale = 'en-US',
}: PageOptions): BrowserContextOptions => ({
  viewport: { width, height },
  colorScheme: theme,
  locale,
  // Otherwise every test would download the whole course for offline use.
  serviceWorkers: 'block',
  hasTouch: width < 500,
  permissions: ['clipboard-read', 'clipboard-write'],
})

/** While the terminal's cursor blinks, Chromium prepares 60 frames a second, even if nothing else moves. */
function stopCursorBlinking(): void {
  const sheet = new CSSStyleSheet()
  sheet.replaceSync('.xterm-cursor { animation: none !important }')
  document.adoptedStyleSheets.push(sheet)
}

export async function prepareContext(context: BrowserContext, { cores = 1 }: PageOptions): Promise<void> {
  context.setDefaultTimeout(TIMEOUT_MS)
  await context.addInitScript(stopCursorBlinking)
  await limitCores(context, cores)
}

export const urlOf = ({ address }: Serving, path: string): string => new URL(path.replace(/^\//, ''), address).href

async function open(browser: Browser, serving: Serving, path: string, options: PageOptions): Promise<OpenedPage> {
  const context = await browser.newContext(contextOptions(options))
  await prepareContext(context, options)
  const page = await context.newPage()
  const errors = collectErrors(page, serving.address)
  await page.goto(urlOf(serving, path))
  return { page, complaints: errors, context }
}

export function launchOptions(): LaunchOptions {
  const executablePath = BROWSERS.find((path) => path !== '' && existsSync(path))
  if (!executablePath) throw new Error('no Chromium found: install it, or set CHROMIUM to its path')
  return { executablePath, headless: true, args: ARGS }
}

export function launchChromium(): Promise<Browser> {
  mkdirSync(SCREENSHOT_DIR, { recursive: true })
  return chromium.launch(launchOptions())
}

/** For tests that host the complete site, with its link previews. */
export function launchBrowser(): Promise<Browser> {
  if (!existsSync(`${SITE}/previews`))
    throw new Error('dist/site is missing, or npm start built it without link previews: run npm run build -- course')
  return launchChromium()
}

export function serveBuiltSite(): Promise<Serving> {
  if (!existsSync(`${SITE}/index.html`)) throw new Error('dist/site is missing: run npm run build -- course')
  return serveSite(SITE, 4500)
}

export async function startSite(): Promise<Site> {
  const serving = await serveBuiltSite()
  const browser = await launchChromium()
  return {
    address: serving.address,
    open: (path, options = {}) => open(browser, serving, path, options),
    closePages: async () => {
      for (const context of browser.contexts()) await context.close()
    },
    close: async () => {
      await browser.close()
      await serving.close()
    },
  }
}

/** Selects the parts of a page whose scripts have started. Until then, a click on their buttons is lost. */
export const HYDRATED = 'astro-island:not([ssr])'

/** The full terminal text, including scrollback. */
export const terminalText = (page: Page): Promise<string> =>
  page.evaluate(() => (globalThis as { kubefoldTerminal?: { text: () => string } }).kubefoldTerminal?.text() ?? '')

/** Chooses to keep a lesson's workspace open. On a phone, which hides the button, that only starts the cluster. */
export async function openWorkspace(page: Page): Promise<void> {
  await page.waitForLoadState()
  await page.evaluate(() => document.querySelector<HTMLElement>('.workspace-toggle[aria-expanded=false]')?.click())
}

/** Opens the workspace if it is closed, and waits for its prompt. */
export async function waitForPrompt(page: Page): Promise<void> {
  await openWorkspace(page)
  const hasPrompt = (): boolean => {
    const { kubefoldTerminal } = globalThis as { kubefoldTerminal?: { text: () => string } }
    return kubefoldTerminal?.text().trimEnd().endsWith('$') ?? false
  }
  // Without an interval, Playwright asks for an animation frame before each attempt.
  await page.waitForFunction(hasPrompt, undefined, { polling: 30 })
}

/** Opens the workspace's menu, and returns it. On a phone, the page's text must not cover the workspace. */
export async function openMenu(page: Page): Promise<Locator> {
  const menu = page.locator('.stage-menu')
  if (!(await menu.isVisible())) await page.locator('.stage-actions .more').click()
  await menu.getByRole('button').first().waitFor()
  return menu
}

/** Chooses an entry such as `Rewind` or `Run until idle`. */
export async function chooseInMenu(page: Page, name: string): Promise<void> {
  await (await openMenu(page)).getByRole('button', { name, exact: true }).click()
}

export const confirmStartOver = (page: Pick<Page, 'getByRole'>): Promise<void> =>
  page.getByRole('button', { name: 'Discard and start over' }).click()

export async function startOver(page: Page): Promise<void> {
  await chooseInMenu(page, 'Start over')
  await confirmStartOver(page)
}

/** Opens a pane by its tab, or from the menu if it has none. */
export async function openPane(page: Page, name: string): Promise<void> {
  const tab = page.locator('.stage-head .tabs, .pane-bar').getByRole('button', { name, exact: true })
  await ((await tab.isVisible()) ? tab.click() : chooseInMenu(page, name))
}

/** The terminal rejects commands until the simulator has returned from the past. */
export const waitForPresent = (page: Page): Promise<void> =>
  page.locator('.time-bar .past').waitFor({ state: 'detached' })

/** Clicks the terminal's first column, where the text is never a link to an object. */
export const clickTerminal = (page: Page): Promise<void> =>
  page.locator('.screen.active').click({ position: { x: 3, y: 12 } })

/** Clicks a text field and types into it. */
export async function typeInto(field: Locator, text: string): Promise<void> {
  await field.click()
  await field.page().keyboard.type(text)
}

/** Presses Tab until the element has the focus. */
export async function tabTo(target: Locator, key: 'Tab' | 'Shift+Tab' = 'Tab'): Promise<void> {
  for (let presses = 0; presses < 60; presses++) {
    if (await target.evaluate((element) => element.matches(':focus'))) return
    await target.page().keyboard.press(key)
  }
  throw new Error(`${key} never reached ${target}`)
}

/** Sends a key event for each character. Unlike `keyboard.type`, it does not let the page render after each one. */
async function typeQuickly(page: Page, text: string): Promise<void> {
  const session = await page.context().newCDPSession(page)
  await Promise.all(
    [...text].flatMap((key) => [
      session.send('Input.dispatchKeyEvent', { type: 'keyDown', key, text: key }),
      session.send('Input.dispatchKeyEvent', { type: 'keyUp', key }),
    ]),
  )
  await session.detach()
}

/** Types a command and presses Enter. */
export async function startCommand(page: Page, line: string): Promise<void> {
  await clickTerminal(page)
  await typeQuickly(page, line)
  await page.keyboard.press('Enter')
}

/** Runs a command and waits for the next prompt. */
export async function runCommand(page: Page, line: string): Promise<void> {
  await startCommand(page, line)
  await page.waitForTimeout(150)
  await waitForPrompt(page)
}

/** Waits until the terminal text matches, and returns it. */
export async function waitForOutput(page: Page, text: RegExp): Promise<string> {
  const startedAt = Date.now()
  for (;;) {
    const output = await terminalText(page)
    if (text.test(output)) return output
    if (Date.now() - startedAt > TIMEOUT_MS) throw new Error(`the terminal never showed ${text}:\n${output.trim()}`)
    await page.waitForTimeout(100)
  }
}

/**
 * Records each new text of an element from now on, and returns the function that reads the record. Use it for a state that a timer ends,
 * which `waitFor` can miss because it only polls.
 */
export async function recordTexts(page: Page, selector: string): Promise<() => Promise<string[]>> {
  const record = await page.evaluateHandle((watched) => {
    const texts: string[] = []
    const observer = new MutationObserver(() => {
      const text = document.querySelector(watched)?.textContent
      if (text && text !== texts.at(-1)) texts.push(text)
    })
    observer.observe(document, { subtree: true, childList: true, characterData: true })
    return texts
  }, selector)
  return () => record.jsonValue()
}

const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')

interface Violation {
  readonly id: string
  readonly impact: string | null
  readonly nodes: readonly { readonly html: string }[]
}

interface Axe {
  readonly run: (options: object) => Promise<{ violations: Violation[] }>
}

/** After a change of the theme, for example, the boxes of a drawing fade to their new colours, and their text has little contrast meanwhile. */
const finishTransitions = (page: Page): Promise<void> =>
  page.evaluate(() => {
    for (const animation of document.getAnimations()) if (animation instanceof CSSTransition) animation.finish()
  })

/** Runs axe-core on the page at rest, and returns the serious and critical accessibility violations. */
export async function seriousViolations(page: Page): Promise<readonly string[]> {
  if (await page.evaluate(() => !('axe' in globalThis))) await page.evaluate(AXE)
  await finishTransitions(page)
  // Every rule runs. Without `resultTypes`, axe also builds a selector for each element that passes.
  const { violations } = await page.evaluate(() =>
    (globalThis as unknown as { axe: Axe }).axe.run({ resultTypes: ['violations'] }),
  )
  return violations
    .filter(({ impact }) => impact === 'serious' || impact === 'critical')
    .map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html.slice(0, 160)).join(' | ')}`)
}
