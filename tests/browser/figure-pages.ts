/** Finds the figures on the built site, and moves their controls. */
import type { Locator, Page } from 'playwright-core'
import { pageIdOf } from '../../exercises/page-id.ts'
import { figureFiles } from '../../lessons/site/features/figures/catalogue.ts'
import { HYDRATED } from './site.ts'

/** `lessons/01-pods/probes/figures/a.yaml` → `pods/probes/` */
const pageOf = (file: string): string => `${pageIdOf(file.replace(/\/figures\/.*$/, ''))}/`

/** The figure in `lessons/pages/` is on the home page, which `home.test.ts` tests. */
const lessonFigures = figureFiles().filter((file) => !file.startsWith('lessons/pages/'))

export const FIGURE_PAGES: readonly string[] = [...new Set(lessonFigures.map(pageOf))]

/** It first unfolds the references that contain one. */
export async function figuresOn(page: Page): Promise<readonly Locator[]> {
  for (const summary of await page.locator('details:not([open]):has([data-figure]) > summary').elementHandles())
    await summary.evaluate((element: HTMLElement) => element.click())
  return page.locator('[data-figure]').all()
}

/** Scrolls to a figure, and waits until the worker has answered it. */
export async function visitFigure(figure: Locator): Promise<void> {
  await figure.evaluate((element) => element.scrollIntoView({ block: 'center' }))
  await figure.locator(`${HYDRATED} .live-bar`).hover()
  await figure.locator('.live:not([data-state=still], [data-state=loading], [data-recorded])').waitFor()
}

export const controlsOf = (figure: Locator): Promise<readonly Locator[]> =>
  figure.locator('.live-setting, .live-actions button').all()

/** Presses a button or chooses another option, with the keyboard. */
export async function moveControl(control: Locator): Promise<void> {
  const input = control.locator('input:is(:checked, [type=range])')
  if ((await input.count()) === 0) return control.press('Enter')
  const isAtEnd = await input.evaluate((element: HTMLInputElement) => element.value === element.max)
  await input.press(isAtEnd ? 'ArrowLeft' : 'ArrowRight')
}
