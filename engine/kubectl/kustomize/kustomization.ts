/**
 * Reads and validates a kustomization file.
 *
 * Upstream: sigs.k8s.io/kustomize/api/types/kustomization.go
 */
import { memoizeByText } from '../../std/cache.ts'
import { isMap, type JsonObject } from '../../std/json-value.ts'
import { parseYaml } from '../../std/yaml.ts'
import { isKubectlError, type KubectlError, kubectlError } from '../errors.ts'
import { absolutePath, joinPath, readFile } from '../paths.ts'
import { type Session, writeStderr } from '../session.ts'
import { withDeprecatedChartsConverted } from './deprecated-charts.ts'
import { FIELD_NAMES, validateStruct } from './schema.ts'

const FILES = ['kustomization.yaml', 'kustomization.yml', 'Kustomization']

/** Deprecated fields and their replacements. */
const DEPRECATED_FIELDS: Readonly<Record<string, string>> = {
  bases: "'resources'",
  commonLabels: "'labels'",
  imageTags: "'images'",
  patchesJson6902: "'patches'",
  patchesStrategicMerge: "'patches'",
  vars: "'replacements'",
}

function validateTypeMeta(kustomization: JsonObject, directory: string): KubectlError | undefined {
  const { kind = 'Kustomization', apiVersion } = kustomization
  const isComponent = kind === 'Component'
  const version = `kustomize.config.k8s.io/v1${isComponent ? 'alpha' : 'beta'}1`
  const errors = [
    !isComponent && kind !== 'Kustomization' && 'kind should be Kustomization or Component',
    apiVersion && apiVersion !== version && `apiVersion for ${kind} should be ${version}`,
  ].filter(Boolean)
  if (errors.length > 0)
    return kubectlError(`Failed to read kustomization file under ${directory}:\n${errors.join('\n')}`)
  return undefined
}

/** Go's JSON decoder matches field names case-insensitively. */
const canonicalFieldName = (name: string): string =>
  FIELD_NAMES.find((field) => field.toLowerCase() === name.toLowerCase()) ?? name

function warnDeprecatedFields(session: Session, kustomization: JsonObject): void {
  const deprecated = Object.keys(DEPRECATED_FIELDS).filter((field) => field in kustomization)
  for (const field of deprecated) {
    const experimental = field === 'vars' ? ' [EXPERIMENTAL]' : ''
    writeStderr(
      session,
      `# Warning: '${field}' is deprecated. Please use ${DEPRECATED_FIELDS[field]} instead.${experimental} Run 'kustomize edit fix' to update your Kustomization automatically.\n`,
    )
  }
}

/** The cache is bounded by the length of its texts, and YAML aliases can make a value a hundred times as large. */
function memoizeUnlessAliased<Answer>(parse: (text: string) => Answer): (text: string) => Answer {
  const memoized = memoizeByText(parse)
  return (text) => (text.includes('&') && text.includes('*') ? parse(text) : memoized(text))
}

/** The YAML of a kustomization file, which every overlay of a base reads again. */
export const parseKustomizationYaml = memoizeUnlessAliased((text) => parseYaml(text, { allowsRepeated: true }))

const decodeKustomization = memoizeUnlessAliased((text): JsonObject | KubectlError => {
  const parsed = parseKustomizationYaml(text)
  if (!parsed.ok) return kubectlError(`invalid Kustomization: yaml: ${parsed.problem.fullMessage}`)
  if (text.trim() === '' || !isMap(parsed.value)) return kubectlError('kustomization.yaml is empty')
  const kustomization = Object.fromEntries(
    Object.entries(parsed.value).map(([field, value]) => [canonicalFieldName(field), value]),
  )
  const decodeError = validateStruct(kustomization)
  return decodeError ? kubectlError(`invalid Kustomization: json: ${decodeError}`) : kustomization
})

export function readKustomization(session: Session, path: string): JsonObject | KubectlError {
  const directory = absolutePath(session.client, path)
  const found = FILES.map((name) => readFile(session.client, joinPath(directory, name))).filter(
    (content) => content !== undefined,
  )
  if (found.length > 1) return kubectlError(`Found multiple kustomization files under: ${directory}`)
  if (found.length === 0)
    return kubectlError(
      `unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '${directory}'`,
    )
  const kustomization = decodeKustomization(String(found[0]))
  if (isKubectlError(kustomization)) return kustomization
  warnDeprecatedFields(session, kustomization)
  return validateTypeMeta(kustomization, directory) ?? withDeprecatedChartsConverted(kustomization)
}
