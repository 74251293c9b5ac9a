/** Tests an exam from start to result: switching between questions, persistence across tabs, and scoring. */

import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { readExerciseFolder, variantOf } from '../../cli/exercise/folder.ts'
import { commandsOf } from '../../engine/grading/prose.ts'
import { withVariant } from '../../exercises/scene-names.ts'
import frozen from '../../exercises/versions/frozen.json' with { type: 'json' }
import { currentPreset } from '../../exercises/versions/versions.ts'
import { examStore, newRun, resume, shuffleQuestions } from '../../lessons/site/features/exam/exam.ts'
import { holdWorkers } from './held-workers.ts'
import {
  HYDRATED,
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

afterAll(() => site.close())

const EXERCISES = join(import.meta.dirname, '../../exercises/13-cka')

/** The sitting of these tests, with the variant of each question. */
const VARIANTS = {
  'fix-notready-node': 0,
  'collect-container-logs': 1,
  'create-default-storage-class': 0,
  'expose-services': 2,
}
const QUESTIONS = Object.keys(VARIANTS).map((name) => ({ id: `cka/${name}` }))

const folderOf = (name) => variantOf(readExerciseFolder(join(EXERCISES, name)), VARIANTS[name])

/** Stores a running first attempt with these questions, so that the tests do not depend on the pool. */
async function startExam(page: Page): Promise<void> {
  const pool = Object.entries(VARIANTS).map(([name, variant]) => ({
    preset: withVariant(currentPreset(`exercise:cka/${name}`, frozen), variant),
    domain: 'any',
    points: 1,
    minutes: 1,
    variants: 1,
  }))
  const run = resume(newRun({ size: pool.length, minutes: 120, weights: { any: 100 }, pool }, undefined, true))
  await page.evaluate((text) => localStorage.setItem('kubefold.exam.cka', text), JSON.stringify(examStore.tagged(run)))
  await page.reload()
}

/** The position of a question in the first attempt. */
const placeOf = (name: string): number => shuffleQuestions(QUESTIONS, 1).findIndex(({ id }) => id === `cka/${name}`)

const questionButton = (page: Page, name: string) => page.locator('.question-list button').nth(placeOf(name))

async function openQuestion(page: Page, name: string): Promise<void> {
  await questionButton(page, name).click()
  await questionButton(page, name).and(page.locator('[aria-current]')).waitFor()
  await waitForPrompt(page)
}

/** The commands of the reference solution. */
const SOLUTION = commandsOf(folderOf('collect-container-logs').solution)

test('the button that starts the exam is disabled until its script has loaded', async () => {
  const { context } = await site.open('/no-such-page/')
  const page = await context.browser()!.newPage({ javaScriptEnabled: false })
  await page.goto(new URL('exams/cka/', site.address).href)
  expect(await page.getByRole('button', { name: 'Start the exam' }).isDisabled()).toBe(true)
  await page.close()
  await context.close()
})

test('the exam starts only once its questions are loaded', async () => {
  const { page, context } = await site.open('/exams/cka/')
  await page.locator(`${HYDRATED} .exam-start`).waitFor()
  await page.route('**/exercises/cka/*', (route) => route.abort())
  await page.getByRole('button', { name: 'Start the exam' }).click()
  await page.getByText('the exam has not started').waitFor()
  expect(await page.evaluate(() => localStorage.getItem('kubefold.exam.cka'))).toBeNull()
  await page.unrouteAll()
  await page.getByRole('button', { name: 'Start the exam' }).click()
  expect(await page.getByRole('timer').textContent()).toMatch(/^(2:00:00|1:59:\d\d)$/)
  expect(await page.locator('.question-list button').count()).toBe(17)
  await context.close()
})

test('a fix counts although the question is left at once, also if the time runs out in a closed tab', async () => {
  const { page: first, context, complaints } = await site.open('/exams/cka/')
  await startExam(first)
  await openQuestion(first, 'fix-notready-node')
  await runCommand(first, 'ssh node-2 systemctl enable --now containerd; kubectl uncordon node-2')
  await waitForOutput(first, /uncordoned/)
  await first.getByRole('button', { name: 'Pause' }).first().click()
  await first.getByRole('heading', { name: 'Paused' }).waitFor()
  await first.evaluate(() => {
    const run = JSON.parse(localStorage['kubefold.exam.cka'])
    const seen = [...new Set([...run.seen, 'cka/create-default-storage-class'])]
    localStorage['kubefold.exam.cka'] = JSON.stringify({ ...run, seen, until: Date.now() })
    localStorage['kubefold.session.exams/cka/create-default-storage-class'] = '{"damaged'
  })
  const url = first.url()
  await first.close()

  const page = await context.newPage()
  const releaseGrader = await holdWorkers(page, '"type":"open"')
  await page.goto(url)
  await page.getByRole('progressbar', { name: 'Grading the exam' }).waitFor()
  await page.screenshot({ path: join(SCREENSHOT_DIR, 'exam-grading.png') })
  await releaseGrader()
  await page.getByRole('heading', { name: 'Not passed: 25 of 100 points' }).waitFor()
  expect(await page.locator('.exam-ungraded li').count()).toBe(1)
  expect(
    await page.locator('.question-result > summary').nth(placeOf('create-default-storage-class')).textContent(),
  ).toContain('Not graded')
  expect(await seriousViolations(page)).toEqual([])
  await page.screenshot({ path: join(SCREENSHOT_DIR, 'exam-ungraded.png') })
  expect(complaints).toEqual([])
})

test('a strict exam can be continued in another tab, reviewed and retaken', async () => {
  const { page: first, context, complaints } = await site.open('/exams/cka/')
  await startExam(first)
  await openQuestion(first, 'collect-container-logs')
  await runCommand(first, SOLUTION[0]!)
  await first.getByRole('button', { name: 'Flag' }).click()
  await first.keyboard.press('Alt+2')
  expect(await first.locator('.map, .scrubber, .exam-room .nearest, .exam-room .met').count()).toBe(0)
  expect(await first.getByRole('button', { name: /^(Map|Table|Pictures|Activity|Undo)$/ }).count()).toBe(0)
  expect(await seriousViolations(first)).toEqual([])
  await first.screenshot({ path: join(SCREENSHOT_DIR, 'exam-strict.png') })
  await openQuestion(first, 'create-default-storage-class')

  const page = await context.newPage()
  await page.goto(first.url())
  expect(await page.getByRole('timer').textContent()).toMatch(/^1:5\d:\d\d$/)
  await page.locator('.question-list .flagged').click()
  await first.getByRole('button', { name: 'Continue in this tab' }).waitFor()
  await first.close()
  await waitForOutput(page, /\$ kubectl/)
  await waitForPrompt(page)
  for (const line of SOLUTION.slice(1)) await runCommand(page, line)

  await page.getByRole('button', { name: 'End', exact: true }).click()
  await page.getByRole('button', { name: 'End the exam and see the result' }).click()
  await page.getByRole('heading', { name: 'Not passed: 25 of 100 points' }).waitFor()
  expect(await page.locator('.question-result > summary .met').count()).toBe(1)
  const missed = page.locator('.question-result').nth(placeOf('expose-services'))
  await missed.locator('> summary').click()
  expect(await missed.getByRole('link').getAttribute('href')).toBe('/networking/services/')
  const { solution, prose } = folderOf('expose-services')
  const approach = prose['en.mdx']!.explanation!.approach.replaceAll('`', '')
  expect(await missed.locator('pre:visible').textContent()).toBe(commandsOf(solution).join('\n'))
  expect(await missed.locator('dd:visible').first().textContent()).toBe(approach)
  expect(await seriousViolations(page)).toEqual([])
  await page.screenshot({ path: join(SCREENSHOT_DIR, 'exam-review.png'), fullPage: true })
  await missed.getByRole('button', { name: 'Practise this question' }).click()
  await page.locator('.map').waitFor()
  await page.getByRole('button', { name: 'Grade as in an exam' }).click()
  await page.getByText(/^Score: 0 \/ \d+$/).waitFor()
  await page.locator('.solution > summary').click()
  expect(await page.locator('.solution dd:visible').first().textContent()).toBe(approach)
  await page.screenshot({ path: join(SCREENSHOT_DIR, 'exam-practice.png') })
  await page.getByRole('button', { name: 'Back to the result' }).click()
  await page.getByRole('checkbox', { name: 'Strict mode' }).click()
  await page.evaluate(() => {
    Math.random = () => 0.5
  })
  await page.getByRole('button', { name: 'Retake the exam' }).click()
  await page.getByText('1 of 17').waitFor()
  const { points } = await page.evaluate(() => JSON.parse(localStorage['kubefold.exam.cka']))
  expect(QUESTIONS.filter(({ id }) => id in points)).toEqual([])
  await page.locator('.map').waitFor()
  expect(complaints).toEqual([])
})
