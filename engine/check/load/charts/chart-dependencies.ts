/** Determines the repository and the version from which each dependency of a chart is downloaded. */
import type { Dependency } from '../../../helm/chart/chart.ts'
import { parseConstraint, parseSemver, satisfies } from '../../../helm/chart/semver.ts'
import { isList, isMap, jsonAtPath } from '../../../std/json-value.ts'
import { parseYaml } from '../../../std/yaml.ts'
import type { ChartSource } from '../../model/files/remote-source.ts'

/** Returns the text of a file of one chart. */
export type ChartText = (name: string) => string | undefined

export function chartField(text: string | undefined, field: string): unknown {
  const parsed = parseYaml(text ?? '', { allowsRepeated: true })
  return parsed.ok ? jsonAtPath(parsed.value, field) : undefined
}

function listedIn(textOf: ChartText, names: readonly string[]): readonly Dependency[] {
  const lists = names.map((name) => chartField(textOf(name), 'dependencies'))
  return (lists.find(isList) ?? []).flatMap((item) => (isMap(item) ? (item as Dependency) : []))
}

export const declaredDependencies = (textOf: ChartText): readonly Dependency[] =>
  listedIn(textOf, ['Chart.yaml', 'requirements.yaml'])

const isRemote = ({ repository }: Dependency): boolean => /^(https?|oci):\/\//.test(String(repository))

/** `@name` and `alias:name` refer to the user's own list of Helm repositories. */
const isAlias = ({ repository }: Dependency): boolean => /^(@|alias:)/.test(String(repository))

function isLockOf(declared: Dependency, locked: Dependency | undefined): boolean {
  if (locked?.name !== declared.name) return false
  if (!isRemote(declared) && !isAlias(declared)) return true
  const range = parseConstraint(String(declared.version || '*'))
  const version = parseSemver(String(locked.version))
  const isSameRepository = isAlias(declared) || locked.repository === declared.repository
  return isSameRepository && range !== undefined && version !== undefined && satisfies(range, version)
}

/**
 * The source of each dependency, in their order; undefined for one that has no URL. The lock file decides while each of its entries
 * fits the dependency at the same position. It also holds the URL behind an alias.
 *
 * So a dependency whose `repository` is an alias, such as `@stable`, can be fetched only with an up-to-date lock file.
 */
export function dependencySources(textOf: ChartText): readonly (ChartSource | undefined)[] {
  const declared = declaredDependencies(textOf)
  const locked = listedIn(textOf, ['Chart.lock', 'requirements.lock'])
  const isLocked =
    locked.length === declared.length && declared.every((dependency, index) => isLockOf(dependency, locked[index]))
  return (isLocked ? locked : declared).map((dependency) => {
    const version = dependency.version ? String(dependency.version) : undefined
    return isRemote(dependency)
      ? { type: 'chart', repository: dependency.repository!, name: String(dependency.name), version }
      : undefined
  })
}
