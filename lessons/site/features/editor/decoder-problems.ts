/** The messages of the YAML parser and of the API server's decoder, without an explanation. An exam shows only these. */
import { decode } from '#engine/api/decode.ts'
import { kindOfObject } from '#engine/api/schema-table.ts'
import { jsonTextAt } from '#engine/std/json-value.ts'
import { locate } from '#engine/std/yaml/locate.ts'
import { parseSyntax, parseYaml, type YamlPart } from '#engine/std/yaml.ts'
import type { FileProblem } from './problems.ts'

/** The path of the field that a message of the decoder names. */
function pathIn(message: string): readonly string[] {
  const [, strict, typed] =
    /^(?:unknown|duplicate) field "(.*)"$|Go struct field \w+\.(\S+) of type/.exec(message) ?? []
  return (strict ?? typed ?? 'kind').match(/[^.[\]]+/g) ?? []
}

export function decoderProblems({ text, firstLine }: YamlPart): readonly FileProblem[] {
  const parsed = parseYaml(text)
  if (!parsed.ok) return [{ line: firstLine - 1 + Math.max(1, parsed.problem.line), message: parsed.problem.message }]
  const served = kindOfObject(jsonTextAt(parsed.value, 'apiVersion'), jsonTextAt(parsed.value, 'kind'))
  if (!served) return []
  const root = parseSyntax(text)[0]!.root!
  const { strictErrors, error } = decode(parsed.value, served.type, 'Warn')
  return (error === undefined ? strictErrors : [error]).map((message) => ({
    line: firstLine - 1 + locate(root, pathIn(message)).line,
    message,
  }))
}
