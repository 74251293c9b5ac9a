/** Tests the map's two views, its symptoms and its keys. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import {
  openMenu,
  openPane,
  runCommand,
  type Site,
  seriousViolations,
  startSite,
  tabTo,
  waitForPrompt,
} from './site.ts'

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
  await (await openMenu(page)).getByLabel('Group Pods by node').uncheck()
  await page.keyboard.press('Escape')
  await page.locator('.map [data-kind=Node]').first().waitFor({ state: 'detached' })
  expect(await page.locator('.map :is(button, select, input):not([tabindex="-1"])').count()).toBe(1)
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

test('after a command, the actors speak in order, can be stepped, and give way to the next command', async () => {
  const { page, complaints } = await site.open('/playground/')
  await waitForPrompt(page)
  await runCommand(page, 'kubectl create deployment web --image=nginx')
  const acting = page.locator('.map-actors .drawing-message[data-state=acting]')
  await page.locator('.map-actors .act-list li', { hasText: 'starts web…' }).waitFor({ state: 'attached' })
  await acting.waitFor({ state: 'detached' })
  const names = await page.locator('.map-actor .drawing-name').allTextContents()
  expect(names).toEqual([
    'Your command',
    'Deployment controller',
    'ReplicaSet controller',
    'Scheduler',
    expect.stringMatching(/^kubelet on/),
  ])
  expect(await page.locator('.map [data-kind=Node]').count()).toBeGreaterThan(0)

  const previous = page.getByRole('button', { name: 'Previous act' })
  await page.keyboard.press('Alt+2')
  await page.locator('.map :focus').waitFor()
  await tabTo(previous)
  for (const number of [5, 4, 3]) {
    await previous.click()
    await expect.poll(() => acting.locator('b').textContent()).toBe(String(number))
  }
  expect(await page.locator('.map [data-kind=Pod]').textContent()).toContain('Pending')
  expect(await page.locator('.step-mark').textContent()).toBe('3')
  expect(await seriousViolations(page)).toEqual([])

  await runCommand(page, 'kubectl get pods')
  await page.locator('.map [data-kind=Pod]', { hasText: 'Ready' }).click()
  expect(await acting.count()).toBe(0)
  const inspector = (await page.locator('.inspector').boundingBox())!
  const map = (await page.locator('.map-pane').boundingBox())!
  expect(map.x + map.width).toBeLessThanOrEqual(inspector.x)
  expect(complaints).toEqual([])
})

test('with reduced motion, the steps are a numbered list beside the present cluster', async () => {
  const { page } = await site.open('/playground/')
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await waitForPrompt(page)
  await runCommand(page, 'kubectl run web --image=nginx')
  const last = page.locator('.map-actors .act-list li', { hasText: 'starts web' })
  await last.waitFor()
  expect((await page.locator('.map-actors .act-list').boundingBox())!.height).toBeGreaterThan(40)
  expect(await last.getAttribute('value')).toBe('3')
  expect(await page.locator('.map-actor, .step-mark').count()).toBe(0)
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
