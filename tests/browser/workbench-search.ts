/** Opens given files on the page /checks/, for the tests and benchmarks of searches. */
import type { Page } from 'playwright-core'
import type { CheckSource } from '../../engine/check/model/runs/run-plan.ts'

export const SEARCH_BUTTON = '.workbench-bar .main'

/** The page then behaves as on a computer with this many cores. */
export async function openInWorkbench(page: Page, address: string, source: CheckSource, cores: number): Promise<void> {
  await page.addInitScript(
    ({ draft, value }) => {
      Object.defineProperty(navigator, 'hardwareConcurrency', { value })
      localStorage['kubefold.workbench.draft.own'] ??= draft
      localStorage['kubefold.workbench.open'] ??= '"own"'
    },
    { draft: JSON.stringify({ format: 'kubefold workbench 1', source }), value: cores },
  )
  await page.goto(new URL('checks/', address).href)
  await page.locator('.cm-content').first().waitFor()
}
