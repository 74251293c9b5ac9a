/** Reads a Config, or options that have the shape of its fields, and throws if it is invalid. */

import { type ReadConfigOptions, readConfig } from '../check/config/read.ts'
import type { Config } from '../check/model/applications/config.ts'
import { findingText } from '../check/model/findings/finding.ts'
import { fail } from './arguments.ts'

export function configOf(call: string, input: string | object, path = 'config', options?: ReadConfigOptions): Config {
  if (typeof input === 'string' && /^\S+\.ya?ml$/.test(input))
    fail(`${call}: option "config" takes the text of a Config, not a path. Read "${input}" and pass its contents.`)
  const result = readConfig(input, path, options)
  if ('config' in result) return result.config
  const problems = result.findings.map((finding) =>
    typeof input === 'string' ? findingText(finding) : `${finding.message}. ${finding.fix ?? ''}`.trim(),
  )
  return fail(`${call}: invalid configuration:\n${problems.join('\n')}`)
}
