/** Tests "Why?" and `hint` in the playground, an exercise, a drill and an exam. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { buildDrill } from '../../exercises/drills/index.ts'
import {
  HYDRATED,
  openMenu,
  runCommand,
  type Site,
  seriousViolations,
  startSite,
  waitForOutput,
  waitForPrompt,
} from './site.ts'

let site: Site

beforeAll(async () => {
  site = await startSite()
})

afterEach(() => site.closePages())
afterAll(() => site.close())

const hasFocus = (locator) => locator.evaluate((element) => element === document.activeElement)

test('an unhealthy Deployment is explained by keyboard, and the panel closes after the repair', async () => {
  const { page, complaints } = await site.open('/playground/')
  await waitForPrompt(page)
  await runCommand(page, 'kubectl create deployment web --image=ngnix')
  await (await openMenu(page)).getByLabel('Group Pods by node').uncheck()
  await page.keyboard.press('Escape')
  const mark = page.getByRole('button', { name: 'Why? Deployment default/web: unhealthy' })
  const panel = page.getByRole('dialog', { name: 'Why? Deployment web' })
  await mark.press('Enter')
  await panel.getByRole('status').getByText('ngnix').first().waitFor()
  expect(await hasFocus(panel)).toBe(true)
  expect(await panel.locator('.why-fix p').first().isVisible()).toBe(false)
  await panel.getByText('Show a suggestion').first().click()
  expect(await panel.locator('.why-fix p').first().textContent()).toContain('nginx')
  expect(await seriousViolations(page)).toEqual([])
  await page.keyboard.press('Escape')
  await expect.poll(() => hasFocus(mark)).toBe(true)

  await mark.click()
  await panel.locator('.why-evidence button').first().click()
  await waitForOutput(page, /\$ kubectl (get|describe) /)
  await page.keyboard.press('Enter')
  await runCommand(page, 'kubectl set image deployment/web ngnix=nginx')
  await panel.waitFor({ state: 'detached' })
  expect(complaints).toEqual([])
})

test('a failed command offers "Why?" on a phone in Chinese, without moving the terminal', async () => {
  const { page, complaints } = await site.open('/zh-cn/playground/', { width: 390, height: 844, theme: 'light' })
  await waitForPrompt(page)
  await runCommand(page, 'true')
  const box = await page.locator('.screen.active').boundingBox()
  await runCommand(page, `kubectl apply -f '<b>x.yaml'`)
  const offer = page.locator('.terminal-status').getByRole('button', { name: '为什么？' })
  await offer.waitFor()
  expect(await page.locator('.screen.active').boundingBox()).toEqual(box)
  expect(await hasFocus(page.locator('.xterm-helper-textarea'))).toBe(true)
  await offer.click()
  await page.locator('.why-cause', { hasText: '<b>x.yaml' }).waitFor()
  await runCommand(page, 'kubectl get podz')
  await offer.click()
  await page.locator('.why-cause', { hasText: 'podz' }).waitFor()
  expect(await page.locator('.why-panel a').first().getAttribute('href')).toMatch(/^\/zh-cn\//)
  expect(await seriousViolations(page)).toEqual([])
  await runCommand(page, 'kubectl get nodes')
  await page.locator('.why-cause', { hasText: 'podz' }).waitFor()
  await runCommand(page, 'kubectl get pods -A')
  await page.locator('.why-panel').waitFor({ state: 'detached' })
  expect(complaints).toEqual([])
})

test('hint shows the same hint in the terminal and in the exercise, which need not be in view', async () => {
  const { page } = await site.open('/pods/your-first-pod/')
  await page.locator('.start-exercise button').click()
  await page.locator('.activities').getByRole('button', { name: 'Exercise', pressed: true }).waitFor()
  await page.evaluate(() => scrollTo(0, 0))
  await page.reload()
  await page.getByRole('button', { name: 'Hint', exact: true }).first().waitFor()
  await waitForPrompt(page)
  await runCommand(page, 'hint')
  const output = await waitForOutput(page, /Hint for task 1: /)
  const letters = (text) => text.replace(/[\s`]/g, '')
  expect(letters(output)).toContain(letters(await page.locator('.task .hint').textContent()))
})

test('in a drill, why counts once, and a reload does not refund it', async () => {
  const { page, complaints } = await site.open(`/drills/?code=${buildDrill('11-alza').code}`)
  await waitForPrompt(page)
  await runCommand(page, 'kubectl get podz')
  await page.locator('.terminal-status button').click()
  await page.getByRole('button', { name: 'Use a hint and show the cause' }).waitFor()
  expect(await page.locator('.why-cost').textContent()).not.toContain('Counted')
  await runCommand(page, 'why')
  await waitForOutput(page, /This counted as one hint/)
  await runCommand(page, 'why')
  await page.reload()
  await waitForPrompt(page)
  expect(await page.locator('.why-cost').textContent()).toContain('Counted so far: 1.')
  expect(complaints).toEqual([])
})

test('an exam has no why until its review', async () => {
  const { page } = await site.open('/exams/cka/')
  await page.locator(`${HYDRATED} .exam-start`).getByRole('button', { name: 'Start the exam' }).click()
  await waitForPrompt(page)
  await runCommand(page, 'why; echo why=$?; hint; echo hint=$?; kubectl get podz')
  await waitForOutput(page, /why=1[\s\S]*hint=1[\s\S]*resource type/)
  expect(await page.getByRole('button', { name: 'Why?' }).count()).toBe(0)

  await page.locator('.exam-bar > button').last().click()
  await page.locator('.exam-end button.main').click()
  await page.locator('.question-result > summary').first().click()
  await page.locator('.question-result[open] > button').click()
  await waitForPrompt(page)
  await runCommand(page, 'kubectl get podz')
  await page.locator('.terminal-status button').click()
  await page.locator('.why-cause', { hasText: 'podz' }).waitFor()
})
