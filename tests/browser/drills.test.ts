/** Tests a drill from its link to its post-mortem. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { buildDrill } from '../../exercises/drills/index.ts'
import { DRILL_STRINGS } from '../../lessons/site/features/drills/strings.ts'
import { runCommand, type Site, seriousViolations, startSite, waitForOutput, waitForPrompt } from './site.ts'

let site: Site

beforeAll(async () => {
  site = await startSite()
})

afterAll(() => site.close())

const plain = (text: string): string => text.replaceAll('`', '')

test('a shared drill gives a hint, is solved, and keeps its post-mortem through a reload', async () => {
  const { code, causes, text } = buildDrill('11-alza')
  const [{ title, hints }] = text.en.causes
  const { page, complaints } = await site.open(`/drills/?code=${code}`)
  const prose = page.locator('.drill-room .prose')
  await waitForPrompt(page)
  expect(await page.locator('.pager p').textContent()).toBe(plain(text.en.page))
  await page.locator('.pager-detail', { hasText: 'of the last 20 requests' }).waitFor()
  const rule = prose.getByText(plain(text.en.rules[0]))
  expect(await rule.isVisible()).toBe(false)
  await prose.getByText('Standing rules', { exact: true }).click()
  expect(await rule.isVisible()).toBe(true)
  expect(await prose.textContent()).not.toContain('Services and DNS')
  expect(await prose.textContent()).not.toContain(plain(title))

  await page.locator('.map [data-kind]').first().waitFor({ state: 'attached' })
  expect(await page.locator('.map-pane :is(.act-clock, .map-actor, .act-list li)').count()).toBe(0)

  await page.getByRole('button', { name: 'Hint', exact: true }).click()
  expect(await prose.locator('.hint').textContent()).toBe(plain(hints[0]))

  await runCommand(page, 'echo on-call-$((6 * 7))')
  await page.getByRole('button', { name: 'Check now' }).click()
  await prose.getByText(DRILL_STRINGS.en.unsolved).waitFor()
  // After the fix, the drill checks itself and removes the button.
  for (const line of causes[0].fix) await runCommand(page, line)
  expect(await page.locator('.drill-cause h3').textContent()).toBe(plain(title))
  expect(await page.locator('.post-mortem .verdict').textContent()).toBe('The incident is resolved.')
  expect(await seriousViolations(page)).toEqual([])

  await page.reload()
  await waitForOutput(page, /on-call-42/)
  expect(await page.locator('.drill-cause h3').textContent()).toBe(plain(title))

  await page.getByRole('button', { name: 'All drills' }).click()
  const row = page.getByRole('row', { name: 'Services and DNS' }).getByRole('cell')
  await expect.poll(() => row.allTextContents()).toEqual(['1', '1', '0', 'Good'])
  expect(complaints).toEqual([])
})
