// @ts-check
/** The configuration of code blocks. Expressive Code accepts plugins only from this file. */
import { chineseOutput } from './lessons/site/build/markdown/chinese-output.ts'
import { transcriptInput } from './lessons/site/build/markdown/transcript-input.ts'

export default { plugins: [transcriptInput, chineseOutput] }
