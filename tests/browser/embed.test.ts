/** `<kube-fold>` on a plain page at another origin, whose server sends no CORS headers. */
import { execFile } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Browser, Frame, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type Serving, serveSite } from '../../cli/course/site-server.ts'
import { scaffold } from '../../cli/exercise/scaffold.ts'
import { hostSite } from './hosting.ts'
import { confirmStartOver, launchBrowser, SCREENSHOT_DIR } from './site.ts'

const folder = mkdtempSync(join(tmpdir(), 'kubefold-teacher-'))
let browser: Browser
let course: Serving
let teacher: Serving

beforeAll(async () => {
  scaffold(join(folder, 'scale'))
  writeFileSync(join(folder, '404.html'), 'Not found')
  ;[browser, course, teacher] = await Promise.all([launchBrowser(), hostSite(), serveSite(folder, 0)])
})

afterAll(async () => {
  await Promise.all([browser.close(), course.close(), teacher.close()])
  rmSync(folder, { recursive: true })
})

/** The page lists the events that it receives. */
async function openPage(body: string): Promise<Page> {
  writeFileSync(
    join(folder, 'index.html'),
    `<!doctype html><html lang="en"><meta charset="utf-8"><script src="${course.address}embed.js"></script>${body}<pre></pre>
    <script>for (const name of ['ready', 'grade', 'error']) addEventListener('kubefold-' + name, ({ target, detail }) =>
      document.querySelector('pre').append([target.id, name, JSON.stringify(detail)].join(' ') + '\\n'))</script>`,
  )
  const page = await browser.newPage({ viewport: { width: 1100, height: 1500 } })
  page.setDefaultTimeout(60_000)
  await page.goto(teacher.address)
  return page
}

const waitForEvent = (page: Page, text: string): Promise<void> => page.locator('pre', { hasText: text }).waitFor()

const frameOf = async (page: Page, id: string): Promise<Frame> =>
  (await (await page.locator(`#${id} iframe`).elementHandle())!.contentFrame())!

const waitForText = (frame: Frame, pattern: RegExp): Promise<unknown> =>
  frame.waitForFunction((source) => {
    const { kubefoldTerminal } = globalThis as { kubefoldTerminal?: { text: () => string } }
    return new RegExp(source).test(kubefoldTerminal?.text().trimEnd() ?? '')
  }, pattern.source)

async function enter(frame: Frame, line: string): Promise<void> {
  await waitForText(frame, /\$$/)
  await frame.locator('.xterm-screen').click()
  await frame.page().keyboard.type(line)
  await frame.page().keyboard.press('Enter')
}

/** Starts over, downloads the solutions, and returns what `kubefold grade` prints for the file. */
async function handIn(frame: Frame, name: string): Promise<string> {
  await frame.getByRole('button', { name: 'More' }).click()
  await frame.getByRole('button', { name: 'Start over' }).click()
  await confirmStartOver(frame)
  await frame.locator('.task.pending').waitFor()
  await frame.locator('.hand-in > summary').click()
  await frame.getByLabel('Your name').fill(name)
  const [download] = await Promise.all([
    frame.page().waitForEvent('download'),
    frame.getByText('Download solutions').click(),
  ])
  const file = join(folder, download.suggestedFilename())
  await download.saveAs(file)
  const command = join(import.meta.dirname, '../../cli/bin/kubefold.js')
  return (await promisify(execFile)(process.execPath, [command, 'grade', file, '--exercises', folder])).stdout
}

test('two elements run separate clusters, and one grades and hands in an exercise from the folder of a teacher', async () => {
  const page = await openPage(`
    <kube-fold id="graded" exercise="scale"></kube-fold>
    <kube-fold id="free" preset="one-node" theme="dark" manifests="scale/scene/web.yaml" style="max-width: 44rem">
      <script type="text/yaml">
        apiVersion: v1
        kind: ConfigMap
        metadata:
          name: greeting
      </script>
    </kube-fold>`)
  const graded = await frameOf(page, 'graded')
  const free = await frameOf(page, 'free')
  await waitForText(free, /configmap\/greeting created/)
  await waitForEvent(page, 'graded grade {"done":false')
  expect(await page.evaluate(() => document.activeElement?.tagName)).toBe('BODY')
  await enter(graded, 'kubectl scale deployment web --replicas=3')
  await waitForEvent(page, 'graded grade {"done":true,"score":1,"maxScore":1')
  await enter(free, 'kubectl get deployment web')
  await waitForText(free, /web +1\/1/)
  expect(await graded.locator('.task.met').textContent()).toContain('Scale the Deployment web')
  expect(await free.locator('.upper').isVisible()).toBe(true)
  expect(await free.locator('html').getAttribute('data-theme')).toBe('dark')
  expect(await handIn(graded, '王小明')).toMatch(/Solved +scale\n王小明 +1 +1 +1\n/)
  expect(await graded.locator('.submission [role=status]').textContent()).toContain(
    'kubefold-王小明.json contains 1 exercise',
  )
  expect(await page.evaluate("document.querySelector('#free').exportSolutions('Ada')")).toMatchObject({
    name: 'Ada',
    exercises: ['scale'],
  })
  await page.screenshot({ path: join(SCREENSHOT_DIR, 'embed.png') })
  await page.close()
})

test('an element says which file or attribute is wrong', async () => {
  const page = await openPage(`
    <kube-fold id="file" exercise="missing/" lang="zh-CN"></kube-fold>
    <kube-fold id="preset" preset="two-node"></kube-fold>`)
  await waitForEvent(page, 'missing/exercise.yaml: the server answered with HTTP 404')
  await waitForEvent(page, 'preset error')
  expect(await (await frameOf(page, 'file')).getByRole('alert').textContent()).toContain('无法启动集群')
  expect(await (await frameOf(page, 'preset')).getByRole('alert').textContent()).toContain('unknown preset "two-node"')
  await page.close()
})

test("a page embeds a figure of the course and a teacher's own, and each takes its height", async () => {
  const manual = readFileSync(join(import.meta.dirname, '../../docs/exercise-reference.md'), 'utf8')
  const example = /```yaml\n(apiVersion: kubefold\/v1\nkind: Figure\n[\s\S]*?)```/.exec(manual)![1]!
  writeFileSync(join(folder, 'own.yaml'), example.replace('title: Replicas', 'title: <b>Replicas</b>'))
  writeFileSync(join(folder, 'wrong.yaml'), example.replace('Deployment/web', 'Deployment/shop'))
  const page = await openPage(`<kube-fold id="own" figure="own.yaml"></kube-fold>
    <kube-fold id="course" figure="self-healing" lang="zh-CN"></kube-fold>
    <kube-fold id="wrong" figure="wrong.yaml"></kube-fold><kube-fold id="unknown" figure="nothing"></kube-fold>`)
  await waitForEvent(page, 'own ready')
  await waitForEvent(page, 'course ready')
  await waitForEvent(page, 'wrong.yaml: settings[0].object: there is no')
  await waitForEvent(page, 'the course has no figure')
  const own = await frameOf(page, 'own')
  expect(await own.locator('.live-bar > b').textContent()).toBe('<b>Replicas</b>')
  await own.getByRole('slider').press('End')
  await own.getByText('3 ready Pods').waitFor()
  const frameBox = await page.locator('#own iframe').boundingBox()
  expect(frameBox!.height).toBe(Math.ceil((await own.locator('.live').boundingBox())!.height))
  await (await frameOf(page, 'course')).getByRole('button', { name: '更新网店' }).waitFor()
  await page.screenshot({ path: join(SCREENSHOT_DIR, 'embed-figures.png') })
  await page.close()
})
