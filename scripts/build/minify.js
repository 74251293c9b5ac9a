// Makes a chunk of the bundle small, and keeps the library's errors readable.
// The names of the library's functions, and its statements that create errors, are not minified.
// It uses Vite's minifier, because esbuild can keep the names of functions only by setting them at run time.

/** esbuild indents everything but top-level statements and the text of template literals. */
const STATEMENT_START = /^(?=(?:var|function|async function) )/m

/** Node prints the source line of an uncaught error. */
const KEPT_AS_WRITTEN = /\bnew Error\(/

/** Marks the end of a statement. The minifier removes the space from code, but not from a template literal. */
const LINE_END = '$lineEnd( );'
const MINIFIED_LINE_END = /\$lineEnd\(\);?/g
const PLACEHOLDER = /\$kept\((\d+)\);?/g

/**
 * Puts each top-level statement on one line, without comments and with short names.
 * @param {string} source Statements as esbuild prints them, without imports and exports.
 * @param {{ hasReadableErrors: boolean }} options If so, functions keep their names for stack traces, and a statement that creates an error stays as it is.
 */
export async function minifyChunk(source, { hasReadableErrors }) {
  const { minify, minifySync } = await import('vite')
  /** @type {string[]} */
  const kept = []
  const statements = source.split(STATEMENT_START).map((piece) => {
    // A piece that does not parse begins or ends inside a template literal.
    const isKept =
      hasReadableErrors &&
      KEPT_AS_WRITTEN.test(piece) &&
      minifySync('piece.js', piece, { compress: false }).errors.length === 0
    return isKept ? `$kept(${kept.push(piece) - 1});` : piece
  })
  const reserved = [...new Set(kept.join('').match(/[\w$]+/g))]
  const keepNames = { function: hasReadableErrors, class: true }
  const mangle = { toplevel: true, keepNames, reserved }
  const { code, errors } = await minify('chunk.js', statements.join(LINE_END), {
    module: true,
    compress: false,
    mangle,
  })
  if (errors.length > 0) throw new Error(`cannot minify the bundle: ${errors[0]?.message}`)
  return code
    .replace(MINIFIED_LINE_END, '\n')
    .replaceAll(LINE_END, '')
    .replace(PLACEHOLDER, (_placeholder, index) => kept[index] ?? '')
}
