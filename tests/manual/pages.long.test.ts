/** Follows README and the quick starts. The other pages are followed every night. */
import { expect, test } from 'vitest'
import { followPages, isFirstPage, PAGES_WITH_COMMANDS } from './pages.ts'

test('each quick start and each worked guide has commands', () => {
  const names = ['start-learn', 'start-check', 'start-test', 'charts', 'operators', 'teaching']
  expect(PAGES_WITH_COMMANDS.map(({ file }) => file)).toEqual(
    expect.arrayContaining(names.map((name) => `docs/${name}.md`)),
  )
})

followPages(PAGES_WITH_COMMANDS.filter(isFirstPage))
