/** Renders a chart as the `helm` commands of the repository install it: with their release names, namespaces and values. */

import { catchTemplateOrLimitError, isTemplateError } from '../../../lang/go-template/errors.ts'
import { groupBy } from '../../../std/group-by.ts'
import { jsonAtPath } from '../../../std/json-value.ts'
import { counted } from '../../../std/plural.ts'
import { pathNotFoundRule } from '../../findings/gitops/path-not-found.ts'
import { helmFailureOf } from '../../findings/helm/helm-render.ts'
import { createFinding } from '../../findings/rule.ts'
import { withoutBlameOnOtherValues } from '../../findings/values/ineffective-value.ts'
import type { Release } from '../../model/applications/helm-release.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { baseName, join } from '../../model/files/paths.ts'
import type { SourceCommand } from '../../model/files/pipeline.ts'
import { applySetFlag, type SetFlag } from '../../model/files/set-flags.ts'
import { type Doubt, ONLY_VALUES } from '../../model/findings/doubt.ts'
import { type Finding, placeText } from '../../model/findings/finding.ts'
import { pathOfSetKey } from '../../model/findings/values-candidate.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import type { DiscoveryContext } from '../files/discovery-context.ts'
import { evidenceOfCommand } from '../files/pipeline-commands.ts'
import { valuesIn, withDefaultsOnly } from '../helm/chart-defaults.ts'
import { type LoadedChart, loadChart } from '../helm/helm.ts'
import { isReleaseName } from '../helm/release-name.ts'
import { isCredentialKey } from '../secrets/credentials.ts'
import { asInstalled, releaseOf, type UnpreparedApplication, unpreparedApplicationOf } from './drafts.ts'
import { failsWithOtherValues, type Unknowns } from './other-values.ts'
import { namespaceOf } from './pipeline-settings.ts'

/** A loop over tenants can install one chart any number of times. */
const MAX_RELEASES_OF_CHART = 20

const isValidFlag = (flag: SetFlag): boolean =>
  !isTemplateError(catchTemplateOrLimitError(() => void applySetFlag({}, flag)))

/** What a command says of its release. A flag or a file that cannot be used counts as unknown, because a script is no usage error. */
function installationOf(context: DiscoveryContext, command: SourceCommand): Installation {
  const { files } = context
  const given = releaseOf(context)
  const values = command.values.filter((path) => !files.refusal?.(path))
  const set = command.set.filter(isValidFlag)
  const name = command.release !== undefined && isReleaseName(command.release) ? command.release : undefined
  const isAllUsed = values.length === command.values.length && set.length === command.set.length
  return {
    command,
    release: {
      ...given,
      name: given.name ?? name,
      namespace: given.namespace ?? namespaceOf(command),
      values,
      set,
      commandPlace: command.place,
    },
    hasUnknownValues: command.hasUnknownValues || command.isGuess || !isAllUsed,
  }
}

interface Installation {
  readonly command: SourceCommand
  readonly release: Release
  readonly hasUnknownValues: boolean
}

const IMAGE_KEY = /(?:^|\.)(?:image|imageName|imageTag|tag|repository)$/

/**
 * A placeholder such as `__IMAGE_TAG__` for each unknown value that nothing else sets. It later gets a dummy value that fits its field.
 * An image or a credential always gets one, because a default such as `latest` or `changeme` is not what runs.
 */
function placeholderFlags(files: FileTree, chart: string, { command, release }: Installation): readonly SetFlag[] {
  const layers = [join(chart, 'values.yaml'), ...release.values].map((path) => valuesIn(files, path))
  const isBlank = (key: string): boolean =>
    layers.every((values) => (jsonAtPath(values, ...key.split('.')) ?? '') === '')
  const placeholderOf = (key: string): string => `__${key.replace(/\W+/g, '_').slice(0, 60).toUpperCase()}__`
  return command.unknownKeys
    .filter((key) => isBlank(key) || IMAGE_KEY.test(key) || isCredentialKey(key))
    .map((key): SetFlag => ({ name: 'set-string', argument: `${key}=${placeholderOf(key)}` }))
    .filter(isValidFlag)
}

/** While some values are not known, one that the chart misses is a gap, as it is with the defaults alone. */
function render(
  files: FileTree,
  chart: string,
  installation: Installation,
): Omit<LoadedChart, 'fileCount'> & { readonly lacksKeys?: boolean } {
  const { command, release, hasUnknownValues } = installation
  const placeholders = placeholderFlags(files, chart, installation)
  const loaded = loadChart(files, chart, { ...release, set: [...release.set, ...placeholders] })
  // A schema or a template may refuse a placeholder, or a default that the command replaces.
  const isRefused = command.unknownKeys.length > 0 && loaded.manifests.length === 0
  if (!isRefused && !hasUnknownValues) return loaded
  // A placeholder leaves no value unset, so a nil pointer is the chart's own mistake.
  const hasOwnMistake = loaded.findings.some((finding) => helmFailureOf(finding)?.error.isNilPointer)
  const partial = isRefused && !hasOwnMistake ? loadChart(files, chart, release) : loaded
  const placesOf = ({ findings }: LoadedChart): string => findings.map(({ place }) => placeText(place)).join()
  // A failure that is the same with and without the placeholders is not caused by leaving them out.
  const lacksKeys = placesOf(partial) !== placesOf(loaded)
  const findings = withoutBlameOnOtherValues(partial.findings)
  return { ...withDefaultsOnly(files, chart, { ...partial, findings }, hasUnknownValues || lacksKeys), lacksKeys }
}

