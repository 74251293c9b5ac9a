/** The languages of the site. They are those in which the engine words its answers. */
export type { Language } from '#engine/diagnosis/text/cause-text.ts'
