/** A code block plugin that tells CSS how far each line of YAML is indented, so that a wrapped line stays inside its parent field. */
import type { ExpressiveCodePlugin } from '@astrojs/starlight/expressive-code'
import { setInlineStyle } from '@astrojs/starlight/expressive-code/hast'

export const yamlIndent: ExpressiveCodePlugin = {
  name: 'kubefold-yaml-indent',
  hooks: {
    postprocessRenderedLine: ({ codeBlock, line, renderData }) => {
      const indent = line.text.search(/\S/)
      if (codeBlock.language === 'yaml' && indent > 0) setInlineStyle(renderData.lineAst, '--indent', `${indent}ch`)
    },
  },
}
