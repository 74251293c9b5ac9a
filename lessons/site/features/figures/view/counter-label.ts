/** Makes the English label of a counter agree with its number. A figure's file has only the plural. */

/** What figures count, at the start of a label or after one adjective, as in "failed requests" and "Ready Pods". */
const COUNTED_NOUN = /^((?:\w+ed |[A-Z]\w+ )?(?:request|checkout|restart|repeat|object|node|Pod|Job))s\b/

export const labelAfter = (value: string, label: string): string =>
  value === '1' ? label.replace(COUNTED_NOUN, '$1') : label