/** The doubts of the command, and those that arise when its settings are applied. */
function releaseDoubts(
  files: FileTree,
  chart: string,
  installation: Installation,
  lacksKeys = false,
): readonly Doubt[] {
  const { command, release, hasUnknownValues } = installation
  const { place, unknownKeys, doubts = [] } = command
  const isNameUnused = (name: 'name' | 'namespace', written: string | undefined): boolean =>
    written !== undefined && release[name] === undefined
  const isPartlyUsed =
    hasUnknownValues || isNameUnused('name', command.release) || isNameUnused('namespace', command.namespace)
  const doubt = (reason: string): Doubt => ({ about: 'content', reason, place })
  const replacesValue = lacksKeys || placeholderFlags(files, chart, installation).length < unknownKeys.length
  return [
    ...doubts,
    ...(isPartlyUsed && doubts.every(({ reach }) => reach)
      ? [doubt('some settings of the command cannot be used')]
      : []),
    ...(replacesValue
      ? [
          {
            ...doubt('a value that only the pipeline knows replaces one of the files'),
            reach: { ...ONLY_VALUES, chartValues: unknownKeys.map(pathOfSetKey) },
          },
        ]
      : []),
  ]
}

const unknownFieldOf = ({ reach }: Doubt): Unknowns['fields'] => {
  if (reach?.only === 'namespace') return ['namespace']
  return reach?.isReleaseName ? ['name'] : []
}

/** The doubts of a release, without those about an unknown whose value makes no difference to the chart's failure. */
function testedDoubts(
  files: FileTree,
  chart: string,
  installation: Installation,
  loaded: ReturnType<typeof render>,
  release: Release,
): readonly Doubt[] {
  const doubts = releaseDoubts(files, chart, installation, loaded.lacksKeys)
  const untestable = doubts.filter((doubt) => !doubt.reach?.chartValues && unknownFieldOf(doubt).length === 0)
  if (loaded.lacksKeys || loaded.manifests.length > 0 || untestable.length === doubts.length) return doubts
  const unknowns = { keys: installation.command.unknownKeys, fields: doubts.flatMap(unknownFieldOf) }
  const filled = { ...release, set: [...release.set, ...placeholderFlags(files, chart, installation)] }
  return failsWithOtherValues(files, chart, filled, unknowns, loaded) ? untestable : doubts
}

/**
 * Warns if `helm` names a values file that does not exist. A file that git ignores, or that an earlier step may write, is not among them.
 */
const missingValuesFindings = ({ name, place, missingValues = [] }: SourceCommand): readonly Finding[] =>
  missingValues.map((path) =>
    createFinding(pathNotFoundRule, { place }, { type: 'no-values-file', command: name, path }),
  )

function unknownValueAssumptions({ command, hasUnknownValues }: Installation): readonly Assumption[] {
  const { name, place, unknownKeys } = command
  const subjects = [...unknownKeys, ...(hasUnknownValues ? [`some values of ${name} at ${placeText(place)}`] : [])]
  const message = 'not known until the pipeline runs; list the chart with its values under "sources" in kubefold.yaml'
  return subjects.map((subject) => ({ topic: 'input', subject, message, place }))
}

function omissionAssumptions(chart: string, omitted: readonly Installation[]): readonly Assumption[] {
  if (omitted.length === 0) return []
  const subject = `${counted(omitted.length, 'further release')} of ${chart}`
  const message = `not checked, because only ${MAX_RELEASES_OF_CHART} releases of a chart are; list the others under "sources" in kubefold.yaml`
  return [{ topic: 'input', subject, message, place: omitted[0]!.command.place }]
}

const identityOf = ({ release: { name, namespace, values, set } }: Installation): string =>
  JSON.stringify([name, namespace, values, set])

/** The last values file usually names the environment. */
const labelOf = ({ release: { name, namespace, values } }: Installation): string =>
  values.length > 0 ? baseName(values.at(-1)!) : [namespace, name].filter(Boolean).join('/') || 'defaults'

/** One draft for each way in which the commands install the chart. There are none if the user has given values. */
export function releaseDraftsOf(
  context: DiscoveryContext,
  chart: string,
  commands: readonly SourceCommand[],
): readonly UnpreparedApplication[] {
  const given = releaseOf(context)
  if (given.values.length + given.set.length > 0) return []
  const all = commands.map((command) => installationOf(context, command))
  const distinct = [...groupBy(all, identityOf).values()].map(
    (same) => same.find(({ command }) => !command.doubts) ?? same[0]!,
  )
  const installations = distinct.slice(0, MAX_RELEASES_OF_CHART)
  const omitted = omissionAssumptions(chart, distinct.slice(MAX_RELEASES_OF_CHART))
  return installations.map((installation) => {
    const release = asInstalled(context, installation.release, chart, /* isAlone */ false)
    const loaded = render(context.files, chart, { ...installation, release })
    const name = installations.length > 1 ? `${chart} (${labelOf(installation)})` : chart
    const draft = unpreparedApplicationOf(context, 'helm', chart, loaded, name)
    const doubts = testedDoubts(context.files, chart, installation, loaded, release)
    return {
      ...draft,
      ...(doubts.length > 0 && { doubts }),
      findings: [...draft.findings, ...missingValuesFindings(installation.command)],
      namespace: release.namespace,
      assumptions: [...draft.assumptions, ...unknownValueAssumptions(installation), ...omitted],
      chartValues: { files: release.values, set: release.set },
      evidence: evidenceOfCommand(installation.command),
    }
  })
}
