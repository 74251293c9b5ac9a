/** Follows each page of the manual that has commands, as its reader would. `steps.ts` says how a page is read. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { PAGES, README } from '../../lessons/site/build/manual/files.ts'
import { failuresOf } from './follow.ts'
import { stepsOf } from './steps.ts'

export const PAGES_WITH_COMMANDS = [README, ...PAGES]
  .map((file) => ({ file, steps: stepsOf(readFileSync(file, 'utf8')) }))
  .filter(({ steps }) => steps.some(({ kind }) => kind === 'command'))

/** README and the quick starts, which a newcomer reads first. */
export const isFirstPage = ({ file }: { readonly file: string }): boolean =>
  file === README || file.startsWith('docs/start-')

export function followPages(pages: typeof PAGES_WITH_COMMANDS): void {
  test.each(pages)('$file', { timeout: 900_000 }, async ({ file, steps }) => {
    const failures = await failuresOf(steps)
    const report = failures.map(
      ({ step, problem, printed }) => `${file}:${step.line}: ${problem}\nIt printed:\n${printed}`,
    )
    expect(failures.length, report.join('\n')).toBe(0)
  })
}
