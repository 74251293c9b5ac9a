/** The pictures beside a lesson: they fit a laptop's screen, and use only words that the reader has met. */
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { openPane, openWorkspace, runCommand, SCREENSHOT_DIR, type Site, startSite, waitForPrompt } from './site.ts'

let site: Site
beforeAll(async () => {
  site = await startSite()
})
afterEach(() => site.closePages())
afterAll(() => site.close())

const CREATE_WEB = 'kubectl create deployment web --image=nginx:1.27 --replicas=3'

async function openPictures(path: string, command: string) {
  const opened = await site.open(path, { width: 1440, height: 900, theme: 'light' })
  await waitForPrompt(opened.page)
  await runCommand(opened.page, `${command}; kubectl wait --for=condition=Available deploy/web`)
  await openPane(opened.page, path.startsWith('/zh-cn') ? '图示' : 'Pictures')
  return { ...opened, pane: opened.page.locator('.pictures-pane') }
}

const LAPTOPS = [
  { width: 1280, height: 800 },
  { width: 1366, height: 768 },
  { width: 1440, height: 900 },
]

test('every picture is whole on a laptop, until the reader moves the divider', async () => {
  const command = `kubectl run client --image=nginx:1.27; ${CREATE_WEB}; kubectl expose deploy web --port 80`
  const { page, pane, complaints } = await openPictures('/workloads/deployments/', command)
  const chooser = pane.getByRole('combobox', { name: 'Picture', exact: true })
  const hiddenHeight = () => pane.evaluate((element) => element.scrollHeight - element.clientHeight)
  await chooser.waitFor()
  for (const label of await chooser.locator('option').allTextContents()) {
    await chooser.selectOption({ label })
    await pane.locator('.picture-controls').waitFor({ state: 'attached' })
    for (const size of LAPTOPS) {
      await page.setViewportSize(size)
      await expect.poll(hiddenHeight, { message: `${label} at ${size.width}` }).toBe(0)
    }
  }
  await page.locator('.splitter-upper').press('Home')
  await expect.poll(hiddenHeight).toBeGreaterThan(0)
  expect(complaints).toEqual([])
})

test.each(['', '/zh-cn'])(
  'the timeline of an early lesson in %j has plain words and no step numbers',
  async (locale) => {
    const { page, pane } = await openPictures(`${locale}/pods/your-first-pod/`, CREATE_WEB)
    const laterTerms = /revision|watch|sandbox|binds|修订|沙箱|绑定/i
    await pane.locator('.stepper .primary').click()
    expect(new Set(await pane.locator('svg text:not(.time)').allTextContents())).toEqual(
      new Set(['Deployment', 'ReplicaSet', 'Pod']),
    )
    expect(await pane.locator('.stepper-count').count()).toBe(0)
    expect(await pane.textContent()).not.toMatch(laterTerms)
    await page.screenshot({ path: join(SCREENSHOT_DIR, `plain-timeline${locale.replace('/', '-')}.png`) })
    await pane.locator('.picture-toggle button').last().click()
    expect(await pane.locator('table').textContent()).not.toMatch(laterTerms)
  },
)

test('the timeline of a later lesson, which is not on the core path, names watch events and revisions', async () => {
  const { pane } = await openPictures('/control-plane/life-of-an-apply/', CREATE_WEB)
  await pane.getByRole('combobox', { name: 'Picture', exact: true }).selectOption('timeline')
  await pane.locator('.stepper .primary').click()
  await pane.locator('.stepper-sentence', { hasText: /A watch event .* as revision \d+/ }).waitFor()
})

test('the etcd pane draws equal log indexes in one column', async () => {
  const { page } = await site.open('/control-plane/electing-a-leader/', { width: 1440 })
  await openWorkspace(page)
  await page.locator('.members tbody tr').nth(2).waitFor()
  const [indexes, ...logs] = await page
    .locator('.members tr')
    .evaluateAll((rows) =>
      rows.map((row) => [...row.querySelectorAll('.index, .entry')].map((cell) => cell.getBoundingClientRect().x)),
    )
  expect(logs).toEqual([indexes, indexes, indexes])
})
