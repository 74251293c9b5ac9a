/** Vim keys for the editor, with the commands that write and quit. Loaded only when `vi` is used. */
import type { Extension } from '@codemirror/state'
import { Facet } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { Vim, vim } from '@replit/codemirror-vim'

export interface VimHost {
  /** Returns false if the file could not be saved. */
  readonly save: () => boolean
  readonly quit: () => void
  readonly isDirty: () => boolean
  readonly messages: { readonly unsaved: string; readonly noArguments: string }
}

const hostFacet = Facet.define<VimHost>()

/** Returns an error message if the command is refused. */
type ExCommand = (host: VimHost, isForced: boolean) => string | undefined

const write: ExCommand = (host) => void host.save()
const writeAndQuit: ExCommand = (host) => void (host.save() && host.quit())
const quit: ExCommand = (host, isForced) => (host.isDirty() && !isForced ? host.messages.unsaved : void host.quit())
const exit: ExCommand = (host) => (host.isDirty() ? writeAndQuit : quit)(host, false)

const COMMANDS: readonly (readonly [name: string, abbreviation: string, command: ExCommand])[] = [
  ['write', 'w', write],
  ['wall', 'wa', write],
  ['wq', 'wq', writeAndQuit],
  ['wqall', 'wqa', writeAndQuit],
  ['xit', 'x', exit],
  ['xall', 'xa', exit],
  ['quit', 'q', quit],
  ['qall', 'qa', quit],
]

for (const [name, abbreviation, command] of COMMANDS)
  Vim.defineEx(name, abbreviation, (editor, { argString = '' }) => {
    const host = (editor.cm6 as EditorView).state.facet(hostFacet)[0]!
    const argument = argString.trim()
    const error = argument === '' || argument === '!' ? command(host, argument === '!') : host.messages.noArguments
    if (error === undefined) return
    const message = Object.assign(document.createElement('div'), { className: 'cm-vim-message', role: 'alert' })
    message.textContent = error
    editor.openNotification(message, { bottom: true, duration: 5000 })
  })

Vim.map('ZZ', ':x<CR>', 'normal')
Vim.map('ZQ', ':q!<CR>', 'normal')

const THEME = EditorView.theme({
  '.cm-panels': { backgroundColor: 'var(--shade)', color: 'var(--ink)', borderColor: 'var(--line)' },
  '.cm-vim-panel': { fontFamily: 'var(--mono)' },
  '.cm-vim-message': { color: 'var(--failing) !important' },
  '&.cm-focused .cm-fat-cursor': { background: 'var(--accent) !important', color: 'var(--accent-ink) !important' },
  '&:not(.cm-focused) .cm-fat-cursor': { outlineColor: 'var(--accent) !important' },
})

export const vimMode = (host: VimHost): Extension => [vim({ status: true }), hostFacet.of(host), THEME]
