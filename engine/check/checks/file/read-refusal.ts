/** Reads the field `refused` of a step, which becomes an expectation of its own. */
import { parseScript } from '../../../shell/parse.ts'
import type { Pipeline, Script } from '../../../shell/syntax.ts'
import { type CheckFieldPath, type Refusal, START_POINTS } from './check-file.ts'
import { addFieldError, type ProblemCollector } from './field-problems.ts'
import type { StepFields } from './schema.ts'

const literalCommands = ({ commands }: Pipeline): readonly string[] =>
  commands
    .filter((node) => node.kind === 'simple')
    .map(({ words }) => words.map(([part]) => (part?.kind === 'text' ? part.text : '')).join(' '))

const hasCommand = (pipeline: Pipeline, pattern: RegExp): boolean =>
  literalCommands(pipeline).some((command) => pattern.test(command))

const API_CLIENT = /(?:^|\s)(?:kubectl|k|helm)\s/

/** The syntax with which a refusal would keep other commands from running, or the step would not wait for one. */
function syntaxThatSkipsCommands(tree: unknown): string | undefined {
  if (typeof tree !== 'object' || tree === null) return undefined
  if ('pipelines' in tree) {
    const { pipelines, background } = tree as Script[number]
    const [, ...laterClients] = pipelines.filter(({ pipeline }) => hasCommand(pipeline, API_CLIENT))
    if (background) return '&'
    if (laterClients.some(({ after }) => after === '&&')) return '&&'
    if (pipelines.some(({ pipeline }) => hasCommand(pipeline, /^set .*(?:-[a-z]*e|errexit)/))) return 'set -e'
    if (pipelines.some(({ pipeline }) => hasCommand(pipeline, /^exit\b/))) return 'exit'
  }
  return Object.values(tree).map(syntaxThatSkipsCommands).find(Boolean)
}

export function readRefusal(
  collector: ProblemCollector,
  fields: StepFields,
  stepPath: CheckFieldPath,
): Refusal | undefined {
  const { name, run, refused, mayFail } = fields
  const path = [...stepPath, 'refused']
  if (refused === undefined) return undefined
  if (run === undefined) return addFieldError(collector, path, { type: 'refusal-without-command' })
  if (refused.trim() === '') return addFieldError(collector, path, { type: 'refusal-without-reason' })
  if (mayFail) return addFieldError(collector, path, { type: 'conflicting-field', other: 'mayFail' })
  const syntax = syntaxThatSkipsCommands(parseScript(run))
  if (syntax) return addFieldError(collector, [...stepPath, 'run'], { type: 'refusal-skips-commands', syntax })
  const text = `step ${Number(stepPath.at(-1)) + 1} is refused with "${refused}"`
  return { is: 'refused', reason: refused, appliesFrom: START_POINTS.wait, text, path, ...(name && { name }) }
}
