/** Makes the errors and the JSON of the command safe to print. */
import { printableLines, withoutWorkflowCommand } from '../../engine/std/printable.ts'

export { printable, printableLines, withoutWorkflowCommand } from '../../engine/std/printable.ts'

/** An error may quote an untrusted file. Colours cannot be told from the file's own escape sequences, so an error has none. */
export const errorText = (message: string): string => printableLines(message).map(withoutWorkflowCommand).join('\n')

/** JSON whose strings have the same values, but cannot act on a terminal or a CI runner. */
export const jsonText = (value: unknown, indent = 2): string =>
  JSON.stringify(value, null, indent).replace(
    /[\u007f-\u009f\u2028\u2029]|#(?=#(vso)?\[)/gi,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
