// @ts-check
/** The configuration of code blocks. Expressive Code accepts plugins only from this file. */
import { chineseOutput } from './lessons/site/build/markdown/chinese-output.ts'
import { transcriptInput } from './lessons/site/build/markdown/transcript-input.ts'
import { yamlIndent } from './lessons/site/build/markdown/yaml-indent.ts'

export default {
  plugins: [transcriptInput, chineseOutput, yamlIndent],
  /**
   * The language of a block's buttons. Starlight would look for it in a folder's name, but here it is the name of the file.
   * @param {{ file: { path: string, url?: URL } }} block
   */
  getBlockLocale: ({ file }) => (/\/zh-cn(\.mdx$|\/)/.test(file.url?.pathname ?? file.path) ? 'zh-CN' : 'en'),
}
