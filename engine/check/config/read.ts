/** Reads a Config from the text of `kubefold.yaml` or from a plain object. */

import type { z } from 'zod'
import { explainYaml } from '../../std/yaml/explain.ts'
import { parseYaml, splitYaml } from '../../std/yaml.ts'
import { type InvalidConfigCause, invalidConfigRule } from '../findings/config/invalid-config.ts'
import { createFinding } from '../findings/rule.ts'
import { isCatalog, isUrl } from '../load/files/crds-location.ts'
import { readManifests } from '../load/files/read-manifests.ts'
import { maskParserError } from '../load/secrets/tool-errors.ts'
import type { Config, SourceConfig } from '../model/applications/config.ts'
import type { Finding, Place } from '../model/findings/finding.ts'
import { lintNamed } from '../rules/lints/lints.ts'
import { inOrderOfLines, validate } from '../schema/problems.ts'
import { MALFUNCTION_RULES, MALFUNCTIONS } from './malfunctions.ts'
import { configSchema } from './schema.ts'
import { matchesThatShadow } from './shadowed-rules.ts'

/** A Config as users write it. */
export type ConfigInput = z.input<typeof configSchema>

export type ReadConfig = { readonly config: Config } | { readonly findings: readonly Finding[] }

export interface ReadConfigOptions {
  /** If given, a path in the Config that does not exist is an error. */
  readonly exists?: (path: string) => boolean
  /** Why a path that seems not to exist may not be read. */
  readonly refusal?: ((path: string) => string | undefined) | undefined
}

type Fields = z.output<typeof configSchema>

function resolvePath(directory: string, path: string): string {
  const joined = /^([A-Za-z]:)?\//.test(path) ? path : `${directory}/${path}`
  const segments: string[] = []
  for (const segment of joined.split('/').filter((segment) => segment !== '' && segment !== '.')) {
    if (segment === '..' && segments.length > 0 && segments.at(-1) !== '..') segments.pop()
    else segments.push(segment)
  }
  const root = joined.startsWith('/') ? '/' : ''
  return root + segments.join('/') || '.'
}

export function resolveSource(directory: string, source: SourceConfig): SourceConfig {
  const resolve = (path: string): string => resolvePath(directory, path)
  if ('path' in source) return { ...source, path: resolve(source.path) }
  return { ...source, chart: resolve(source.chart), values: source.values.map(resolve) }
}

/** Returns the file, line and column of a field. */
type PlaceOf = (path: readonly string[]) => Place

/** Reads `ignore`, `severity` and `lints`. A lint that is given a severity is turned on. */
function acceptanceOf(
  { ignore, severity, lints }: Fields,
  placeOf: PlaceOf,
): Pick<Config, 'ignore' | 'severity' | 'groupSeverity' | 'lints'> {
  const all = Object.entries(severity ?? {}).map(([rule, level]) => ({
    rule,
    severity: level,
    place: placeOf(['severity', rule]),
  }))
  const group = all.find(({ rule }) => rule === MALFUNCTIONS)
  const settings = all.filter((one) => one !== group)
  const enabled = settings
    .filter((one) => one.severity !== 'off' && one.severity !== 'default' && lintNamed(one.rule))
    .map(({ rule }) => [rule, true])
  return {
    lints: { ...Object.fromEntries(enabled), ...lints },
    ...(ignore && { ignore: ignore.map((entry, index) => ({ ...entry, place: placeOf(['ignore', String(index)]) })) }),
    ...(severity && { severity: settings }),
    ...(group && {
      groupSeverity: MALFUNCTION_RULES.map((rule) => ({ ...group, rule })),
    }),
  }
}

/**
 * The place of each call of an image rule, by its path joined with spaces. A call can be checked only later, against
 * the manifests, and its error needs this place.
 */
