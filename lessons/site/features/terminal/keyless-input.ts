/**
 * Reads text that reaches the terminal without a key press: from dictation, an emoji picker, or an input method that
 * commits directly. xterm.js ignores such text in its screen reader mode.
 */

/** The key code of any key that an input method handles. */
const INPUT_METHOD_KEY = 229

export function onKeylessInput(textarea: HTMLTextAreaElement, listener: (text: string) => void): void {
  let isFromKey = false
  let pendingReads = 0
  // After a key of an input method and after a composition, xterm.js reads the textarea itself, in a timer.
  const awaitRead = () => {
    pendingReads++
    setTimeout(() => pendingReads--)
  }
  textarea.addEventListener('keydown', ({ keyCode }) => keyCode === INPUT_METHOD_KEY && awaitRead())
  textarea.addEventListener('compositionend', awaitRead)
  textarea.addEventListener('keypress', () => (isFromKey = true))
  textarea.addEventListener('keyup', () => (isFromKey = false))
  textarea.addEventListener('beforeinput', ({ data, inputType, isComposing }) => {
    const isHandled = isFromKey || isComposing || pendingReads > 0
    isFromKey = false
    if (data && inputType === 'insertText' && !isHandled) listener(data)
  })
}
