/** What an essay shows of a promise: its title, and the button that opens it in the workspace. */
import type { JSX } from 'preact'
import type { Language } from '../../platform/language.ts'
import { showPromise } from '../../session/shown-promise.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'

const EN = {
  label: 'A promise to break',
  kept: 'A promise that you have kept',
  open: 'Try to break it',
}

const ZH_CN: typeof EN = {
  label: '一个等你打破的承诺',
  kept: '你已守住的承诺',
  open: '尝试打破它',
}

const TEXTS = { en: EN, 'zh-cn': ZH_CN } as const

interface InvitationProps {
  readonly title: string
  readonly language: Language
  readonly isKept: boolean
  /** The page has offered the promise to the workspace. */
  readonly isReady: boolean
}

export function Invitation({ title, language, isKept, isReady }: InvitationProps): JSX.Element {
  const texts = TEXTS[language]
  return (
    <section class="promise not-content" aria-label={`${texts.label}: ${title}`} data-kept={String(isKept)}>
      <p>
        <small>{isKept ? `✓ ${texts.kept}` : texts.label}</small>
        <InlineCode text={title} />
      </p>
      <button type="button" disabled={!isReady} onClick={showPromise}>
        {texts.open}
      </button>
    </section>
  )
}
