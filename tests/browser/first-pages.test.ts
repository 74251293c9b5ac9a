/** What `npm start` serves while it builds the course: the first lesson works, and nothing is lost when the rest arrives. */
import { beforeAll, expect, onTestFinished, test } from 'vitest'
import { serveSite } from '../../cli/course/site-server.ts'
import { STRINGS } from '../../lessons/site/ui/strings.ts'
import { FIRST_PAGES_FOLDER, firstPages } from '../../scripts/build/course.ts'
import { progressPage } from '../../scripts/build/progress-page.ts'
import { fromRoot, update } from '../../scripts/build/targets.js'
import {
  collectErrors,
  contextOptions,
  launchChromium,
  prepareContext,
  runCommand,
  SITE,
  waitForPrompt,
} from './site.ts'

beforeAll(() => update(firstPages), 600_000)

test('the first exercise is solved before the course is built, and is still solved afterwards', async () => {
  const progress = progressPage(() => 'writing the pages')
  progress.publish(fromRoot(FIRST_PAGES_FOLDER))
  const { address, close } = await serveSite(SITE, 0, progress.intercept)
  onTestFinished(close)
  const browser = await launchChromium()
  onTestFinished(() => browser.close())
  const context = await browser.newContext(contextOptions({}))
  await prepareContext(context, {})
  const page = await context.newPage()
  const complaints = collectErrors(page, address)

  await page.goto(`${address}zh-cn/`)
  await page.locator('.primary-action').click()
  await page.locator('.top .language').click()
  await page.getByRole('heading', { name: 'What is Kubernetes?' }).waitFor()
  await waitForPrompt(page)
  await page.locator('.exercise h3').hover()
  await page.getByRole('button', { name: STRINGS.en.startExercise }).click()
  await page.locator('.exercise footer').waitFor()
  await waitForPrompt(page)
  await runCommand(page, 'kubectl scale deployment web --replicas=3')
  await runCommand(page, 'kubectl delete $(kubectl get pods -l app=web -o name | head -n 1)')
  await runCommand(page, 'sleep 10')
  await runCommand(page, 'answer chooses-node kube-scheduler; answer starts-containers kubelet')
  await page.getByText(STRINGS.en.solved).waitFor()
  await page.locator('.lesson-menu summary').click()
  await page.locator('.menu-lessons .solved').waitFor()
  expect(complaints).toEqual([])

  const nextLesson = await context.newPage()
  await nextLesson.goto(`${address}pods/your-first-pod/`)
  await nextLesson.getByRole('heading', { name: 'Building the course' }).waitFor()
  await page.bringToFront()
  await page.locator('site-search [data-open-modal]').click()
  await page.locator('site-search input').fill('readiness probe')

  progress.publish(SITE)
  await progress.follow(Promise.resolve())
  await page.locator('.pagefind-ui__result-link[href*="/pods/probes/"]').first().waitFor()
  await nextLesson.locator('.lesson-page').waitFor()
  await page.goto(address)
  await page.locator('.lesson-card .solved').waitFor()
  expect(complaints).toEqual([])
})
