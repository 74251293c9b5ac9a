/** A learner writes an invariant, breaks it, repairs it and saves it, and watches the run in which an exercise fails. */
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import {
  openPane,
  runCommand,
  SCREENSHOT_DIR,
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

const press = (page: Page, name: string) => page.getByRole('button', { name }).click()

test('an invariant is written, broken, reloaded, attacked, repaired and saved', async () => {
  const { page, complaints } = await site.open('/playground/')
  await waitForPrompt(page)
  await openPane(page, 'Invariants')
  await press(page, 'Start two web servers')
  await page.getByText('2 web Pods are always ready').waitFor()
  await page.locator('.condition-input .cm-content').click()
  await page.keyboard.type('pods.lab')
  await page.getByRole('option', { name: 'labelled' }).click()
  await page.getByRole('option', { name: 'app=web' }).click()
  await page.keyboard.type("').ready().size()\n")
  await page.locator('.condition-error', { hasText: 'Add a comparison' }).waitFor()
  await page.keyboard.type(' >= 2\n')
  await page.locator('.invariant[data-status=holds]').waitFor()
  await runCommand(page, 'kubectl delete pods -l app=web')
  await page.locator('.invariant[data-status=recovered]').waitFor()

  await page.reload()
  await waitForPrompt(page)
  await openPane(page, 'Invariants')
  await page.locator('.invariant[data-status=recovered]').waitFor()
  await press(page, 'Try to break it')
  await press(page, 'Try the fix')
  await page.getByRole('button', { name: 'Apply the fix' }).waitFor()
  await page.screenshot({ path: `${SCREENSHOT_DIR}/invariant-fix.png` })
  expect(await seriousViolations(page)).toEqual([])
  await press(page, 'Apply the fix')
  await page.locator('.search-view[data-outcome=held]').waitFor()
  await runCommand(page, 'kubectl scale deployment web --replicas=2')
  await page.getByRole('button', { name: 'Search again' }).waitFor()

  await press(page, 'Save as a Check')
  await press(page, 'kubefold check ~/invariants.yaml')
  await waitForOutput(page, /broken/)
  expect(complaints).toEqual([])
})

test('in a lesson, the search starts from its scene and from what the learner has done', async () => {
  const { page, complaints } = await site.open('/networking/flannel/')
  await waitForPrompt(page)
  await runCommand(page, 'kubectl create deployment till --image=nginx:1.27 && kubectl rollout status deployment till')
  await waitForOutput(page, /successfully rolled out/)
  await openPane(page, 'Invariants')
  await page.locator('.condition-input .cm-content').click()
  await page.keyboard.insertText("pods.labelled('app=till').ready().size() >= 1")
  await page.keyboard.press('Enter')
  await page.locator('.invariant[data-status=holds]').waitFor()
  await page.locator('.invariants').getByRole('button', { name: 'Try to break it' }).click()
  await page.locator('.search-view[data-outcome=broken]').waitFor()
  await page.locator('.player-panel .player-moment.is-violation').waitFor()
  await page.screenshot({ path: `${SCREENSHOT_DIR}/invariant-in-lesson.png` })
  expect(complaints).toEqual([])
})

test('an exercise shows the run that failed, and marks a grade that is out of date', async () => {
  const { page, complaints } = await site.open('/workloads/rollouts/')
  await page.locator('.start-exercise').scrollIntoViewIfNeeded()
  await page.locator('.start-exercise button').click()
  await press(page, 'Show me the run that failed')
  await page.locator('.player-panel .player-moment.is-violation').waitFor()
  await page.screenshot({ path: `${SCREENSHOT_DIR}/exercise-run.png` })
  await Promise.all([
    page.locator('.tasks.outdated').waitFor({ state: 'attached' }),
    runCommand(page, 'kubectl get pods'),
  ])
  await page.getByRole('button', { name: 'Repeat the run' }).press('Escape')
  await page.locator('.tasks:not(.outdated)').waitFor()
  expect(complaints).toEqual([])
})
