/** Browser tests for lessons: one cluster per module must start, and exercises are graded from the cluster state. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest'
import { linkFor } from '../../lessons/shared/share-link.ts'
import { STRINGS } from '../../lessons/site/ui/strings.ts'
import { LESSON_PAGES } from './lesson-pages.ts'
import { sharedTab } from './shared-tab.ts'
import {
  chooseInMenu,
  confirmStartOver,
  openWorkspace,
  runCommand,
  type Site,
  startOver,
  startSite,
  terminalText,
  typeInto,
  waitForOutput,
  waitForPrompt,
} from './site.ts'

let site: Site

beforeAll(async () => {
  site = await startSite()
})

afterEach(() => site.closePages())

afterAll(() => site.close())

const moduleOf = (file: string | undefined): string | undefined => file?.split('/')[0]

/** The first lesson of each module. The transcripts of all lessons are tested without a browser. */
const FIRST_LESSONS = LESSON_PAGES.filter((path, index, all) => moduleOf(path) !== moduleOf(all[index - 1]))

describe('the first lesson of each module', () => {
  const visit = sharedTab()

  test.each(FIRST_LESSONS)('the cluster of %s starts and has a Ready node', async (path) => {
    const { page, complaints } = await visit(path)
    await waitForPrompt(page)
    await runCommand(page, 'kubectl get nodes')
    await waitForOutput(page, /node-1 +Ready/)
    expect(complaints).toEqual([])
  })
})

async function startExercise(page: Page): Promise<void> {
  await waitForPrompt(page)
  await page.locator('.exercise h3').hover()
  await page.getByRole('button', { name: STRINGS.en.startExercise }).click()
  await page.locator('.exercise footer').waitFor()
  await waitForPrompt(page)
}

test.each([
  ['/control-plane/life-of-an-apply/', '[data-kind=Component][data-tone=bad]'],
  ['/troubleshooting/usage-logs-signals/', '.drawing-line[data-ink=bad]'],
])('the exercise of %s shows the map, which has its answers, only on request', async (path, answer) => {
  const { page } = await site.open(path)
  await waitForPrompt(page)
  await page.locator('.stage .map').waitFor()
  await startExercise(page)
  await page.getByText(STRINGS.en.mapRevealsAnswers).waitFor()
  expect(await page.locator('.stage .map').count()).toBe(0)
  await page.getByRole('button', { name: STRINGS.en.showMapAnyway }).press('Enter')
  await page.locator(`.map-pane:focus ${answer}`).first().waitFor()
})

test('an answer is graded immediately, and the lesson list marks the lesson as solved', async () => {
  const { page } = await site.open('/networking/services/')
  await startExercise(page)
  await typeInto(page.locator('.answer input'), 'cart-api.default')
  await page.locator('.answer button').click()
  await page.locator('.task.met').waitFor()
  await runCommand(page, 'kubectl set selector service web app=web')
  await runCommand(page, `kubectl patch service web -p '{"spec":{"type":"NodePort"}}'`)
  await runCommand(page, `kubectl patch service cart -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'`)
  await runCommand(page, 'kubectl expose deployment cart --name=cart-api --port=8080 --target-port=80')
  await page.getByText(STRINGS.en.solved).waitFor()
  await page.goto(site.address)
  await page.locator('.lesson-card .solved').waitFor()
  await page.locator('.lesson-menu summary').click()
  await page.locator('.menu-lessons .solved').waitFor()
})

test('a task is met when the cluster changes later, without a command or a write to the API', async () => {
  const { page } = await site.open('/networking/services/')
  await startExercise(page)
  await runCommand(page, `kubectl patch service cart -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'`)
  await page.locator('.task.met').waitFor()
  // kube-proxy waits a second between two updates, so it has not applied the second one when the command ends.
  await chooseInMenu(page, 'Pause')
  await runCommand(page, 'kubectl set selector service web app=web')
  await runCommand(page, 'kubectl expose deployment cart --name=cart-api --port=8080 --target-port=80')
  await page.locator('.tasks:not(.outdated)').waitFor()
  const task = page.locator('.task').nth(2)
  expect(await task.getAttribute('class')).toContain('pending')
  await page.locator('.time-bar [aria-label=Play]').click()
  await task.and(page.locator('.met')).waitFor()
})

