/** The frame of the pictures, and the timeline, rollout and reconcile pictures, in the playground. */
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { runCommand, type Site, seriousViolations, startSite, waitForPrompt } from './site.ts'

let site: Site
beforeAll(async () => {
  site = await startSite()
})
afterEach(() => site.closePages())
afterAll(() => site.close())

const waitForText = (page: Page, selector: string, hasText: string | RegExp) =>
  page.locator(`.pictures-pane ${selector}`, { hasText }).first().waitFor()

const press = (page: Page, name: string) =>
  page.locator('.pictures-pane').getByRole('button', { name, exact: true }).click()

async function openPictures() {
  const opened = await site.open('/playground/', { width: 1440, height: 1000 })
  await waitForPrompt(opened.page)
  await opened.page.locator('.tabs').getByRole('button', { name: 'Pictures' }).click()
  return opened
}

test('the timeline suggests a command, and steps through its effects by pointer and keyboard', async () => {
  const { page, complaints } = await openPictures()
  await page.locator('.picture-empty button').click()
  await page.locator('.xterm-helper-textarea').press('Enter')
  await waitForText(page, '.timeline-labels', 'kubelet')
  await waitForText(page, '.stepper-sentence', 'Your command creates Deployment demo.')
  await press(page, 'Next')
  await waitForText(page, '.stepper-sentence', 'The Deployment controller creates ReplicaSet')
  await page.keyboard.press('Enter')
  await waitForText(page, '.stepper-sentence', 'The ReplicaSet controller creates Pod')
  expect(await seriousViolations(page)).toEqual([])
  await press(page, 'Text')
  await waitForText(page, 'td', /The scheduler selects node-\d/)
  expect(complaints).toEqual([])
})

test('the charts follow a rollout', async () => {
  const { page, complaints } = await openPictures()
  const chooser = page.getByRole('combobox', { name: 'Picture', exact: true })
  await runCommand(page, 'kubectl create deployment a --image=nginx:1.27')
  await chooser.selectOption('reconcile')
  await waitForText(page, '.stepper-sentence', 'nothing to do')
  await chooser.selectOption('rollout')
  await runCommand(page, 'kubectl rollout restart deploy/a')
  await waitForText(page, '.rollout-summary', 'Revision 2 took')
  expect(await seriousViolations(page)).toEqual([])
  expect(complaints).toEqual([])
})
