/** Lists the failures that no value, patch or substitution could repair. Any other failure may be repaired on its way to the cluster. */

import { helmFailureOf } from '../../findings/helm/helm-render.ts'
import { invalidYamlRule } from '../../findings/manifests/invalid-yaml.ts'
import { readManifests } from '../../load/files/read-manifests.ts'
import { fileText } from '../../load/files/text.ts'
import type { Application } from '../../model/applications/application.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { type Finding, placeText } from '../../model/findings/finding.ts'
import type { HelmError } from '../../model/findings/helm-error.ts'

/** The marks of template languages and of variables: `{{ a }}`, `{% if %}`, `<%= a %>`, `${A}`, `$A`, `%(a)s`, `@A@`, `#@ load` and `__A__`. */
const MAY_BE_SUBSTITUTED = /\{[{%]|<%|\$[{(\w]|%[({]|@\w+@|#@|__[A-Z]\w*__/

/** No value helps a template that cannot be parsed, or that looks for `.Values` where the dot is not the root. */
const isBrokenTemplate = (error: HelmError | undefined): boolean =>
  error?.kind === 'template-syntax' || error?.hasLostRootContext === true

const BLOCK_START = /\{\{-?\s*(?:if|with|range|define|block)\b/

/** The template with `value` as the output of each action. Its blocks, which some values may leave out, become empty lines. */
function renderedWith(template: string, value: string): string {
  let depth = 0
  const outputs = template.split(/(\{\{[^{}]*\}\})/).map((part) => {
    const lineBreaks = part.replace(/[^\n]/g, '')
    if (BLOCK_START.test(part)) depth++
    if (depth === 0) return part.startsWith('{{') ? value + lineBreaks : part
    if (/^\{\{-?\s*end\b/.test(part)) depth--
    return lineBreaks
  })
  return outputs.join('')
}

/** Whether the template's own text is invalid YAML at the failing line, whatever its actions print. */
function hasBrokenText(files: FileTree, finding: Finding): boolean {
  const { isYamlError, position } = helmFailureOf(finding)?.error ?? {}
  // A value may switch a subchart off.
  if (!isYamlError || !position || position.helmPath.includes('/charts/')) return false
  const { file, line } = finding.place
  const template = fileText(files, file, 'scan')
  // The output of a block may complete its line.
  if (BLOCK_START.test(template.split('\n')[line - 1] ?? '')) return false
  const isInvalid = (text: string): boolean =>
    !text.includes('{{') && readManifests(text, file).findings.some(({ rule }) => rule === invalidYamlRule.name)
  // The line alone may be part of a longer value, and the whole may fail only for lack of its blocks, so both must be invalid.
  return ['', 'other']
    .map((value) => renderedWith(template, value))
    .every((text) => isInvalid(text) && isInvalid(text.split('\n')[line - 1] ?? ''))
}

/** The API server never sees such a file, because Helm or the YAML parser fails first. */
function hasBrokenSyntax(files: FileTree, { type, doubts = [] }: Application, finding: Finding): boolean {
  if (type === 'helm') return isBrokenTemplate(helmFailureOf(finding)?.error) || hasBrokenText(files, finding)
  const isEdited = doubts.some(({ about }) => about === 'content')
  if (finding.rule !== invalidYamlRule.name || isEdited) return false
  return !MAY_BE_SUBSTITUTED.test(fileText(files, finding.place.file, 'scan'))
}

/**
 * Only the deletion of a key repairs a field that the schema lacks. A chart's values can do that, and so can a program that edits the
 * files, but an overlay in another repository is unlikely to delete an invalid key.
 */
const isWrongKey = ({ type, doubts = [] }: Application, finding: Finding): boolean =>
  type !== 'helm' && doubts.length === 0 && finding.isWrongKey === true

/**
 * Returns a test for the three mistakes that are errors even if it is not known how the application is deployed:
 * - a template that Helm cannot parse, or that always prints a line of invalid YAML;
 * - invalid YAML in a file without placeholders;
 * - an unknown field in a file that is not part of a chart, and that nothing edits before it is deployed.
 */
export function beyondRepairTest(files: FileTree, application: Application): (finding: Finding) => boolean {
  // The causes in a report may be masked, and `--base` reports a failed load under another rule. The place stays the same.
  const broken = application.findings.filter((finding) => hasBrokenSyntax(files, application, finding))
  const places = new Set(broken.map(({ place }) => placeText(place)))
  return (finding) => places.has(placeText(finding.place)) || isWrongKey(application, finding)
}
