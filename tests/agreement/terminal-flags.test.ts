/** The course's terminal takes each flag of the installed command, or says that the flag needs that command. */
import { expect, test } from 'vitest'
import { CHECK_FLAGS } from '../../cli/check/flags.ts'
import { RISKS_FLAGS } from '../../cli/risks/flags.ts'
import { INSTALLED_FLAGS } from '../../engine/check/terminal/installed-only.ts'
import { runSearchCommand } from '../../engine/check/terminal/search-command.ts'
import { noFiles } from '../../engine/images/file-tree.ts'

test('the terminal knows which flags only the installed command has', () => {
  const usage = runSearchCommand({ argv: ['kubefold'], directory: '/', files: noFiles }).err
  const ownFlags: readonly string[] = usage.match(/--[a-z-]+/g) ?? []
  const flags = Object.keys({ ...CHECK_FLAGS, ...RISKS_FLAGS }).map((name) => `--${name}`)
  expect(INSTALLED_FLAGS).toEqual(flags.filter((flag) => !ownFlags.includes(flag)).sort())
})
