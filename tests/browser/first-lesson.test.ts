/** What a new reader meets: the map, few controls, and a prediction whose answer is hidden. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { openMenu, openPane, runCommand, type Site, startSite, waitForPrompt } from './site.ts'

let site: Site
beforeAll(async () => {
  site = await startSite()
})
afterEach(() => site.closePages())
afterAll(() => site.close())

const LESSON = '/before-the-cluster/what-is-kubernetes/'

test('the first lesson has the map and few controls, and hides an answer until it is asked for', async () => {
  const { page, complaints } = await site.open(LESSON)
  await waitForPrompt(page)
  await page.locator('.map [data-id=control-plane]').waitFor()
  const components = await page.locator('.map [data-kind=Component][data-tone=normal]').allTextContents()
  expect(components).toEqual(
    ['API server', 'etcd', 'Scheduler', 'Controller manager'].map((name) => expect.stringContaining(name)),
  )
  expect(await page.locator('.stage-head button').count()).toBe(0)
  expect(await page.locator('.stage-actions > button').allTextContents()).toEqual(['Undo', 'Wait 30 seconds', 'More'])

  await runCommand(page, 'kubectl get pods')
  await runCommand(page, 'k delete pods --all')
  await runCommand(page, 'k get pods')
  expect(await page.locator('.prediction[open]').count()).toBe(0)
  await page.locator('.prediction summary').click()
  await page.locator('.prediction[open]').waitFor()

  // The shop's window takes a part of the map's width.
  await runCommand(page, 'kubectl apply -f shop/')
  await page.setViewportSize({ width: 1280, height: 768 })
  const narrowName = page.locator('.map .has-small-name .drawing-name', { hasText: 'Controller manager' })
  const isCut = (name: Element) => name.scrollWidth > name.clientWidth || name.scrollHeight > name.clientHeight + 2
  await expect.poll(() => narrowName.evaluate(isCut)).toBe(false)
  expect(complaints).toEqual([])
})

test('the paragraphs of a lesson stand apart', async () => {
  const { page } = await site.open('/before-the-cluster/what-is-kubernetes/')
  const margin = await page
    .locator('.prose p + p')
    .first()
    .evaluate((paragraph) => Number.parseFloat(getComputedStyle(paragraph).marginTop))
  expect(margin).toBeGreaterThanOrEqual(12)
})

test('a picture in the text folds up while the pane of pictures shows it', async () => {
  const { page, complaints } = await site.open('/workloads/deployments/')
  await waitForPrompt(page)
  const picture = page.locator('.prose [data-inline-picture=reconcile]')
  await picture.scrollIntoViewIfNeeded()
  await picture.locator('.picture-body').waitFor()
  await openPane(page, 'Pictures')
  await picture.locator('.picture-body').waitFor({ state: 'hidden' })
  expect(complaints).toEqual([])
})

test.each(['', '/zh-cn'])('an answer in %j is hidden and can be opened without JavaScript', async (locale) => {
  const { context } = await site.open('/no-such-page/')
  const page = await context.browser()!.newPage({ javaScriptEnabled: false })
  await page.goto(new URL(`.${locale}${LESSON}`, site.address).href)
  const block = page.locator('.expressive-code:has(+ .prediction)')
  const output = block.locator('.ec-line', { hasText: 'Running' }).first()
  expect(await block.locator('.ec-line', { hasText: 'delete pods' }).isVisible()).toBe(true)
  expect(await output.isVisible()).toBe(false)
  await page.locator('.prediction summary').press('Enter')
  expect(await output.isVisible()).toBe(true)
})

test("the map names a Deployment's ReplicaSet", async () => {
  const { page } = await site.open(LESSON, { width: 1440, height: 900 })
  await waitForPrompt(page)
  await runCommand(page, 'kubectl create deployment web --image=nginx --replicas=2')
  await (await openMenu(page)).getByLabel('Group Pods by node').uncheck()
  await page.getByLabel('Details on the Map').selectOption('owners')
  expect(await page.locator('.map [data-kind=ReplicaSet]').textContent()).toContain('ReplicaSet')
})
