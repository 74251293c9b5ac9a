// @ts-check
/** The configuration of code blocks. Expressive Code accepts plugins only from this file. */
import { transcriptInput } from './lessons/site/markdown/transcript-input.ts'

export default { plugins: [transcriptInput] }
