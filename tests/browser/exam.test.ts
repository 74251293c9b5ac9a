/** Tests an exam from start to result: switching between questions, persistence across a reload, and scoring. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { shuffleQuestions } from '../../lessons/site/page/exam.ts'
import { runCommand, type Site, seriousViolations, startSite, waitForPrompt } from './site.ts'

let site: Site

beforeAll(async () => {
  site = await startSite()
})

afterAll(() => site.close())

const QUESTIONS = readdirSync(join(import.meta.dirname, '../../exercises/13-cka')).map((name) => ({
  id: `cka/${name}`,
}))

/** The navigation button of a question in the first attempt. */
const questionButton = (page: Page, name: string) =>
  page.locator('.question-list button').nth(shuffleQuestions(QUESTIONS, 1).findIndex(({ id }) => id === `cka/${name}`))

test('an exam can be started, resumed after a reload, and graded', async () => {
  const { page, complaints: browserErrors } = await site.open('/exams/cka/')
  await page.getByRole('button', { name: 'Start the exam' }).click()
  await questionButton(page, 'observatory').click()
  await page.getByRole('heading', { name: 'The observatory' }).waitFor()
  await waitForPrompt(page)
  await runCommand(page, 'kubectl logs observatory -n hill -c notes | grep comet > comets.txt')
  await page.getByRole('button', { name: 'Flag' }).click()
  expect(await seriousViolations(page)).toEqual([])
  expect(await page.locator('.exam-room .nearest, .exam-room .met').count()).toBe(0)

  await questionButton(page, 'scrolls').click()
  await page.getByRole('heading', { name: 'Room for scrolls' }).waitFor()
  await waitForPrompt(page)
  await page.reload()
  await page.getByRole('heading', { name: 'Room for scrolls' }).waitFor()
  expect(await page.getByRole('timer').textContent()).toMatch(/^1:5\d:\d\d$/)
  await page.locator('.question-list .flagged').click()
  await waitForPrompt(page)
  await runCommand(page, 'kubectl logs observatory -n hill -c dome --previous > dome.txt; wc -l comets.txt')

  await page.getByRole('button', { name: 'End', exact: true }).click()
  await page.getByRole('button', { name: 'End the exam and see the result' }).click()
  await page.getByRole('heading', { name: 'Not passed: 5 of 100 points' }).waitFor()
  await page.getByText('The observatory').click()
  expect(await page.locator('.question-result[open] .task.met').count()).toBe(2)
  expect(await seriousViolations(page)).toEqual([])
  await page.locator('.question-result[open]').getByRole('button', { name: 'Practise this question' }).click()
  await waitForPrompt(page)
  await page.getByRole('button', { name: 'Back to the result' }).click()
  await page.getByRole('button', { name: 'Retake the exam' }).click()
  await page.getByText('1 of 17').waitFor()
  expect(browserErrors).toEqual([])
})