function callPlacesOf({ images }: Fields, placeOf: PlaceOf): Pick<Config, 'callPlaces'> {
  const fields = (images ?? []).flatMap(({ paths = {} }, rule) =>
    Object.entries(paths).flatMap(([path, { calls = [] }]) =>
      calls.map((_call, index) => ['images', String(rule), 'paths', path, 'calls', String(index)]),
    ),
  )
  return fields.length > 0
    ? { callPlaces: Object.fromEntries(fields.map((field) => [field.join(' '), placeOf(field)])) }
    : {}
}

function shadowedRulesOf({ images }: Fields, placeOf: PlaceOf): Pick<Config, 'shadowedRules'> {
  const shadowedRules = (images ?? []).flatMap(({ match }, index, rules) => {
    const earlierMatches = matchesThatShadow(rules, index)
    if (earlierMatches.length === 0) return []
    return { field: `the image rule for "${match}"`, earlierMatches, place: placeOf(['images', String(index)]) }
  })
  return shadowedRules.length > 0 ? { shadowedRules } : {}
}

function assumedOf({ cluster }: Fields, directory: string): Pick<Config, 'assumed' | 'assumedPaths'> {
  const entries = cluster?.assume ?? []
  const assumed = entries.filter((entry) => 'kind' in entry)
  const assumedPaths = entries.flatMap((entry, index) =>
    'path' in entry ? { path: resolvePath(directory, entry.path), index } : [],
  )
  return { ...(assumed.length > 0 && { assumed }), ...(assumedPaths.length > 0 && { assumedPaths }) }
}

function clusterOf(fields: Fields, directory: string): Partial<Config> {
  const { version, nodes, nodeLabels, existing, selfContained, snapshot, crds } = fields.cluster ?? {}
  return {
    ...(version && { version }),
    ...(nodes && { nodes }),
    ...(nodeLabels && { nodeLabels }),
    ...(existing && { existing: existing.map((path) => resolvePath(directory, path)) }),
    ...(selfContained && { isSelfContained: true }),
    ...assumedOf(fields, directory),
    ...(snapshot && { snapshot: resolvePath(directory, snapshot) }),
    ...(crds && { crds: crds.map((location) => (isUrl(location) ? location : resolvePath(directory, location))) }),
  }
}

function toConfig(fields: Fields, directory: string, placeOf: PlaceOf): Config {
  const { sources, exclude, variables, gitops, images, scenarios } = fields
  return {
    ...(sources && { sources: sources.map((source) => resolveSource(directory, source)) }),
    exclude: exclude ?? [],
    ...(fields.confirm && { confirm: fields.confirm.map((path) => resolvePath(directory, path)) }),
    directory,
    variables: variables ?? {},
    ...(gitops && {
      gitops: {
        repositoryUrls: gitops.repositoryUrls ?? undefined,
        revisions: gitops.revisions ?? undefined,
        fluxVersion: gitops.fluxVersion ?? undefined,
        argocdVersion: gitops.argocdVersion ?? undefined,
        commonValues: gitops.commonValues?.map((path) => resolvePath(directory, path)),
      },
    }),
    ...clusterOf(fields, directory),
    images: images ?? [],
    ...(fields.traffic && { traffic: fields.traffic }),
    ...callPlacesOf(fields, placeOf),
    ...shadowedRulesOf(fields, placeOf),
    ...(fields.unbuiltImages && { unbuiltImages: fields.unbuiltImages }),
    ...acceptanceOf(fields, placeOf),
    scenarios: scenarios ?? [],
  }
}

/** A file or folder, and the field that names it. */
interface ConfiguredPath {
  readonly path: string
  readonly field: readonly string[]
}

const pathsInList = (paths: readonly string[], field: readonly string[]): readonly ConfiguredPath[] =>
  paths.map((path, index) => ({ path, field: [...field, String(index)] }))

function pathsOfSource(source: SourceConfig, index: number): readonly ConfiguredPath[] {
  const entry = ['sources', String(index)]
  if ('path' in source) return [{ path: source.path, field: [...entry, 'path'] }]
  return [{ path: source.chart, field: [...entry, 'chart'] }, ...pathsInList(source.values, [...entry, 'values'])]
}

