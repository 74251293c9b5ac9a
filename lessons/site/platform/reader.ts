/** Tells when the reader first does something on the page. Code that only an input needs is not loaded before. */

const INPUTS = ['scroll', 'pointermove', 'pointerdown', 'keydown', 'focusin'] as const

const firstInput = new Promise<void>((resolve) => {
  if (typeof document === 'undefined') return
  for (const type of INPUTS) addEventListener(type, () => resolve(), { once: true, capture: true, passive: true })
})

export const whenReaderActs = (): Promise<void> => (scrollY > 0 ? Promise.resolve() : firstInput)
