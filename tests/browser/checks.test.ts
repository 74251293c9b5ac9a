/** The workbench of /checks/, and `kubefold check` in a page's terminal. */
import { readFileSync } from 'node:fs'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { deployment } from '../helpers/check-fixtures.ts'
import {
  runCommand,
  type Site,
  seriousViolations,
  startCommand,
  startSite,
  terminalText,
  waitForOutput,
  waitForPrompt,
} from './site.ts'

let site: Site

beforeAll(async () => {
  site = await startSite()
})

afterEach(() => site.closePages())

afterAll(() => site.close())

const press = (page, name) => page.getByRole('button', { name, exact: true }).click()
const finished = (page, outcome) => page.locator(`.search-view[data-status=done][data-outcome=${outcome}]`).waitFor()
const editor = (page, name) => page.getByRole('textbox', { name, exact: true })

test('a question opens a broken example and its repair, and a reload keeps the edits and the result', async () => {
  const { page, complaints } = await site.open('/checks/', { theme: 'light' })
  await page.getByText('Choose another question').click()
  await press(page, 'Can a rollout finish?')
  await press(page, 'Try to break it')
  await finished(page, 'broken')
  await page.locator('.player').waitFor()
  expect(await seriousViolations(page)).toEqual([])
  await press(page, 'Repaired')
  await press(page, 'Try to break it')
  await finished(page, 'held')
  await editor(page, 'manifests.yaml').press('Control+Home')
  await page.keyboard.type('# mine\n')
  await page.reload()
  await page.locator('.search-view[data-stale=true]').waitFor()
  expect(await editor(page, 'manifests.yaml').textContent()).toContain('# mine')
  await press(page, 'Discard my changes')
  await page.locator('.search-view[data-stale=false]').waitFor()
  await press(page, 'Undo')
  await page.getByText('# mine').waitFor()
  expect(complaints).toEqual([])
})

test('a dropped file is checked on a phone', async () => {
  const { page, complaints } = await site.open('/zh-cn/checks/', { width: 390 })
  await editor(page, 'check.yaml').waitFor()
  await page.evaluate(
    (text) => {
      const dataTransfer = new DataTransfer()
      dataTransfer.items.add(new File([text], 'web.yaml'))
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }))
    },
    deployment({ replicas: 1, image: 'nginx:1.27' }),
  )
  await editor(page, 'web.yaml').waitFor()
  await press(page, '尝试打破它')
  await page.locator('.search-view[data-outcome=broken] .player').waitFor()
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
  expect(complaints).toEqual([])
})

test('files of format 1 open', async () => {
  const { page } = await site.open('/favicon.svg')
  await page.evaluate(
    (text) => {
      localStorage.setItem('kubefold.workbench.draft.own', text)
      localStorage.setItem('kubefold.workbench.open', '"own"')
    },
    readFileSync('tests/compatibility/testdata/workbench-1.json', 'utf8'),
  )
  await page.goto(`${site.address}checks/`)
  expect(await editor(page, 'web.yaml').textContent()).toBe('kind: Pod')
})

test("Ctrl-C and Stop end the terminal's search, and a reload shows a finished one without repeating it", async () => {
  const { page, complaints } = await site.open('/playground/', { cores: 2 })
  await waitForPrompt(page)
  const check = (condition) =>
    `{apiVersion: kubefold/v1, kind: Check, metadata: {name: a}, spec: {manifests: [w.yaml], faults: {kinds: [NodeCrash, PodDeletion]}, expect: [{${condition}}]}}`
  await runCommand(page, 'kubectl create deployment web --image=nginx:1.27 --dry-run=client -o yaml > w.yaml')
  await runCommand(
    page,
    `echo '#' | tee a.yaml b.yaml; echo '${check('eventually: ready')}' >> a.yaml; echo '${check('always: ready')}' >> b.yaml`,
  )
  const notice = page.locator('.terminal-search')
  const panel = page.locator('.player-panel')
  for (const stop of [() => page.keyboard.press('Control+C'), () => press(page, 'Stop')]) {
    await startCommand(page, 'kubefold check a.yaml --runs 5000')
    await notice.getByText('Running:').waitFor()
    await notice.getByText('Show the runs').waitFor()
    await stop()
    await notice.getByText('Last search:').waitFor()
    await waitForPrompt(page)
  }
  await startCommand(page, 'kubefold check a.yaml --runs 5000')
  await notice.getByText('Running:').waitFor()
  await press(page, 'Show the runs')
  await page.locator('.search-view[data-status=running] .search-cell').first().waitFor()
  await page.locator('.search-stop').click()
  await page.locator('.search-view[data-status=stopped]').waitFor()
  await waitForPrompt(page)
  // Neither a Check that passes nor a redirected report opens the panel.
  for (const [command, ending] of [
    ['kubefold check a.yaml --runs 6; echo "passed $?"', /passed 0/],
    ['kubefold check b.yaml > report.txt; echo "redirected $?"', /redirected 1/],
  ] as const) {
    await startCommand(page, command)
    await waitForOutput(page, ending)
    await notice.getByText('Last search:').waitFor()
    expect(await panel.count()).toBe(0)
    await waitForPrompt(page)
  }
  await startCommand(page, 'kubefold check b.yaml; echo "exit $?"')
  await waitForOutput(page, /exit 1/)
  await page.locator('.player').waitFor()
  await page.reload()
  await page.getByText('Last search:').waitFor()
  await waitForPrompt(page)
  expect(await terminalText(page)).toContain('1 broken')
  expect(page.workers()).toHaveLength(1)
  await press(page, 'Show the runs')
  await page.locator('.search-view[data-stale=false] .player').waitFor()
  await runCommand(page, 'echo "#" >> w.yaml')
  await page.locator('.search-view[data-stale=true]').waitFor()
  expect(complaints).toEqual([])
})