test.each(['', '/zh-cn'])(
  'the menu of %s/ lists the lessons when it opens, and marks the current one',
  async (root) => {
    const { page } = await site.open(`${root}/pods/probes/`)
    await page.locator('.lesson-menu summary').click()
    expect(await page.locator('.menu-lessons [aria-current=page]').getAttribute('href')).toBe(`${root}/pods/probes/`)
    expect(await page.locator('.menu-lessons a').count()).toBeGreaterThan(60)
  },
)

const clusterOf = (page: Page) => page.locator('.activities [aria-pressed=true]').textContent()

test('a lesson and its exercise have separate clusters, sessions and links', async () => {
  const { page, complaints } = await site.open('/pods/life-and-death/')
  await waitForPrompt(page)
  expect(await terminalText(page)).not.toContain('kubectl')
  await runCommand(page, 'echo in-lesson')
  await startExercise(page)
  expect(await terminalText(page)).not.toMatch(/kubectl|in-lesson/)
  await runCommand(page, 'echo in-exercise')
  const saved = await page.evaluate(() => localStorage['kubefold.session.pods/life-and-death/exercise'])

  await page.locator('.command-button').first().click()
  await waitForOutput(page, /in-lesson[\s\S]*kubectl/)
  expect(await clusterOf(page)).toBe(STRINGS.en.lessonCluster)

  await page.goto(await linkFor(JSON.parse(saved), page.url()))
  await page.reload()
  await waitForOutput(page, /in-exercise/)
  expect(await clusterOf(page)).toBe(STRINGS.en.exerciseCluster)
  await startOver(page)
  await page.getByRole('button', { name: STRINGS.en.lessonCluster }).click()
  await waitForOutput(page, /in-lesson/)
  expect(await page.evaluate(() => localStorage['kubefold.session.pods/life-and-death/exercise'])).toBeUndefined()
  expect(complaints).toEqual([])
})

test('a session of an earlier scene goes on with its tasks, until the user starts over', async () => {
  const fixture = join(import.meta.dirname, '../compatibility/testdata/browser-storage-1.json')
  const { page, complaints } = await site.open('/left-out/')
  const { sessionStorage: stored } = JSON.parse(readFileSync(fixture, 'utf8'))
  await page.evaluate((entries) => void Object.assign(localStorage, entries), stored)
  await page.goto(`${site.address}pods/your-first-pod/`)
  await openWorkspace(page)
  await waitForOutput(page, /pod\/hello-too created/)
  await page.locator('.exercise h3').hover()
  await page.locator('.task.met').first().waitFor()
  await page
    .locator('.notice', { hasText: STRINGS.en.outdated })
    .getByRole('button', { name: STRINGS.en.startOver })
    .click()
  await confirmStartOver(page)
  await page.getByRole('button', { name: STRINGS.en.startExercise }).waitFor()
  await waitForPrompt(page)
  expect(await terminalText(page)).not.toContain('hello-too')
  expect(complaints).toEqual([])
})

test.each([
  ['networking/ingress/', 'kubectl set selector service blog app=blog'],
  ['networking/network-policies/', 'kubectl apply -f add-ons/kube-network-policies.yaml'],
])('%s grades network connectivity', async (path, fixCommand) => {
  const { page, complaints } = await site.open(`/${path}`)
  await startExercise(page)
  await runCommand(page, fixCommand)
  await expect.poll(() => page.locator('.task.met').count()).toBe(1)
  expect(complaints).toEqual([])
})
