/** What the workspace tells each of its panes. */
import type { Language } from '../platform/language.ts'
import type { Strings } from '../ui/strings.ts'
import type { ClusterOrigin } from './messages.ts'
import type { PageKind } from './page-kind.ts'
import type { WhyCost } from './why.ts'

export interface PaneProps {
  /** The name under which the page's session is saved. */
  readonly name: string
  readonly kind: PageKind
  readonly origin: ClusterOrigin
  readonly language: Language
  readonly strings: Strings
  /** What an answer to "Why?" costs, while a drill runs. */
  readonly whyCost?: WhyCost | undefined
}
