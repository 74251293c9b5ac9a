/** A code block plugin that marks the commands and pauses of a `console` block, so that CSS can hide the output. */
import type { ExpressiveCodePlugin } from '@astrojs/starlight/expressive-code'
import { addClassName } from '@astrojs/starlight/expressive-code/hast'

export const transcriptInput: ExpressiveCodePlugin = {
  name: 'kubefold-transcript-input',
  hooks: {
    postprocessRenderedLine: ({ codeBlock, line, renderData }) => {
      if (codeBlock.language === 'console' && /^(\$ |>( |$)|\+\d)/.test(line.text))
        addClassName(renderData.lineAst, 'input')
    },
  },
}
