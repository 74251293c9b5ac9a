/** Reads text that a user wrote. Windows editors and PowerShell write byte order marks and UTF-16. */
import { readFileSync } from 'node:fs'
import { decodeText } from '../../engine/check/load/files/text.ts'
import { UsageError } from '../arguments/command.ts'

const CAUSES: Readonly<Record<string, string>> = { ENOENT: 'it does not exist', EISDIR: 'it is a folder' }

export function causeOfReadError(error: unknown): string {
  const { code = '', message } = error as NodeJS.ErrnoException
  return CAUSES[code] ?? message
}

/** `subject` names the input in the error message. */
export function decodeInput(bytes: Uint8Array, subject: string): string {
  const text = decodeText(bytes)
  if (text === undefined) throw new UsageError(`cannot read ${subject}: it is not a text file`)
  return text
}

function readBytes(path: string, subject: string): Uint8Array {
  try {
    return readFileSync(path)
  } catch (error) {
    throw new UsageError(`cannot read ${subject}: ${causeOfReadError(error)}`)
  }
}

/** `role` says what the file is for, such as "the script". */
export function readTextFile(path: string, role: string): string {
  const subject = `${role} "${path}"`
  return decodeInput(readBytes(path, subject), subject)
}
