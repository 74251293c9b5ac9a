/** Loads `kubefold.yaml`. */
import { existsSync, readFileSync } from 'node:fs'
import { sep } from 'node:path'
import { type Config, DEFAULT_CONFIG } from '../../engine/check/config/config.ts'
import { decodeText } from '../../engine/check/sources/text.ts'
import { UsageError } from '../command.ts'
import { findConfig } from './find-config.ts'
import { wantsColor } from './report/style.ts'
import { findingsText } from './report/text.ts'

function readBytes(file: string): Uint8Array {
  try {
    return readFileSync(file)
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    const cause = code === 'ENOENT' ? 'it does not exist' : code === 'EISDIR' ? 'it is a folder' : message
    throw new UsageError(`cannot read the Config "${file}": ${cause}`)
  }
}

/** Loads `explicitFile` (`--config`), or else the Config of the paths. Without either, returns `DEFAULT_CONFIG`. */
export async function loadConfig(paths: readonly string[], explicitFile?: string): Promise<Config> {
  const file = explicitFile ?? findConfig(paths)
  if (file === undefined) return DEFAULT_CONFIG
  const text = decodeText(readBytes(file))
  if (text === undefined) throw new UsageError(`cannot read the Config "${file}": it is not a text file`)
  // zod is slow to load, so only runs that have a Config pay for it.
  const { readConfig } = await import('../../engine/check/config/read.ts')
  const result = readConfig(text, file.split(sep).join('/'), { exists: existsSync })
  if ('config' in result) return { ...result.config, file }
  const problems = findingsText(result.findings, { color: wantsColor(process.stderr) })
  throw new UsageError(`${file} is not a valid Config\n\n${problems}\n`)
}
