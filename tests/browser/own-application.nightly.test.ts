/** Follows the promise about the learner's own application, from the files to the download. */

import { readFileSync } from 'node:fs'
import { strFromU8, unzipSync } from 'fflate'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { type PageOptions, type Site, seriousViolations, startSite } from './site.ts'

let site: Site

beforeAll(async () => {
  site = await startSite()
})

afterEach(() => site.closePages())
afterAll(() => site.close())

const TEMPLATE = readFileSync('lessons/12-beyond/your-own-application/scene/app.yaml', 'utf8')
const REPAIRED = `${TEMPLATE}          lifecycle: { preStop: { sleep: { seconds: 5 } } }\n`

async function openLesson(path: string, options: PageOptions) {
  const { page, complaints } = await site.open(`${path}beyond/your-own-application/`, options)
  await page.locator('.promise button:enabled').waitFor()
  const game = page.locator('.stage-promise')
  const press = (name: string) => game.getByRole('button', { name, exact: true }).click()
  const shows = (hasText: string) => game.locator('.player-heading', { hasText }).waitFor()
  const overflow = () =>
    game.evaluate((one) => [one.scrollWidth - one.clientWidth, one.scrollHeight - one.clientHeight])
  return { page, complaints, game, press, shows, overflow }
}

test('the template is broken, repaired after a hint, kept across a reload, and taken home', async () => {
  const { page, complaints, game, press, shows, overflow } = await openLesson('/', { width: 1366, height: 768 })
  await page.locator('.promise button').click()
  await press('Take the template')
  await game.getByRole('button', { name: /^my-app/ }).click()
  await game.locator('.cm-content', { hasText: 'kind: Check' }).waitFor()
  expect(await seriousViolations(page)).toEqual([])
  await press('Attack it')
  await shows('my-app always answers')
  await game.locator('.drawing [aria-haspopup][data-id*=my-app]').first().click()
  await game.getByRole('menuitem', { name: 'Delete' }).click()
  await shows('preStop')
  await press('Repair it')
  await press('Hint')
  await game
    .locator('.promise-hints', { hasText: /the run that failed last passes.*deploy\/app.yaml.*preStop/s })
    .waitFor()
  await game.locator('.cm-content').fill(REPAIRED)
  await page.reload()
  await press('Test the repair')
  await shows('Promise kept')
  await game.getByText('This time the promise held').waitFor()
  expect(await overflow()).toEqual([0, 0])

  const downloading = page.waitForEvent('download')
  await press('Take it home')
  const files = unzipSync(readFileSync(await (await downloading).path()))
  expect(Object.keys(files).sort()).toEqual([
    'my-app/.github/workflows/kubefold.yml',
    'my-app/checks/my-app.yaml',
    'my-app/deploy/app.yaml',
    'my-app/kubefold-cli.tgz',
  ])
  expect(strFromU8(files['my-app/deploy/app.yaml'])).toBe(REPAIRED)
  expect(complaints).toEqual([])
})

test('a dropped file opens the promise on a phone in Chinese, and its mistake is shown in the editor', async () => {
  const { page, complaints, game, press, shows, overflow } = await openLesson('/zh-cn/', { width: 390 })
  const dataTransfer = await page.evaluateHandle(
    (text) => {
      const transfer = new DataTransfer()
      transfer.items.add(new File([text], 'shop.yaml'))
      return transfer
    },
    REPAIRED.replaceAll('my-app', 'shop').replace('nginx:1.27', 'nginx:9.99'),
  )
  await page.dispatchEvent('body', 'drop', { dataTransfer })
  await game.getByRole('button', { name: /^shop/ }).tap()
  await press('攻击它')
  await shows('deploy/shop.yaml:')
  expect((await overflow())[0]).toBe(0)
  await game.locator('.cm-content').fill(REPAIRED.replaceAll('my-app', 'shop'))
  await press('攻击它')
  await press('自动搜索')
  await shows('承诺守住了')
  await game.getByRole('button', { name: '下载带走' }).waitFor()
  expect(await seriousViolations(page)).toEqual([])
  expect(complaints).toEqual([])
})
