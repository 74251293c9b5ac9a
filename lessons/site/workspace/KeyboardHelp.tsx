/** The dialog with keyboard shortcuts, opened with `?` or from the menu. */
import { useEffect, useRef } from 'preact/hooks'
import type { Language } from '../platform/language.ts'
import { ICONS } from '../ui/icons.tsx'
import type { Strings } from '../ui/strings.ts'

type Shortcuts = readonly (readonly [keys: string, en: string, zh: string])[]

const SHORTCUTS: Shortcuts = [
  ['a … z', 'In a lesson, open the terminal and start a command', '在课程中展开终端并开始输入命令'],
  ['Tab', 'Complete the word; press twice to list candidates', '自动补全；按两次列出候选项'],
  ['↑ ↓', 'Previous or next command', '上一条或下一条命令'],
  ['Ctrl R', 'Search the command history', '搜索历史命令'],
  ['Ctrl A / E', 'Move to the start or end of the line', '移到行首或行尾'],
  ['Alt B / F', 'Move back or forward one word', '向左或向右移动一个单词'],
  ['Ctrl W / U / K', 'Cut a word, to the start, or to the end of the line', '剪切一个单词、剪切到行首或行尾'],
  ['Ctrl Y', 'Paste the text that was cut', '粘贴剪切的内容'],
  ['Ctrl C', 'Interrupt the command, or copy the selection', '中断命令；有选中内容时为复制'],
  ['Ctrl D', 'Send end of input (EOF)', '结束输入（EOF）'],
  ['Ctrl L', 'Clear the screen', '清屏'],
  ['Esc, Tab', 'Move the focus out of the terminal or the editor', '将焦点移出终端或编辑器'],
  ['Alt 1 … 4', 'Go to the lesson, map, terminal or files', '切换到课程、拓扑图、终端或文件'],
  ['Alt P', 'Pause or resume the simulation', '暂停或继续模拟'],
  ['Alt S', 'Advance the simulation by one step', '单步执行模拟'],
  ['← → ↑ ↓', 'Move the focused divider; Enter resets it', '移动获得焦点的分隔条；按 Enter 复位'],
  ['?', 'Show this help', '显示本帮助'],
]

export interface HelpProps {
  readonly strings: Strings
  readonly language: Language
  readonly open: boolean
  readonly close: () => void
}

export function KeyboardHelp({ strings, language, open, close }: HelpProps) {
  const dialog = useRef<HTMLDialogElement>(null)
  useEffect(() => {
    if (open) dialog.current?.showModal()
    else dialog.current?.close()
  }, [open])
  return (
    <dialog ref={dialog} class="help" onClose={close} aria-label={strings.keysHelp}>
      <header>
        <strong>{strings.keysHelp}</strong>
        <button type="button" class="bar-button" aria-label={strings.close} onClick={close}>
          {ICONS.close}
        </button>
      </header>
      <dl>
        {SHORTCUTS.map(([keys, en, zh]) => [
          <dt key={keys}>
            <kbd>{keys}</kbd>
          </dt>,
          <dd key={`${keys}=`}>{language === 'en' ? en : zh}</dd>,
        ])}
      </dl>
    </dialog>
  )
}
