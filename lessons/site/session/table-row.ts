/** Recognises output with aligned columns, which is unreadable when it wraps. */

/** kubectl separates columns by three spaces, Helm by tabs, and other tools by two spaces. */
export const isTableRow = (line: string): boolean => /\S( {3,}| *\t\s*| {2}\S.* {2})\S/.test(line)
