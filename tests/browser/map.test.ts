/** Tests the map's two views, its symptoms and its keys. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { openMenu, openPane, runCommand, type Site, seriousViolations, startSite, waitForPrompt } from './site.ts'

let site: Site

beforeAll(async () => {
  site = await startSite()
})
afterEach(() => site.closePages())
afterAll(() => site.close())

test('a Service is wired to its Pods, which the keyboard reaches in both views', async () => {
  const { page, complaints } = await site.open('/playground/')
  await waitForPrompt(page)
  await runCommand(page, 'kubectl create deploy web --image=nginx --replicas=2; kubectl expose deploy web --port=80')
  await page.locator('.map [data-kind=Pod][data-tone=normal]').nth(1).waitFor()
  await expect.poll(() => page.locator('.map [data-type=open]').count()).toBe(2)
  expect(await page.locator('.map-pane :is(button, select, input):not([tabindex="-1"])').count()).toBe(1)
  await page.locator('.map [data-kind=Service]').press('ArrowRight')
  expect(await page.locator(':focus').getAttribute('title')).toContain('Deployment web, 2/2 ready')
  await (await openMenu(page)).getByLabel('Details on the Map').selectOption('labels')
  await page.keyboard.press('Escape')
  await expect
    .poll(() => page.locator('.map .drawing-line').allTextContents())
    .toEqual(['selector: app=web', 'app=web'])
  expect(await seriousViolations(page)).toEqual([])

  await (await openMenu(page)).getByLabel('Group Pods by node').check()
  await page.locator('.map [data-kind=Node]').first().waitFor()
  expect(await page.locator('.map [data-kind=Pod]').count()).toBe(2)
  expect(await page.locator('.map [data-kind=Component]').count()).toBe(0)
  await (await openMenu(page)).getByLabel('Show system components').check()
  await page.keyboard.press('Escape')
  await expect.poll(() => page.locator('.map [data-kind=Component]').count()).toBe(4)
  await page.locator('.map [data-id^="pods default/web-"]').first().press('Enter')
  await page.locator('.inspector', { hasText: /web-\w+-\w{5}/ }).waitFor()
  expect(complaints).toEqual([])
})

function cardsOutOfView(map: Element): readonly (string | undefined)[] {
  const pane = map.getBoundingClientRect()
  return [...map.querySelectorAll<HTMLElement>('[data-kind]')].flatMap((card) => {
    const { left, right, top, bottom } = card.getBoundingClientRect()
    return left < pane.left || right > pane.right || top < pane.top || bottom > pane.bottom ? card.dataset.id : []
  })
}

test('a drill shows its symptom in Chinese on a phone, and all of its cards in each window', async () => {
  const { page, complaints } = await site.open('/zh-cn/drills/?code=17-pi14', { width: 390, height: 844 })
  await waitForPrompt(page)
  await openPane(page, '拓扑图')
  await page.locator('.map [data-kind=Service]', { hasText: '没有选中任何 Pod' }).waitFor()
  await page.locator('.map [data-type=failing]').waitFor({ state: 'attached' })
  expect(await page.locator('.map').evaluate((map) => map.scrollWidth > map.clientWidth)).toBe(false)
  expect(await seriousViolations(page)).toEqual([])
  for (const [width, height] of [
    [390, 844],
    [1280, 800],
    [1366, 650],
    [1440, 900],
  ] as const) {
    await page.setViewportSize({ width, height })
    await expect
      .poll(() => page.locator('.map').evaluate(cardsOutOfView), { message: `${width} × ${height}` })
      .toEqual([])
  }
  expect(complaints).toEqual([])
})
