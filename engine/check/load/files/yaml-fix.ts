/** Explains a syntax error that Helm or kustomize has reported in its own words. */

import { explainYaml, YAML_FIXES } from '../../../std/yaml/explain.ts'
import { parseYaml, splitYaml } from '../../../std/yaml.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { fileText } from './text.ts'

/** Moves the finding to the first syntax error of its file, and adds the fix. */
export function withYamlFix(files: FileTree, finding: Finding): Finding {
  const { file } = finding.place
  for (const { text, firstLine } of splitYaml(fileText(files, file))) {
    const parsed = parseYaml(text, { allowsRepeated: true })
    if (parsed.ok) continue
    const { line, column, mistake } = explainYaml(text, parsed.problem)
    return { ...finding, place: { file, line: firstLine + line - 1, column }, fix: YAML_FIXES[mistake] }
  }
  return finding
}
