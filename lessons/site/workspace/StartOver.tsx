/** The button that discards a session, with the reader's files. */
import type { JSX } from 'preact'
import { pageLanguage } from '../platform/language.ts'
import { startOver } from '../session/workspace-session.ts'
import { ConfirmButton } from '../ui/ConfirmButton.tsx'
import { MENU_STRINGS } from './menu-strings.ts'

export const StartOver = ({ label }: { readonly label: string }): JSX.Element => (
  <ConfirmButton label={label} {...MENU_STRINGS[pageLanguage()].startOver} onConfirm={() => startOver()} />
)
