/**
 * Explains the mistakes of a manifest in the editor, by line. It also validates Checks, kubefold's own documents that
 * describe a simulated test.
 */

import type { ServedKind } from '#engine/api/schema.ts'
import { allServed } from '#engine/api/schema-table.ts'
import { kindsIn } from '#engine/apiserver/resources.ts'
import { storeOf, type World } from '#engine/cluster/world.ts'
import type { Mistake, MistakeAt } from '#engine/diagnosis/causes/manifests/mistakes.ts'
import { mistakeWording } from '#engine/diagnosis/causes/manifests/mistakes.ts'
import { manifestMistakes } from '#engine/diagnosis/manifests/mistakes.ts'
import type { Language } from '#engine/diagnosis/text/cause-text.ts'
import { isMap } from '#engine/std/json-value.ts'
import { lazyPart } from '#engine/std/part.ts'
import { locate } from '#engine/std/yaml/locate.ts'
import { parseSyntax, parseYaml, splitYaml, type YamlPart } from '#engine/std/yaml.ts'
import { decoderProblems } from './decoder-problems.ts'

const checks = lazyPart<typeof import('#engine/check/checks/file/read-check.ts')>('checks')

export interface FileProblem {
  /** 1-based. */
  readonly line: number
  /** Text between backticks is code. */
  readonly message: string
}

/** A Check is validated by the checker, not by the API server. */
function checkProblems({ text, firstLine }: YamlPart): readonly FileProblem[] {
  const parsed = parseYaml(text)
  const check = parsed.ok && isMap(parsed.value) ? parsed.value : {}
  if (check.kind !== 'Check' || !String(check.apiVersion).startsWith('kubefold/')) return []
  const root = parseSyntax(text)[0]!.root!
  const { errors, warnings } = checks().readCheckFile(check)
  return [...errors, ...warnings].map(({ path, message, fix = '' }) => ({
    line: firstLine - 1 + locate(root, path).line,
    message: `${message}. ${fix}`.trim(),
  }))
}

export interface EditedFile {
  readonly path: string
  readonly text: string
  /** During an exam, a mistake gets no explanation and no fix. */
  readonly withholdsHelp?: boolean
}

const TOOL_FILE = /(?:^|\/)(?:kustomization|Chart|values[^/]*)\.ya?ml$/
const OBJECT_HEADER = /^(?:apiVersion|kind|metadata) *:/im

/** Only a manifest can have these. In any other YAML file, such as a patch or the values of a chart, they are no mistakes. */
const HEADER_MISTAKES: readonly Mistake['type'][] = ['not-an-object', 'missing-header', 'unknown-kind']

function mistakesIn(kinds: readonly ServedKind[], { path, text }: EditedFile): readonly MistakeAt[] {
  const isManifest = !TOOL_FILE.test(path) && OBJECT_HEADER.test(text)
  if (isManifest) return manifestMistakes(text, kinds)
  return manifestMistakes(text, []).filter(({ mistake }) => !HEADER_MISTAKES.includes(mistake.type))
}

function explain({ line, mistake }: MistakeAt, language: Language): FileProblem {
  const { statement, fix } = mistakeWording(mistake, line, language)
  return { line, message: [statement, fix].join(language === 'en' ? ' ' : '') }
}

/** For a file that belongs to no cluster. An unknown kind is no mistake, because another file or an add-on may define it. */
export const problemsWithoutCluster = (file: EditedFile, language: Language): readonly FileProblem[] =>
  mistakesIn(allServed(), file)
    .filter(({ mistake }) => mistake.type !== 'unknown-kind')
    .map((one) => explain(one, language))

export function problemsOf(world: World, file: EditedFile, language: Language): readonly FileProblem[] {
  const isHelmTemplate = /(?:^|\/)templates\//.test(file.path) && file.text.includes('{{')
  if (isHelmTemplate) return []
  if (file.withholdsHelp) return splitYaml(file.text).flatMap(decoderProblems)
  const mistakes = mistakesIn(kindsIn(storeOf(world)), file).map((one) => explain(one, language))
  return [...mistakes, ...splitYaml(file.text).flatMap(checkProblems)]
}
