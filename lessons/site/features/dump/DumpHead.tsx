/** Says in the workspace's head that a dump is open, and leads back to the playground's own cluster. */
import type { JSX } from 'preact'
import type { Language } from '../../platform/language.ts'
import type { OpenDump } from '../../session/state.ts'
import styles from './dump.css?inline'
import { DUMP_STRINGS } from './strings.ts'

export function DumpHead({ dump, language }: { readonly dump: OpenDump; readonly language: Language }): JSX.Element {
  const texts = DUMP_STRINGS[language]
  return (
    <div class="notice dump-head">
      <style>{styles}</style>
      <p role="status">
        <strong>{texts.head}</strong> <span>{dump.name}</span>
      </p>
      <button type="button" onClick={dump.close}>
        {texts.back}
      </button>
    </div>
  )
}
