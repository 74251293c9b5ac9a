/** Browser tests for lessons: one cluster per module must start, and exercises are graded from the cluster state. */
import { globSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { STRINGS } from '../../lessons/site/page/strings.ts'
import { runCommand, type Site, startSite, typeInto, waitForOutput, waitForPrompt } from './site.ts'

let site: Site

beforeAll(async () => {
  site = await startSite()
})

afterEach(() => site.closePages())

afterAll(() => site.close())

const moduleOf = (file: string | undefined): string | undefined => file?.split('/')[0]

/** The first lesson of each module. The transcripts of all lessons are tested without a browser. `08-security/39-rbac/en.mdx` → `security/rbac/` */
const FIRST_LESSONS = globSync('[0-9]*/*/en.mdx', { cwd: join(import.meta.dirname, '../../lessons') })
  .sort()
  .filter((file, index, all) => moduleOf(file) !== moduleOf(all[index - 1]))
  .map((file) => file.replace(/(^|\/)\d+-/g, '$1').replace('en.mdx', ''))

test.each(FIRST_LESSONS)('the cluster of %s starts and has a Ready node', async (path) => {
  const { page, complaints } = await site.open(`/${path}`, {})
  await waitForPrompt(page)
  await runCommand(page, 'kubectl get nodes')
  await waitForOutput(page, /node-1 +Ready/)
  expect(complaints).toEqual([])
})

test('an answer is graded immediately, and the lesson list marks the lesson as solved', async () => {
  const { page } = await site.open('/networking/services/')
  await waitForPrompt(page)
  await page.locator('.exercise h3').hover()
  await typeInto(page.locator('.answer input'), 'till.default')
  await page.locator('.answer button').click()
  await page.locator('.task.met').waitFor()
  await runCommand(page, 'kubectl set selector service shop app=shop')
  await runCommand(page, `kubectl patch service cart -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'`)
  await runCommand(page, 'kubectl expose deployment cart --name=till --port=8080 --target-port=80')
  await page.getByText(STRINGS.en.solved).waitFor()
  await page.goto(site.address)
  await page.locator('.lesson-card .solved').waitFor()
})

test('the commands of a lesson complete a task of its exercise', async () => {
  const { page } = await site.open('/pods/your-first-pod/')
  await waitForPrompt(page)
  await runCommand(page, 'kubectl run hello --image=nginx')
  await page.locator('.exercise h3').hover()
  await expect.poll(() => page.locator('.task.met').count()).toBe(1)
})

test.each([
  ['networking/ingress/', 'kubectl set selector service news app=news'],
  ['networking/network-policies/', 'kubectl apply -f add-ons/kube-network-policies.yaml'],
])('%s grades network connectivity', async (path, fixCommand) => {
  const { page, complaints } = await site.open(`/${path}`)
  await waitForPrompt(page)
  await page.locator('.exercise h3').hover()
  await runCommand(page, fixCommand)
  await expect.poll(() => page.locator('.task.met').count()).toBe(1)
  expect(complaints).toEqual([])
})
