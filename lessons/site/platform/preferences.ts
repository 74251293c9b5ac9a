/** The reader's preferences that keep a figure or a download from starting by itself. */

export { prefersReducedMotion } from '#shared/reduced-motion.ts'

export const savesData = (): boolean =>
  (navigator as { readonly connection?: { readonly saveData?: boolean } }).connection?.saveData === true
