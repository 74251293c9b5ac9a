/** A text that a figure's file gives to a diagram, in the reader's language. */
import type { JSX } from 'preact'
import type { Language } from '../../../platform/language.ts'
import { InlineCode } from '../../../ui/InlineCode.tsx'
import { type Text, textIn } from '../file/figure.ts'

export const DiagramText = ({ text, language }: { readonly text: Text; readonly language: Language }): JSX.Element => (
  <InlineCode text={textIn(text, language)} />
)

/** Several texts on one line, such as a cell of a text twin. */
export const joinedTexts = (language: Language, ...texts: readonly Text[]): string =>
  texts
    .flatMap((text) => textIn(text, language).replaceAll('`', '').split('\n'))
    .filter(Boolean)
    .join(' · ')
