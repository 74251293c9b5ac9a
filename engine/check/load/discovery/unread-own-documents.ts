/**
 * Reports the documents that are meant for kubefold, but that no command would read. One may have a mistake in its
 * `apiVersion` or `kind`, such as `kind: Chek`. Or a Check may be among the objects that a chart deploys, where nothing
 * runs it.
 */

import { distinctBy } from '../../../std/lists.ts'
import { unknownKindRule } from '../../findings/manifests/unknown-kind.ts'
import { causeUnder, createFinding } from '../../findings/rule.ts'
import type { Application } from '../../model/applications/application.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { type Finding, placeText } from '../../model/findings/finding.ts'
import { isCheck } from '../../model/objects/kinds.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { diagnoseOwnType } from '../../model/objects/own-documents.ts'

/** Whether the finding is one of those that this file creates. */
export function isAboutUnreadDocument(finding: Finding): boolean {
  const type = causeUnder(unknownKindRule, finding)?.type
  return type === 'mistyped-own-document' || type === 'deployed-check'
}

/**
 * Returns a finding if the document is meant for kubefold, and its `apiVersion` or `kind` is wrong. A document that is
 * run as a Check gets none, because its schema reports a wrong version.
 */
export function mistypedDocumentFinding({ object, placeOf }: Manifest): Finding | undefined {
  const own = isCheck(object) ? undefined : diagnoseOwnType(object)
  const field = own?.wrongFields[0]
  if (!own || !field) return undefined
  const place = placeOf(Object.hasOwn(object, field) ? [field] : [])
  return createFinding(unknownKindRule, { place }, { type: 'mistyped-own-document', ...own })
}

/**
 * Reports the Checks and the mistyped documents among the objects that charts, kustomizations and GitOps tools deploy.
 *
 * @param checkFiles Their documents are run or reported already, even if a GitOps tool also deploys their folder.
 */
export function deployedOwnDocumentFindings(
  files: FileTree,
  applications: readonly Application[],
  checkFiles: readonly { readonly path: string }[],
): readonly Finding[] {
  const findingOf = (manifest: Manifest): Finding | undefined =>
    isCheck(manifest.object)
      ? createFinding(unknownKindRule, { place: manifest.placeOf(['kind']) }, { type: 'deployed-check' })
      : mistypedDocumentFinding(manifest)
  const isInCheckFile = ({ place }: Finding): boolean =>
    checkFiles.some(({ path }) => files.realPath(path) === files.realPath(place.file))
  const findings = applications.flatMap(({ manifests }) => manifests.flatMap((one) => findingOf(one) ?? []))
  return distinctBy(findings, ({ place }) => placeText(place)).filter((finding) => !isInCheckFile(finding))
}
