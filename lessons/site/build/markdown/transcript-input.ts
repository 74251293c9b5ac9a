/** A code block plugin that marks the commands and pauses of a `console` block, so that CSS can hide the output and label kubefold's own commands. */
import type { ExpressiveCodePlugin } from '@astrojs/starlight/expressive-code'
import { addClassName } from '@astrojs/starlight/expressive-code/hast'
import { isOwnProgram, programsIn } from '../../session/chinese/own-commands.ts'

export const transcriptInput: ExpressiveCodePlugin = {
  name: 'kubefold-transcript-input',
  hooks: {
    postprocessRenderedLine: ({ codeBlock, line, renderData }) => {
      if (codeBlock.language !== 'console' || !/^(\$ |>( |$)|\+\d)/.test(line.text)) return
      addClassName(renderData.lineAst, 'input')
      if (programsIn(line.text.slice(2)).some(isOwnProgram)) addClassName(renderData.lineAst, 'only-here')
    },
  },
}
