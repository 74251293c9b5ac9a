import { h } from '@astrojs/starlight/expressive-code/hast'
import { expect, test } from 'vitest'
import { yamlIndent } from './yaml-indent.ts'

test.each([
  ['yaml', '    image: nginx', '--indent:4ch'],
  ['yaml', 'spec:', undefined],
  ['console', '    Ready: True', undefined],
])('in a block of %s, the line %j gets the style %s', (language, text, style) => {
  const lineAst = h('div')
  yamlIndent.hooks!.postprocessRenderedLine!({
    codeBlock: { language },
    line: { text },
    renderData: { lineAst },
  } as never)
  expect(lineAst.properties.style).toBe(style)
})
