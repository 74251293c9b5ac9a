/** Writes the Check of a risk as a file that the user keeps. */

import { flowYaml } from '../../../std/flow-yaml.ts'
import { isList, isMap, type JsonValue } from '../../../std/json-value.ts'
import { printable } from '../../../std/printable.ts'
import { wrapText } from '../../../std/wrap-text.ts'
import type { SourceConfig } from '../../model/applications/config.ts'
import type { Risk } from '../../model/risks/risk-report.ts'
import { riskSentence } from '../../report/risks/wording.ts'
import { sourceEntry } from '../../starter-check/template.ts'

const WIDTH = 118

const COMMENTS: Readonly<Record<string, string>> = {
  images: 'How the programs are assumed to behave. Correct what is wrong.',
  traffic: 'The requests of users.',
  steps: 'What happens to the application.',
  expect: 'What must hold meanwhile.',
}

const commentLines = (text: string): readonly string[] =>
  wrapText(printable(text), WIDTH - 2, '')
    .trimEnd()
    .split('\n')
    .map((line) => `# ${line}`)

/** An item that is too long for one line gets a line for each of its fields. */
function itemLines(item: JsonValue): readonly string[] {
  const line = `- ${flowYaml(item)}`
  if (line.length <= WIDTH || !isMap(item)) return [line]
  return Object.entries(item).map(([key, value], index) => `${index === 0 ? '-' : ' '} ${key}: ${flowYaml(value)}`)
}

function fieldLines([name, value]: readonly [string, JsonValue | undefined]): readonly string[] {
  if (value === undefined) return []
  if (!isList(value)) return [`${name}: ${flowYaml(value)}`]
  return [`${name}:${COMMENTS[name] ? ` # ${COMMENTS[name]}` : ''}`, ...value.flatMap(itemLines)]
}

/** The first instance of `risk` has a Check. The paths of `sources` are relative to the folder of the file. */
export function savedCheckText(risk: Risk, name: string, sources: readonly SourceConfig[]): string {
  const { check, fix } = risk.instances[0]!
  const spec = [
    'manifests:',
    ...sources.map((source) => `- ${sourceEntry(source)}`),
    ...Object.entries(isMap(check?.spec) ? check.spec : {}).flatMap(fieldLines),
  ]
  const lines = [
    ...commentLines(`Found by \`kubefold risks\`. ${riskSentence(risk)}`),
    ...(fix ? commentLines(`This Check is broken until you ${fix.summary}.`) : []),
    'apiVersion: kubefold/v1',
    'kind: Check',
    `metadata: ${flowYaml({ name })}`,
    'spec:',
    ...spec.map((line) => `  ${line}`),
  ]
  return `${lines.join('\n')}\n`
}
