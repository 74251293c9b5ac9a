/** Lists the failures that no value, patch or substitution could repair. Any other failure may be repaired on its way to the cluster. */

import { helmFailureOf } from '../../findings/helm/helm-render.ts'
import { invalidYamlRule } from '../../findings/manifests/invalid-yaml.ts'
import { fileText } from '../../load/files/text.ts'
import type { Application } from '../../model/application.ts'
import type { FileTree } from '../../model/file-tree.ts'
import { type Finding, placeText } from '../../model/finding.ts'
import type { HelmError } from '../../model/helm-error.ts'

/** The marks of template languages and of variables: `{{ a }}`, `{% if %}`, `<%= a %>`, `${A}`, `$A`, `%(a)s`, `@A@`, `#@ load` and `__A__`. */
const MAY_BE_SUBSTITUTED = /\{[{%]|<%|\$[{(\w]|%[({]|@\w+@|#@|__[A-Z]\w*__/

/** No value helps a template that cannot be parsed, or that looks for `.Values` where the dot is not the root. */
const isBrokenTemplate = (error: HelmError | undefined): boolean =>
  error?.kind === 'template-syntax' || error?.hasLostRootContext === true

/** The API server never sees such a file, because Helm or the YAML parser fails first. */
function hasBrokenSyntax(files: FileTree, { type, doubts = [] }: Application, finding: Finding): boolean {
  if (type === 'helm') return isBrokenTemplate(helmFailureOf(finding)?.error)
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

export function beyondRepairTest(files: FileTree, application: Application): (finding: Finding) => boolean {
  // The causes in a report may be masked, and `--base` reports a failed load under another rule. The place stays the same.
  const broken = application.findings.filter((finding) => hasBrokenSyntax(files, application, finding))
  const places = new Set(broken.map(({ place }) => placeText(place)))
  return (finding) => places.has(placeText(finding.place)) || isWrongKey(application, finding)
}
