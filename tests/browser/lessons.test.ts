/** Of each module one cluster starts; exercises are graded by what was done in it. */
import { globSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { command, type Site, shows, startSite, waitForPrompt } from './site.ts'

let site: Site

beforeAll(async () => {
  site = await startSite()
})

afterEach(() => site.closePages())

afterAll(() => site.close())

const moduleOf = (file: string | undefined): string | undefined => file?.split('/')[0]

/** The first of each module: that what all of them show is real is tested without a browser. `08-security/39-rbac/en.mdx` → `security/rbac/` */
const FIRST_LESSONS = globSync('[0-9]*/*/en.mdx', { cwd: join(import.meta.dirname, '../../lessons') })
  .sort()
  .filter((file, index, all) => moduleOf(file) !== moduleOf(all[index - 1]))
  .map((file) => file.replace(/(^|\/)\d+-/g, '$1').replace('en.mdx', ''))

test.each(FIRST_LESSONS)('the cluster of %s starts, with what the lesson needs', async (path) => {
  const { page, complaints } = await site.open(`/${path}`, {})
  await waitForPrompt(page)
  await command(page, 'kubectl get nodes')
  await shows(page, /node-1 +Ready/)
  expect(complaints).toEqual([])
})

test('an answer is graded at once, and the lesson counts as solved where lessons are listed', async () => {
  const { page } = await site.open('/networking/services/')
  await waitForPrompt(page)
  await page.locator('.exercise').scrollIntoViewIfNeeded()
  await page.locator('.answer input').fill('till.default')
  await page.locator('.answer button').click()
  await page.locator('.task.met').waitFor()
  await command(page, 'kubectl set selector service shop app=shop')
  await command(page, `kubectl patch service cart -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'`)
  await command(page, 'kubectl expose deployment cart --name=till --port=8080 --target-port=80')
  await page.getByText('Solved. Every task is met.').waitFor()
  await page.goto(site.address)
  await page.locator('.lesson-card .solved').waitFor()
})

test('following the lesson meets the tasks of its exercise', async () => {
  const { page } = await site.open('/pods/your-first-pod/')
  await waitForPrompt(page)
  await command(page, 'kubectl run hello --image=nginx')
  await page.locator('.map .pod.ready').waitFor()
  await page.locator('.exercise').scrollIntoViewIfNeeded()
  await expect.poll(() => page.locator('.task.met').count()).toBe(1)
})

test.each([
  ['networking/ingress/', 'kubectl set selector service news app=news'],
  ['networking/network-policies/', 'kubectl apply -f add-ons/kube-network-policies.yaml'],
])('%s grades what reaches whom', async (path, mends) => {
  const { page, complaints } = await site.open(`/${path}`)
  await waitForPrompt(page)
  await page.locator('.exercise').scrollIntoViewIfNeeded()
  await command(page, mends)
  await expect.poll(() => page.locator('.task.met').count()).toBe(1)
  expect(complaints).toEqual([])
})
