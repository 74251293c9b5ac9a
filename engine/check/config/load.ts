/** Reads a Config from a file. A file that cannot be used is a usage error. */

import { decodeText } from '../load/files/text.ts'
import type { Config } from '../model/applications/config.ts'
import { type FileTree, requireAllowed } from '../model/files/file-tree.ts'
import { findingsText } from '../report/text/report.ts'
import { sourceReader } from '../report/wording/source-lines.ts'
import { readConfig } from './read.ts'

function configText(files: FileTree, file: string): string {
  requireAllowed(files, file, 'the Config ')
  const info = files.stat(file)
  const rejectBecause = (cause: string): never => files.reject(`cannot read the Config "${file}": ${cause}`)
  if (!info) return rejectBecause('it does not exist')
  if (info.isFolder) return rejectBecause('it is a folder')
  return decodeText(files.read(file)) ?? rejectBecause('it is not a text file')
}

export function loadConfigFile(files: FileTree, file: string): Config {
  const exists = (path: string): boolean => files.stat(path) !== undefined
  const result = readConfig(configText(files, file), files.normalize(file), { exists, refusal: files.refusal })
  if ('config' in result) return { ...result.config, file }
  const findings = findingsText(result.findings, { readSource: sourceReader(undefined, files) })
  return files.reject(`${file} is not a valid Config\n\n${findings}\n`)
}
