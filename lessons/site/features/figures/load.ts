/** Reads a figure of the course from its file. */
import { readFileSync } from 'node:fs'
import { type FigureWithClaims, readFigure } from './file/read.ts'

/** `text` is the file's content, if the caller has read it already. */
export function loadFigure(file: string, text = readFileSync(file, 'utf8')): FigureWithClaims {
  const read = readFigure(text)
  if (typeof read === 'string') throw new Error(`${file}: ${read}`)
  return read
}
