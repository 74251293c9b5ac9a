/** The briefing of a drill. A click on one of its test commands puts it at the prompt. */

import type { Language } from '../../platform/language.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'
import { Command } from './PostMortem.tsx'

/** A command becomes a block, so the punctuation after it is dropped. */
const TEST_COMMAND = /`(kubectl [^`]+)`[.,]?/

export const Briefing = ({ lines, language }: { readonly lines: readonly string[]; readonly language: Language }) => (
  <ul class="drill-bullets">
    {lines.map((line) => (
      <li key={line}>
        {line
          .split(TEST_COMMAND)
          .map((part, index) =>
            index % 2 === 1 ? (
              <Command key={part} line={part} language={language} />
            ) : (
              <InlineCode key={part} text={part} />
            ),
          )}
      </li>
    ))}
  </ul>
)
