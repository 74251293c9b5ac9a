/** Types raw terminal input into the focused editor, as key events, so that Vim's commands work too. */
import type { EditorView } from '@codemirror/view'
import { parseInput } from '../../ui/keyboard/keys.ts'

/** Vim's command line reads `keyCode`. */
const KEY_EVENTS: Readonly<Record<string, KeyboardEventInit>> = {
  enter: { key: 'Enter', keyCode: 13 },
  escape: { key: 'Escape', keyCode: 27 },
  backspace: { key: 'Backspace', keyCode: 8 },
  tab: { key: 'Tab' },
  delete: { key: 'Delete' },
  home: { key: 'Home' },
  end: { key: 'End' },
  up: { key: 'ArrowUp' },
  down: { key: 'ArrowDown' },
  left: { key: 'ArrowLeft' },
  right: { key: 'ArrowRight' },
}

export function replayInput(view: EditorView, data: string): void {
  const input = parseInput(data)
  const commandLine = view.dom.querySelector('input')
  /** Returns whether the editor handled the key. */
  const press = (key: KeyboardEventInit): boolean => {
    const event = new KeyboardEvent('keydown', { ...key, bubbles: true, cancelable: true })
    return !(commandLine ?? view.contentDOM).dispatchEvent(event)
  }
  if ('key' in input) {
    const key = input.key.startsWith('ctrl-') ? { key: input.key.slice(-1), ctrlKey: true } : KEY_EVENTS[input.key]
    if (key) press(key)
    if (commandLine && input.key === 'backspace') commandLine.value = commandLine.value.slice(0, -1)
    return
  }
  if (data.length === 1 && press({ key: data })) return
  if (commandLine) commandLine.value += input.text
  else view.dispatch(view.state.replaceSelection(input.text), { userEvent: 'input.type', scrollIntoView: true })
}
