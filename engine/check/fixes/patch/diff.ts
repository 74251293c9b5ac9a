/** Shows changes as unified diffs, without the values of secrets. */
import { groupBy } from '../../../std/group-by.ts'

import type { JsonObject } from '../../../std/json-value.ts'
import { fileDiff } from '../../../std/unified-diff.ts'
import { formatYaml } from '../../../std/yaml.ts'
import type { FileChange, ObjectChange } from '../../model/applications/remedy.ts'
import { titleOf } from '../../model/objects/identity.ts'
import { MASK, type Secrets } from '../../model/objects/secrets.ts'
import { maskObject } from '../../report/mask/mask-object.ts'
import { maskSource } from '../../report/mask/mask-source.ts'
import { withEdit } from './field-edits.ts'

/** The changed objects as YAML, for a source that cannot be edited. The path of each is its title. */
export function renderedChanges(changes: readonly ObjectChange[], secrets: Secrets): readonly FileChange[] {
  const shown = (object: JsonObject): string =>
    maskSource('object.yaml', formatYaml(maskObject(object, secrets), { keepOrder: true }), secrets).lines.join('\n')
  const fields = changes.filter((change) => change.type === 'set')
  const changed = [...groupBy(fields, ({ target }) => titleOf(target))].map(([path, edits]) => {
    const { object } = edits[0]!.target
    return { path, before: shown(object), after: shown(edits.reduce(withEdit, object)) }
  })
  const added = changes
    .filter((change) => change.type === 'add')
    .map(({ object, beside }) => ({ path: titleOf({ ...beside, object }), before: undefined, after: shown(object) }))
  return [...changed, ...added]
}

/** Masks the lines of one side of a diff. A document that defines a Secret shows only the lines that change. */
function lineReader(path: string, text: string, secrets: Secrets): (index: number, isChanged: boolean) => string {
  const lines = text.split(/\r?\n/)
  const shown = maskSource(path, text, secrets).lines
  return (index, isChanged) => {
    const line = lines[index] ?? ''
    if (shown[index] || /^\s*(#|$)/.test(line)) return shown[index] ?? ''
    return (isChanged && maskSource(path, line, secrets).lines[0]) || MASK
  }
}

/** The diff with its file headers. A `FileChange` has the whole file, so a report must show only this. */
export function diffOf({ path, before, after }: FileChange, secrets: Secrets): string {
  const oldLine = lineReader(path, before ?? '', secrets)
  const newLine = lineReader(path, after, secrets)
  const hunks = fileDiff((before ?? '').replaceAll('\r\n', '\n'), after.replaceAll('\r\n', '\n'))
  const lines = [`--- ${before === undefined ? '/dev/null' : path}`, `+++ ${path}`]
  let oldIndex = 0
  let newIndex = 0
  for (const line of hunks.split('\n').slice(0, -1)) {
    // `@@ -12,7 +12,8 @@` gives the first line of the hunk in the old and in the new text.
    const header = /^@@ -(\d+)\S* \+(\d+)/.exec(line)
    if (header) {
      oldIndex = Number(header[1]) - 1
      newIndex = Number(header[2]) - 1
      lines.push(line)
    } else if (line.startsWith('-')) lines.push(`-${oldLine(oldIndex++, true)}`)
    else if (line.startsWith('+')) lines.push(`+${newLine(newIndex++, true)}`)
    else {
      oldIndex++
      lines.push(` ${newLine(newIndex++, false)}`)
    }
  }
  return `${lines.join('\n')}\n`
}
