/** The page follows a reader who skips and repeats the steps of an essay. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import {
  runCommand,
  type Site,
  seriousViolations,
  startOver,
  startSite,
  terminalText,
  waitForOutput,
  waitForPrompt,
} from './site.ts'

let site: Site
beforeAll(async () => {
  site = await startSite()
})
afterAll(() => site.close())

test('a skipped step is named, catching up is one step for Undo even after a reload, and a repeat is taken back', async () => {
  const { page, complaints } = await site.open('/pods/your-first-pod/')
  const step = (text: string, state: string) => page.locator(`.command[data-step=${state}]`, { hasText: text }).first()
  await waitForPrompt(page)
  await runCommand(page, 'k  logs web')
  await page.locator('.notices .step-notice', { hasText: 'You have skipped kubectl run web' }).waitFor()
  await step('kubectl run web', 'skipped').waitFor()
  expect(await seriousViolations(page)).toEqual([])
  await page.locator('.terminal-status button').click()
  await page.locator('.why-panel').getByRole('button', { name: 'Catch up and run it again' }).click()
  await step('kubectl logs web', 'done').waitFor()
  await page.getByText('Undo brings back your previous one').waitFor()
  await page.reload()
  await step('kubectl logs web', 'done').waitFor()
  await page.getByRole('button', { name: 'Undo', exact: true }).click()
  await step('kubectl run web', 'skipped').waitFor()

  await page.locator('.command', { hasText: '$ kubectl wait' }).first().getByRole('button').click()
  await step('kubectl wait', 'done').waitFor()
  await runCommand(page, 'k delete pod web')
  await page.locator('.step-notice', { hasText: 'It will be taken back' }).waitFor()
  await runCommand(page, 'kubectl apply -f shop/web-service.yaml')
  await waitForOutput(page, /service\/web created/)
  expect(await terminalText(page)).not.toContain('k delete pod web')

  await page.reload()
  await step('shop/web-service.yaml', 'done').waitFor()
  await startOver(page)
  await step('kubectl run web', 'open').waitFor()

  await waitForPrompt(page)
  await page.locator('.screen.active .xterm-helper-textarea').pressSequentially('vi mine.txt\n')
  await page.locator('.cm-content').waitFor()
  await page.locator('.command-button').first().click()
  await page.locator('.notices', { hasText: 'Close the editor first' }).waitFor()
  expect(complaints).toEqual([])
})
