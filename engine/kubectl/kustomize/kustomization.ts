/**
 * Reads and validates a kustomization file.
 *
 * Upstream: sigs.k8s.io/kustomize/api/types/kustomization.go
 */
import { isMap, type TreeMap } from '../../std/tree.ts'
import { parseYaml } from '../../std/yaml.ts'
import { absolutePath, joinPath, readFile } from '../paths.ts'
import { type Refusal, refuse } from '../refusal.ts'
import { complain, type Session } from '../session.ts'
import { FIELD_NAMES, fieldProblem } from './shape.ts'

const FILES = ['kustomization.yaml', 'kustomization.yml', 'Kustomization']

/** Deprecated fields and their replacements. */
const OLD: Readonly<Record<string, string>> = {
  bases: "'resources'",
  commonLabels: "'labels'",
  imageTags: "'images'",
  patchesJson6902: "'patches'",
  patchesStrategicMerge: "'patches'",
  vars: "'replacements'",
}

function problemWith(kustomization: TreeMap, directory: string): Refusal | undefined {
  const { kind = 'Kustomization', apiVersion } = kustomization
  const isComponent = kind === 'Component'
  const version = `kustomize.config.k8s.io/v1${isComponent ? 'alpha' : 'beta'}1`
  const problems = [
    !isComponent && kind !== 'Kustomization' && 'kind should be Kustomization or Component',
    apiVersion && apiVersion !== version && `apiVersion for ${kind} should be ${version}`,
  ].filter(Boolean)
  if (problems.length > 0)
    return refuse(`Failed to read kustomization file under ${directory}:\n${problems.join('\n')}`)
  return undefined
}

/** Go's JSON decoder matches field names case-insensitively. */
const fieldNamed = (name: string): string =>
  FIELD_NAMES.find((field) => field.toLowerCase() === name.toLowerCase()) ?? name

function warnOfOld(session: Session, kustomization: TreeMap): void {
  const old = Object.keys(OLD).filter((field) => field in kustomization)
  for (const field of old) {
    const experimental = field === 'vars' ? ' [EXPERIMENTAL]' : ''
    complain(
      session,
      `# Warning: '${field}' is deprecated. Please use ${OLD[field]} instead.${experimental} Run 'kustomize edit fix' to update your Kustomization automatically.\n`,
    )
  }
}

export function readKustomization(session: Session, path: string): TreeMap | Refusal {
  const directory = absolutePath(session.client, path)
  const found = FILES.filter((name) => readFile(session.client, joinPath(directory, name)) !== undefined)
  if (found.length > 1) return refuse(`Found multiple kustomization files under: ${directory}`)
  if (found.length === 0)
    return refuse(
      `unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '${directory}'`,
    )
  const text = String(readFile(session.client, joinPath(directory, found[0]!)))
  const parsed = parseYaml(text, { allowsRepeated: true })
  if (!parsed.ok) return refuse(`invalid Kustomization: yaml: ${parsed.problem.says}`)
  if (text.trim() === '' || !isMap(parsed.value)) return refuse('kustomization.yaml is empty')
  const kustomization = Object.fromEntries(
    Object.entries(parsed.value).map(([field, value]) => [fieldNamed(field), value]),
  )
  const wrong = fieldProblem(kustomization)
  if (wrong) return refuse(`invalid Kustomization: json: ${wrong}`)
  warnOfOld(session, kustomization)
  return problemWith(kustomization, directory) ?? kustomization
}