/** The part of a path before its `{{…}}` variables, which a catalog of JSON Schemas has. Any other path is returned whole. */
const folderOfTemplate = (path: string): string =>
  isCatalog(path) ? resolvePath('.', path.slice(0, path.lastIndexOf('/', path.indexOf('{{')) + 1)) : path

const configuredPaths = ({
  sources = [],
  confirm = [],
  existing = [],
  assumedPaths = [],
  crds = [],
  gitops,
}: Config): readonly ConfiguredPath[] => [
  ...sources.flatMap(pathsOfSource),
  ...pathsInList(confirm, ['confirm']),
  ...pathsInList(gitops?.commonValues ?? [], ['gitops', 'commonValues']),
  ...pathsInList(existing, ['cluster', 'existing']),
  ...assumedPaths.map(({ path, index }) => ({ path, field: ['cluster', 'assume', String(index), 'path'] })),
  ...pathsInList(crds, ['cluster', 'crds'])
    .filter(({ path }) => !isUrl(path))
    .map(({ path, field }) => ({ path: folderOfTemplate(path), field })),
]

function readConfigValue(
  value: unknown,
  file: string,
  placeOf: PlaceOf,
  { exists = () => true, refusal }: ReadConfigOptions,
): ReadConfig {
  const findingAtField = (field: readonly string[], cause: InvalidConfigCause): Finding =>
    createFinding(invalidConfigRule, { place: placeOf(field) }, cause)
  const result = validate(configSchema, value)
  if ('problems' in result) {
    const findings = result.problems.map((problem) =>
      findingAtField(problem.path, { type: 'invalid-field', ...problem }),
    )
    return { findings: inOrderOfLines(findings) }
  }
  const config = toConfig(result.value, resolvePath('.', file.replace(/[^/]*$/, '')), placeOf)
  const findings = configuredPaths(config)
    .filter(({ path }) => !exists(path))
    .map(({ path, field }) => findingAtField(field, { type: 'unreadable-path', field, path, refusal: refusal?.(path) }))
  return findings.length === 0 ? { config } : { findings: inOrderOfLines(findings) }
}

function readConfigText(text: string, file: string, options: ReadConfigOptions): ReadConfig {
  const at = (line: number): Place => ({ file, line, column: 1 })
  const refuse = (line: number, cause: InvalidConfigCause): ReadConfig => ({
    findings: [createFinding(invalidConfigRule, { place: at(line) }, cause)],
  })
  // `y` and `no` stay strings: they are likely names of zones and values of labels.
  const [first, second] = splitYaml(text)
    .map(({ text, firstLine }) => ({ text, firstLine, parsed: parseYaml(text, { keepsWords: true }) }))
    .filter(({ parsed }) => !parsed.ok || parsed.value !== null)
  if (!first) return readConfigValue({}, file, () => at(1), options)
  const { firstLine, parsed } = first
  if (!parsed.ok) {
    const { line, mistake } = explainYaml(first.text, parsed.problem)
    return refuse(firstLine + line - 1, { type: 'invalid-yaml', parserError: parsed.problem.message, mistake })
  }
  if (second) return refuse(second.firstLine, { type: 'several-documents' })
  const placeOf = readManifests(text, file).manifests[0]?.placeOf ?? (() => at(firstLine))
  return readConfigValue(parsed.value, file, placeOf, options)
}

/** Paths in the Config are resolved against the folder of `path`, which uses forward slashes. */
export function readConfig(
  input: string | ConfigInput,
  path = 'kubefold.yaml',
  options: ReadConfigOptions = {},
): ReadConfig {
  const result =
    typeof input === 'string'
      ? readConfigText(input.replace(/^\uFEFF/, ''), path, options)
      : readConfigValue(input, path, () => ({ file: path, line: 1, column: 1 }), options)
  return 'config' in result ? result : { findings: result.findings.map(maskParserError) }
}
