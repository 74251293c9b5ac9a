/** The acts of a figure's actors: their order, the buttons that step through them, and their list. */
import type { Locator } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { visitFigure } from './figure-pages.ts'
import { holdWorkers } from './held-workers.ts'
import { HYDRATED, recordTexts, type Site, seriousViolations, startSite } from './site.ts'

let site: Site

beforeAll(async () => {
  site = await startSite()
})

afterEach(() => site.closePages())

afterAll(() => site.close())

const LESSON = '/before-the-cluster/what-is-kubernetes/'
const ACTING = '.drawing-message[data-state=acting]'
const CRASH_ACTS = ['1 sees that web has crashed', '2 it crashed: restarts web']

const waitForState = (figure: Locator, state: string): Promise<void> =>
  figure.locator(`.live[data-state=${state}]`).waitFor()

/** Presses a step button, and waits until the figure has paused at these acts. */
async function expectStep(figure: Locator, name: string, acts: readonly string[]): Promise<void> {
  await figure.getByRole('button', { name }).press('Enter')
  const shown = async () => [
    await figure.locator('.live').getAttribute('data-state'),
    ...(await figure.locator(ACTING).allTextContents()),
  ]
  await expect.poll(shown).toEqual(['paused', ...acts])
}

test('the acts play in order, and the reader steps back from the end to their cause and forward again', async () => {
  const { page, complaints } = await site.open(LESSON)
  const figure = page.locator('[data-figure=one-container]')
  await visitFigure(figure)
  const played = await recordTexts(page, `[data-figure=one-container] ${ACTING}`)
  await figure.getByLabel('Always').click()
  await waitForState(figure, 'finished')
  expect(await played()).toEqual(CRASH_ACTS)
  expect(await figure.getByRole('button', { name: 'Next act' }).getAttribute('aria-disabled')).toBe('true')

  await expectStep(figure, 'Previous act', [CRASH_ACTS[1]!])
  await expectStep(figure, 'Previous act', [CRASH_ACTS[0]!])
  expect(await seriousViolations(page)).toEqual([])
  await expectStep(figure, 'Previous act', [])
  expect(await figure.locator('[data-kind=Pod]').textContent()).toContain('Error')
  expect(await figure.getByRole('button', { name: 'Previous act' }).getAttribute('aria-disabled')).toBe('true')
  await expectStep(figure, 'Next act', [CRASH_ACTS[0]!])
  await expectStep(figure, 'Next act', [CRASH_ACTS[1]!])
  await figure.getByRole('button', { name: 'Next act' }).press('Enter')
  await waitForState(figure, 'finished')
  expect(complaints).toEqual([])
})

test('a step forward before the engine has answered runs the cluster until its next act', async () => {
  const { page, complaints } = await site.open(LESSON)
  const release = await holdWorkers(page, 'One container')
  await page.reload()
  const figure = page.locator('[data-figure=one-container]')
  await figure.scrollIntoViewIfNeeded()
  await figure.locator(HYDRATED).getByLabel('Always').click()
  await figure.getByRole('button', { name: 'Next act' }).press('Enter')
  await waitForState(figure, 'loading')
  await release()
  await waitForState(figure, 'paused')
  expect(await figure.locator('[data-kind=Pod]').textContent()).toContain('Error')
  for (const act of CRASH_ACTS) await expectStep(figure, 'Next act', [act])
  expect(complaints).toEqual([])
})

test('with reduced motion, the acts are a numbered list that moves no control, and nothing is animated', async () => {
  const { page, complaints } = await site.open('/favicon.svg', { width: 390, height: 844 })
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.goto(site.address + LESSON.slice(1))
  const figure = page.locator('[data-figure=stopped-scheduler]')
  await figure.evaluate((element) => element.scrollIntoView({ block: 'center' }))
  const controls = figure.locator(HYDRATED).locator('button:visible, input')
  await controls.first().waitFor()
  const places = () =>
    controls.evaluateAll((all) =>
      all.map((one) => one.getBoundingClientRect().top - one.closest('.live')!.getBoundingClientRect().top),
    )
  const before = await places()
  const list = figure.locator('.act-list')
  expect(await list.getAttribute('aria-live')).toBe('off')
  await figure.getByLabel('Running', { exact: true }).click()
  await figure.getByRole('slider').press('ArrowRight')
  await expect
    .poll(() => list.getByRole('listitem').allTextContents())
    .toEqual([
      expect.stringMatching(/^Controller: .*creates web B/),
      expect.stringMatching(/^Scheduler: .*web B/),
      expect.stringMatching(/^kubelet \(node-\d\): .*web B/),
      expect.stringMatching(/^kubelet \(node-\d\): starts web B/),
    ])
  expect((await list.boundingBox())!.height).toBeGreaterThan(50)
  expect(await list.getAttribute('aria-live')).toBe('polite')
  expect(await places()).toEqual(before)
  const movements = await figure.evaluate(
    (element) => element.getAnimations({ subtree: true }).filter((one) => !(one instanceof CSSTransition)).length,
  )
  expect(movements).toBe(0)
  expect(await seriousViolations(page)).toEqual([])
  expect(complaints).toEqual([])
})
