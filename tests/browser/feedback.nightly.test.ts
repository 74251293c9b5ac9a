/** Tests the explanation of a mistake in the editor, and the cause under a task that is not met. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { runCommand, type Site, startSite, waitForPrompt } from './site.ts'

let site: Site

beforeAll(async () => {
  site = await startSite()
})

afterEach(() => site.closePages())
afterAll(() => site.close())

test('a task names the wrong image, and that it does not exist', async () => {
  const { page, complaints } = await site.open('/pods/your-first-pod/')
  await page.locator('.start-exercise button').click()
  await page.getByRole('button', { name: 'Hint', exact: true }).first().waitFor()
  await waitForPrompt(page)
  expect(await page.locator('.task .nearest').count()).toBe(0)
  await runCommand(page, 'kubectl run hello --image=ngnix')
  await page.locator('.task .nearest > span', { hasText: /the task asks for nginx\. .*ngnix does not exist/ }).waitFor()
  expect(await page.locator('.task .nearest').count()).toBe(await page.locator('.task:not(.met)').count())
  expect(complaints).toEqual([])
})

test('the editor marks the line of a mistake, and explains it in the language of the page', async () => {
  const { page, complaints } = await site.open('/zh-cn/playground/')
  await waitForPrompt(page)
  const manifest = String.raw`apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\nspec:\n  containers:\n  - name: a\n  image: nginx\n`
  await runCommand(page, `printf '${manifest}' > a.yaml`)
  await page.keyboard.type('nano a.yaml\n')
  await page.locator('.problems', { hasText: '它属于上面的容器' }).waitFor()
  expect(await page.locator('.cm-lintRange-error').allTextContents()).toContain('image: nginx')
  await page.locator('.cm-lint-marker-error').hover()
  expect(await page.locator('.cm-diagnostic code').first().textContent()).toBe('image')
  expect(complaints).toEqual([])
})
