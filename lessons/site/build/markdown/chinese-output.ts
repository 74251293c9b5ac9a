/**
 * A code block plugin that shows the output in a Chinese essay as the Chinese terminal does. A translated line keeps its English text in
 * `data-printed`, which the page compares with what the reader's command printed.
 */
import type { ExpressiveCodePlugin } from '@astrojs/starlight/expressive-code'
import { type Element, h, select, selectAll } from '@astrojs/starlight/expressive-code/hast'
import { inChinese } from '../../session/chinese/output.ts'

/** A command, and its output up to the next command or pause. */
const COMMAND_AND_OUTPUT = /^\$ (.*(?:\n>.*)*)((?:\n(?!\$ |\+\d).*)*)/gm

/** In a terminal, a Chinese character takes two columns. The class `wide` does the same for a column of a table. */
const withWideCells = (line: string): (Element | string)[] =>
  line.split(/(\p{sc=Han}+(?= {2}))/u).map((part, at) => (at % 2 === 1 ? h('span.wide', part) : part))

export const chineseOutput: ExpressiveCodePlugin = {
  name: 'kubefold-chinese-output',
  hooks: {
    postprocessRenderedBlock: ({ codeBlock: { code, language, parentDocument }, renderData }) => {
      if (language !== 'console' || !parentDocument?.sourceFilePath?.endsWith('zh-cn.mdx')) return
      const rendered = selectAll('.ec-line', renderData.blockAst)
      for (const { 1: command = '', 2: output = '', index } of code.matchAll(COMMAND_AND_OUTPUT)) {
        const english = output.split('\n').slice(1)
        const lines = rendered.slice((code.slice(0, index) + command).split('\n').length).slice(0, english.length)
        const { text, notes } = inChinese({ command, text: output })
        for (const [at, chinese] of text.split('\n').slice(1).entries()) {
          if (chinese === english[at]) continue
          lines[at]!.properties.dataPrinted = english[at]
          select('.code', lines[at])!.children = [h('span', withWideCells(chinese))]
        }
        lines.at(-1)?.children.push(...notes.map((note) => h('div.output-note', note)))
      }
    },
  },
}
