/**
 * Drives the Firefox and the WebKit that Debian packages. Playwright needs patched builds of both, and Debian has no
 * geckodriver for Selenium. So Puppeteer drives Firefox, and Selenium drives WebKit.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { launch } from 'puppeteer-core'
import { Builder, Key } from 'selenium-webdriver'
import { waitForServer } from 'selenium-webdriver/http/util.js'
import { findFreePort } from 'selenium-webdriver/net/portprober.js'

/** A tab of a browser with an empty profile. Service workers are off, or each test would download the whole course. */
export interface Tab {
  readonly open: (url: string) => Promise<unknown>
  readonly reload: () => Promise<unknown>
  /** Returns the value of a JavaScript expression, and awaits it if it is a promise. */
  readonly evaluate: <Value>(expression: string) => Promise<Value>
  readonly click: (selector: string) => Promise<void>
  /** Types into the element that has the focus, and presses Enter. */
  readonly typeLine: (line: string) => Promise<void>
}

/** Registers what must be undone after the test, even if the browser fails to start. The last one runs first. */
type Defer = (cleanUp: () => void | Promise<void>) => void

const WINDOW = { width: 1280, height: 800 }

/** Generous, so that a slow machine does not fail the tests. */
const TIMEOUT_MS = 60_000

function findProgram(names: readonly string[], debianPackage: string): string {
  const folders = (process.env.PATH ?? '').split(delimiter)
  const path = names.flatMap((name) => folders.map((folder) => join(folder, name))).find(existsSync)
  if (!path) throw new Error(`${names[0]} is not on the PATH: install Debian's package ${debianPackage}`)
  return path
}

/** An empty home keeps the user's settings out. As root, Firefox also refuses a home that belongs to another user. */
function emptyEnvironment(defer: Defer): NodeJS.ProcessEnv {
  const home = mkdtempSync(join(tmpdir(), 'kubefold-browser-'))
  defer(() => rmSync(home, { recursive: true, force: true, maxRetries: 5 }))
  return { PATH: process.env.PATH, HOME: home, LANG: 'C.UTF-8' }
}

export async function openFirefox(defer: Defer): Promise<Tab> {
  const browser = await launch({
    browser: 'firefox',
    executablePath: findProgram(['firefox-esr', 'firefox'], 'firefox-esr'),
    env: emptyEnvironment(defer),
    defaultViewport: WINDOW,
    timeout: TIMEOUT_MS,
    extraPrefsFirefox: { 'dom.serviceWorkers.enabled': false },
  })
  defer(() => browser.close())
  const page = await browser.newPage()
  page.setDefaultTimeout(TIMEOUT_MS)
  return {
    open: (url) => page.goto(url),
    reload: () => page.reload(),
    evaluate: (expression) => page.evaluate(expression) as Promise<never>,
    click: (selector) => page.locator(selector).click(),
    typeLine: (line) => page.keyboard.type(`${line}\n`),
  }
}

/** Ends a process that leads its own group, with all that it has started. */
async function stopGroup(leader: ChildProcess): Promise<void> {
  if (leader.pid === undefined || leader.exitCode !== null || leader.signalCode !== null) return
  process.kill(-leader.pid)
  await once(leader, 'exit')
}

/** WebKitGTK has no headless mode. Returns the name of a new virtual display, once that accepts clients. */
async function startDisplay(defer: Defer): Promise<string> {
  const args = ['-displayfd', '1', '-nolisten', 'tcp', '-screen', '0', `${WINDOW.width}x${WINDOW.height}x24`]
  const server = spawn(findProgram(['Xvfb'], 'xvfb'), args, { detached: true, stdio: ['ignore', 'pipe', 'inherit'] })
  defer(() => stopGroup(server))
  const [number] = await once(server.stdout, 'data', { signal: AbortSignal.timeout(TIMEOUT_MS) })
  return `:${String(number).trim()}`
}

/** Returns the address of the driver. */
async function startWebKitDriver(defer: Defer): Promise<string> {
  const program = findProgram(['WebKitWebDriver'], 'webkit2gtk-driver')
  // Without a graphics card, compositing would emulate one, which is slow.
  const env = { ...emptyEnvironment(defer), DISPLAY: await startDisplay(defer), WEBKIT_DISABLE_COMPOSITING_MODE: '1' }
  const port = await findFreePort('127.0.0.1')
  const server = spawn(program, ['--host=127.0.0.1', `--port=${port}`], { detached: true, env, stdio: 'ignore' })
  defer(() => stopGroup(server))
  const address = `http://127.0.0.1:${port}`
  await waitForServer(address, TIMEOUT_MS)
  return address
}

export async function openWebKit(defer: Defer): Promise<Tab> {
  const args = ['--automation', '--features=-ServiceWorkers']
  const driver = await new Builder()
    .disableEnvironmentOverrides()
    .usingServer(await startWebKitDriver(defer))
    .withCapabilities({ browserName: 'MiniBrowser', 'webkitgtk:browserOptions': { args } })
    .build()
  await driver.manage().window().setRect(WINDOW)
  await driver.manage().setTimeouts({ implicit: TIMEOUT_MS, script: TIMEOUT_MS, pageLoad: TIMEOUT_MS })
  return {
    open: (url) => driver.get(url),
    reload: () => driver.navigate().refresh(),
    evaluate: (expression) => driver.executeScript(`return ${expression}`),
    click: (selector) => driver.findElement({ css: selector }).click(),
    typeLine: (line) => driver.actions().sendKeys(line, Key.ENTER).perform(),
  }
}
