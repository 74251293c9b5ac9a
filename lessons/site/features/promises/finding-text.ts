/** Words a finding of the checker as one paragraph, for the editor or the card of a promise. */
import type { Language } from '../../platform/language.ts'
import { translateCheck, translateHeadline } from '../../session/chinese/check.ts'
import type { ShownFinding } from '../search/state.ts'

/** A sentence for which the terminal has no translation stays English. */
export function findingText(
  { headline, fix = '' }: Pick<ShownFinding, 'headline' | 'fix'>,
  language: Language,
): string {
  if (language === 'en') return `${headline.replace(/[^.?]$/, '$&.')} ${fix}`.trim()
  return translateHeadline(headline).replace(/[^.?。？]$/, '$&。') + translateCheck(fix)
}
