/** The dialog with keyboard shortcuts and the map legend, opened with `?` or its button. */
import { useEffect, useRef } from 'preact/hooks'
import type { Language, Strings } from '../page/strings.ts'
import { ICONS } from './icons.tsx'
import { POD_STATE_LABELS } from './MapNodes.tsx'
import { StatusIcon } from './StatusIcon.tsx'

type Shortcuts = readonly (readonly [keys: string, en: string, zh: string])[]

const SHORTCUTS: Shortcuts = [
  ['Tab', 'complete; twice lists what is possible', '补全；按两次列出候选'],
  ['↑ ↓', 'older and newer commands', '上一条、下一条命令'],
  ['Ctrl R', 'search older commands', '搜索历史命令'],
  ['Ctrl A / E', 'begin and end of the line', '行首、行尾'],
  ['Alt B / F', 'a word back, a word forward', '后退、前进一个词'],
  ['Ctrl W / U / K', 'cut a word, to the begin, to the end', '剪切一个词、到行首、到行尾'],
  ['Ctrl Y', 'put back what was cut', '粘贴剪切的内容'],
  ['Ctrl C', 'interrupt; with a selection: copy', '中断；有选中内容时为复制'],
  ['Ctrl D', 'end of input', '输入结束'],
  ['Ctrl L', 'clear the screen', '清屏'],
  ['Esc, Tab', 'leave the terminal', '离开终端'],
  ['Alt 1 … 4', 'lesson, map, terminal, files', '课文、地图、终端、文件'],
  ['Alt P', 'pause and play', '暂停、继续'],
  ['Alt S', 'one step', '单步'],
  ['?', 'this help', '本帮助'],
]

const POD_STATES = ['waiting', 'starting', 'unready', 'ready', 'failing', 'leaving', 'done'] as const

const Legend = ({ strings }: { readonly strings: Strings }) => (
  <ul class="legend" aria-label={strings.legend}>
    {POD_STATES.map((look) => (
      <li key={look}>
        <svg width="16" height="16" viewBox="-8 -8 16 16" aria-hidden="true">
          <StatusIcon health={look} x={0} y={0} size={6} />
        </svg>
        {strings[POD_STATE_LABELS[look]]}
      </li>
    ))}
  </ul>
)

interface HelpProps {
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
      <Legend strings={strings} />
    </dialog>
  )
}
