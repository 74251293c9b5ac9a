/**
 * Recognises the templates that are manifests with placeholders, such as a `deployment.yaml.tpl` in which `sed` or `envsubst` replaces
 * `__TAG__` or `${TAG}`. They are checked like other manifests. A template with logic or expressions must be rendered first.
 */
import { isMap } from '../../../std/json-value.ts'
import { apiErrorOf, unknownFieldOf } from '../../findings/manifests/api-errors.ts'
import type { Guess } from '../../model/applications/guess.ts'
import { baseName } from '../../model/files/paths.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { groupOf, kindOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { mayHoldPlaceholder } from '../prepare/placeholders.ts'
import type { SourceFile } from './classify.ts'

/** A person copies such a file, and edits the copy. */
const EXAMPLE_NAME = /(?:^|[._-])(?:example|sample)[._-]|\.dist$/i

/** A tag of Go, Jinja, ERB, Terraform or FreeMarker other than `{{NAME}}`, or an expression such as `${var.name}` or `${indent(2, x)}`. */
const TEMPLATE_CODE = /\{\{(?! ?[A-Z][A-Z0-9_]+ ?\}\})|\{%|<%|%\{|<#|\$\{\w+[.([]/

/** A line that stands for others, as `#__VOLUMES__` does, or a key that is filled in. What the object then has is not known. */
const STRUCTURE_PLACEHOLDER = /^[ \t]*(?:#[ \t]*(?:__\w+__|\$\{\w+\})[ \t]*\r?$|(?:__\w+__|\$\{\w+\}):)/m

const COMMENT = /(?:^|\s)#.*/

const hasPlaceholder = (line: string): boolean => mayHoldPlaceholder(line.replace(COMMENT, ''))

export const mayBePlainTemplate = (path: string, text: string): boolean =>
  !EXAMPLE_NAME.test(baseName(path)) && !TEMPLATE_CODE.test(text) && !STRUCTURE_PLACEHOLDER.test(text)

/** Only settings, and no placeholder that a program could replace: a person fills it in. */
const isFilledInByHand = ({ manifests, text }: SourceFile): boolean =>
  manifests.every((manifest) => /^(?:ConfigMap|Secret)$/.test(kindOf(manifest))) &&
  !text.split('\n').some(hasPlaceholder)

/** What it deploys depends on its placeholders, so it cannot be followed. */
const isDeployer = (manifest: Manifest): boolean =>
  groupOf(manifest).includes('fluxcd.') || /^Application(?:Set)?$/.test(kindOf(manifest))

const isWholeObject = ({ object }: Manifest): boolean =>
  typeof object.apiVersion === 'string' && typeof object.kind === 'string' && isMap(object.metadata)

/** Whether the template parses as objects before anything is filled in. */
export const readsAsManifests = (file: SourceFile): boolean =>
  !file.hasCheck &&
  file.manifests.length > 0 &&
  !isFilledInByHand(file) &&
  file.manifests.every((manifest) => isWholeObject(manifest) && !isDeployer(manifest)) &&
  file.findings.every(({ severity }) => severity !== 'error')

const CHECKED_AS_WRITTEN =
  'this template was checked with its placeholders; to check the real values, pipe the rendered file to "kubefold check -"'

function rejectsText(finding: Finding): boolean {
  const error = apiErrorOf(finding)
  return error?.invalidString !== undefined || error?.wrongType?.actual === 'string'
}

/** `%s`, `%(tag)s`, `[[name]]`, `~name~`, `op://vault/item`, or a word in capitals such as `DOCKERIMAGE`. */
const OTHER_PLACEHOLDER = /%[sd(]|\[\[\w|~\w+~|\b(?!https?:)[a-z+]{2,20}:\/\/|:\s+["']?[A-Z]{7,}["']?\s*$/

/** The field is left blank for a person, or its value has a form that only some tool knows. */
function mayAwaitValue(finding: Finding, line: string): boolean {
  const code = line.replace(COMMENT, '')
  const blankKey = apiErrorOf(finding)?.blankKey
  const isLeftBlank = blankKey !== undefined && code.replace(/[\s"'-]/g, '') === `${blankKey}:`
  return isLeftBlank || (unknownFieldOf(finding) === undefined && OTHER_PLACEHOLDER.test(code))
}

/** `$app` and `{app}` get no dummy value. */
const UNREPLACED_VARIABLE = /\$[A-Za-z_]|\{\w+\}/

/** The error of a selector or of labels is at their key, and its rejected value has the placeholder. */
function rejectsPlaceholder(finding: Finding): boolean {
  const { text = '', textWithoutValue = '' } = apiErrorOf(finding) ?? {}
  return UNREPLACED_VARIABLE.test(text) && !UNREPLACED_VARIABLE.test(textWithoutValue)
}

/** A placeholder may stand for more than a dummy value does, such as a key or a whole list. */
export const templateGuesses = (files: readonly SourceFile[]): readonly Guess[] =>
  files
    .filter(({ isTemplate, manifests }) => isTemplate && manifests.length > 0)
    .map(({ path, text, manifests }) => {
      const lines = text.split('\n')
      // In a template without a placeholder of a known form, any rejected text may be one.
      const hasKnownForm = lines.some(hasPlaceholder)
      const isAboutPlaceholder = (finding: Finding): boolean => {
        const line = lines[finding.place.line - 1] ?? ''
        if (mayAwaitValue(finding, line)) return true
        if (!hasKnownForm) return rejectsText(finding)
        return hasPlaceholder(unknownFieldOf(finding) ?? line) || rejectsPlaceholder(finding)
      }
      const mayCause = (finding: Finding): boolean => finding.place.file === path && isAboutPlaceholder(finding)
      const place = manifests[0]!.place
      return { assumption: { topic: 'input', subject: path, message: CHECKED_AS_WRITTEN, place }, mayCause }
    })
