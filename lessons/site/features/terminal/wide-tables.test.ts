/** The layout of output on a narrow screen. */
import { expect, test } from 'vitest'
import { tableWidth, wrapExceptTables } from './wide-tables.ts'

test('tables keep their rows, and other text wraps by cells', () => {
  const text = 'NAME   IMAGE\r\nweb\tdeployed\r\n\x1b[31mnot found\x1b[0m\r\n没有找到\r\n'
  expect(tableWidth(text)).toBe(16)
  expect(wrapExceptTables(text, 6)).toBe(
    'NAME   IMAGE\r\nweb\tdeployed\r\n\x1b[31mnot fo\r\nund\x1b[0m\r\n没有找\r\n到\r\n',
  )
})
