/** The pictures of packets, scheduling, storage, resources and access, used with the pointer and the keyboard. */
import type { Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import {
  type OpenedPage,
  openPane,
  runCommand,
  type Site,
  seriousViolations,
  startSite,
  waitForPrompt,
} from './site.ts'

let site: Site
let opened: OpenedPage

beforeAll(async () => {
  site = await startSite()
  opened = await site.open('/networking/services/', { width: 1440, height: 900 })
  await waitForPrompt(opened.page)
  await runCommand(
    opened.page,
    'kubectl create deploy web --image=nginx:1.27 --replicas=3; kubectl expose deploy web --port=80; kubectl rollout status deploy/web',
  )
})
afterAll(() => site.close())

async function showPicture(page: Page, name: string): Promise<Locator> {
  await openPane(page, 'Pictures')
  await page.locator('.pictures-pane select[aria-label="Picture"]').selectOption(name)
  return page.locator(`.pictures-pane [data-picture="${name}"]`)
}

test('the packet path shows the NAT rule, and steps with the keyboard', async () => {
  const picture = await showPicture(opened.page, 'packet-path')
  await picture.getByRole('button', { name: 'nat PREROUTING DNAT' }).click()
  expect(await picture.locator('.packet-rules').textContent()).toContain('-j DNAT')
  expect(await picture.locator('ins').textContent()).toMatch(/^10\.244\./)
  await picture.getByRole('button', { name: 'Previous step' }).press('Enter')
  await picture.getByText('The node end of the veth pair').waitFor()
  expect(await seriousViolations(opened.page)).toEqual([])
})

test('the scheduler matrix follows the cluster', async () => {
  const picture = await showPicture(opened.page, 'scheduler-matrix')
  await picture.getByText('Total').waitFor()
  await runCommand(opened.page, 'kubectl cordon node-2')
  expect(await picture.locator('.matrix-reason').textContent()).toMatch(/node-2.*unschedulable/)
})

test('a cell of the RBAC grid shows the binding, or that there is none', async () => {
  await runCommand(opened.page, 'kubectl create rolebinding jane-views --clusterrole=view --user=jane')
  const picture = await showPicture(opened.page, 'rbac')
  await picture.getByText('jane-views').waitFor()
  await picture.getByRole('button', { name: 'jane, delete: denied' }).click()
  await picture.getByText('jane cannot delete pods').waitFor()
  expect(opened.complaints).toEqual([])
})
