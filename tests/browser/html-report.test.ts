/** The HTML report of the built command, opened as a file. Its input has markup wherever a user can put text. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { launchChromium, seriousViolations } from './site.ts'

const COMMAND = fileURLToPath(new URL('../../cli/bin/kubefold.js', import.meta.url))
/** A valid name for a file and for a Role. The next tag would close it; a name with `<…>` would be read as a placeholder. */
const IMAGE = '<img src=x onerror=alert(1) y'
const MARKUP = `</title></style></svg>"'><script>alert(1)</script>${IMAGE}`
const PASSWORD = 'correct-horse-battery'

const manifests = (version: string) => `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: web
        image: nginx:1.27
        env: [{name: BANNER, value: ${JSON.stringify(`${version}${MARKUP}\u202e`)}}]
        envFrom: [{secretRef: {name: db}}]
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Secret
metadata: {name: db}
stringData: {password: ${PASSWORD}-${version}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: ${JSON.stringify(`${version}${IMAGE}`)}}
`

const INVALID = `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: ${JSON.stringify(`</title></svg>"'>${IMAGE}`)}}
spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}
`

const CHECK = `apiVersion: kubefold/v1
kind: Check
metadata: {name: no-pods}
spec:
  runs: 1
  expect:
  - always: pods.labelled('app=db').size() >= 1
    because: ${JSON.stringify(MARKUP)}
`

const folder = mkdtempSync(join(tmpdir(), 'kubefold-html-'))
const report = join(folder, 'report.html')
const address = pathToFileURL(report).href
const events: string[] = []
let browser: Browser
let page: Page

function writeReport(): void {
  const files = {
    [`old/web/${IMAGE}.yaml`]: manifests('v1'),
    [`new/web/${IMAGE}.yaml`]: manifests('v2'),
    [`new/${IMAGE}/ingress.yaml`]: INVALID,
    'new/check.yaml': CHECK,
  }
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(join(folder, path, '..'), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  const argv = [COMMAND, 'check', 'new', '--base=old', '--scenarios=rollout', '--jobs=1', '--report=report.html']
  const { status, stderr } = spawnSync(process.execPath, argv, { cwd: folder, encoding: 'utf8' })
  expect(status, stderr).toBe(1)
}

beforeAll(async () => {
  const launching = launchChromium()
  writeReport()
  browser = await launching
  page = await browser.newPage({ viewport: { width: 1280, height: 800 } })
  page.on('request', (request) => events.push(request.url()))
  page.on('console', (message) => events.push(message.text()))
  page.on('dialog', (dialog) => events.push(dialog.message()) && dialog.dismiss())
  await page.goto(address)
  await page.locator('details').evaluateAll((all) => {
    for (const one of all) one.setAttribute('open', '')
  })
})

afterAll(async () => {
  await browser?.close()
  rmSync(folder, { recursive: true })
})

const textOf = async (selector: string) => (await page.locator(selector).allTextContents()).join('\n')

test('markup stays text, nothing runs, and nothing is requested', async () => {
  for (const selector of [
    '#findings summary',
    '.source',
    '#plan ins',
    '#plan .place',
    '#checks',
    '.graph',
    '#applications td',
  ])
    expect(await textOf(selector), selector).toContain(IMAGE)
  expect(await page.locator('img').count()).toBe(0)
  // The data of the counterexample's player, and the script that reads it.
  const scriptTypes = await page.locator('script').evaluateAll((all) => all.map((one) => one.getAttribute('type')))
  expect(scriptTypes).toEqual(['application/json', null])
  expect(await textOf('#plan ins')).not.toContain('\u202e')
  expect(events).toEqual([address])
  expect(readFileSync(report, 'utf8')).not.toContain(PASSWORD)
})

test('it shows the verdict, the plan, the outage, the graph and the counterexample', async () => {
  expect(await textOf('h1')).toMatch(/^Failed: \d+ errors/)
  expect(await textOf('#plan')).toContain('Restarts 1 Pod of Deployment default/web')
  for (const section of ['#plan', '#scenarios']) {
    const chart = page.locator(section).getByRole('img', { name: /^Deployment default\/web\. Outage of/ })
    expect((await chart.locator('.outage').boundingBox())!.width).toBeGreaterThan(2)
  }
  expect(await textOf('#applications td')).toContain('uses Secret default/db')
  expect(await textOf('.timeline .is-violation')).toContain('violation')
  const targets = await page.locator('a').evaluateAll((all) => all.map((one) => one.getAttribute('href')!))
  const ids = await page.locator('[id]').evaluateAll((all) => all.map(({ id }) => `#${id}`))
  expect(targets.filter((target) => !ids.includes(target))).toEqual([expect.stringContaining('/playground/#s=')])
})

test.each([
  ['light', 1280, 'rgb(251, 250, 246)'],
  ['dark', 390, 'rgb(16, 21, 28)'],
] as const)('it is accessible in the %s theme, and fits %d pixels', async (colorScheme, width, background) => {
  await page.emulateMedia({ colorScheme })
  await page.setViewportSize({ width, height: 800 })
  expect(await page.evaluate(() => getComputedStyle(document.body).backgroundColor)).toBe(background)
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width)
  expect(await seriousViolations(page)).toEqual([])
})

test('the Content-Security-Policy allows no other script', () =>
  expect(page.addScriptTag({ content: 'document.title = "injected"' })).rejects.toThrow(/Content Security Policy/))
