// @ts-check
/** The configuration of code blocks. Expressive Code accepts plugins only from this file. */
import { chineseOutput } from './lessons/site/build/markdown/chinese-output.ts'
import { transcriptInput } from './lessons/site/build/markdown/transcript-input.ts'
import { yamlIndent } from './lessons/site/build/markdown/yaml-indent.ts'

export default { plugins: [transcriptInput, chineseOutput, yamlIndent] }
