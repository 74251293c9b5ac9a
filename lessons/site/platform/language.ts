/** The languages of the site. They are those in which the engine words its answers. */
import type { Language } from '#engine/diagnosis/text/cause-text.ts'

export type { Language }

export const pageLanguage = (): Language => (document.documentElement.lang === 'zh-CN' ? 'zh-cn' : 'en')
