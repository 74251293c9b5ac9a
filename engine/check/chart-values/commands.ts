/** Builds the `helm template` and `kubefold check` commands that reproduce a finding of `--search-values`. */

import { shellWord } from '../../std/shell-word.ts'
import { DEPLOYER_VALUES, REMOTE_CHART, reproductionIntroduction } from '../findings/values/search-text.ts'
import type { SourceOptions } from '../load/files/discovery-context.ts'
import { isReleaseName } from '../load/helm/release-name.ts'
import type { Application } from '../model/applications/application.ts'
import type { RenderedRelease } from '../model/applications/helm-revision.ts'
import { isRemotePath } from '../model/files/remote-source.ts'
import type { NamedSetFlag } from '../model/files/set-flags.ts'
import type { Finding } from '../model/findings/finding.ts'
import { type Candidate, NO_OVERRIDES, provenanceOf } from '../model/findings/values-candidate.ts'
import type { Trigger } from '../model/findings/values-result.ts'
import { titleOf } from '../model/objects/identity.ts'
import type { Secrets } from '../model/objects/secrets.ts'
import { flagsFor, remainingFlags } from './set-flags.ts'

export interface CommandContext {
  readonly application: Application
  readonly release: RenderedRelease
  /** The flags that the user typed. `otherFlags` are those that are not about Helm values. */
  readonly options: SourceOptions & { readonly otherFlags?: readonly string[] | undefined }
  readonly secrets: Secrets
  /** A plain check does not report the finding, because it takes a comparison of two renders. */
  readonly needsSearch: boolean
}

/** Helm refuses an invalid name, and reads one that starts with `-` as a flag. */
const releaseWord = (name: string): string => (isReleaseName(name) ? name : 'release-name')

type Words = readonly string[]

/** Quotes the words that a shell would split or expand. */
const commandText = (words: Words): string =>
  words.map((word) => (/^[\w-][\w@+:./=-]*$/.test(word) ? word : shellWord(word))).join(' ')

/** `--name value` for each value. One that starts with `-` is joined with `=`, or it would be read as a flag. */
const flag = (name: string, values: readonly (string | undefined)[] = []): Words =>
  values.flatMap((value) => {
    if (value === undefined) return []
    return value.startsWith('-') ? `--${name}=${value}` : [`--${name}`, value]
  })

const setWords = (flags: readonly NamedSetFlag[]): Words =>
  flags.flatMap(({ name, argument }) => flag(name, [argument]))

function chartWord({ path }: RenderedRelease): string {
  if (isRemotePath(path)) return REMOTE_CHART
  return path.startsWith('-') ? `./${path}` : path
}

const changeWords = ({ overrides, apiVersions }: Candidate): Words => [
  ...flag('api-versions', apiVersions),
  ...setWords(flagsFor(overrides)),
]

/** A cluster may have hundreds of custom APIs. Only those that a template names can matter. */
function namedApiVersions({ chart, helmOptions }: RenderedRelease): Words {
  const templatesOf = ({ templates, subcharts }: typeof chart): Words => [
    ...Object.values(templates),
    ...subcharts.flatMap(templatesOf),
  ]
  const text = templatesOf(chart).join('\n')
  return [...new Set(helmOptions.apiVersions)].filter((api) => text.includes(`"${api}"`))
}

/**
 * The values of a deployer are in no file, so the command has the placeholder `DEPLOYER_VALUES` for one.
 *
 * `helm template` only renders. To get the verdict of an API server, pipe it to `kubectl apply --dry-run=server -f -`.
 * If a template asks `.Capabilities` for a built-in kind, the user has to add it, as in `--api-versions
 * policy/v1/PodDisruptionBudget`. The printed commands do not apply post-renderers.
 */
function helmWords({ application, release, secrets }: CommandContext, candidate: Candidate): Words {
  const { name, namespace, helmOptions, values } = release
  return [
    'helm',
    'template',
    releaseWord(candidate.releaseName ?? name),
    chartWord(release),
    ...flag('namespace', namespace === 'default' ? [] : [namespace]),
    ...flag('kube-version', [helmOptions.kubeVersion]),
    ...(helmOptions.skipsSchemaValidation ? ['--skip-schema-validation'] : []),
    ...flag('api-versions', namedApiVersions(release)),
    ...flag('values', application.deployedBy ? [DEPLOYER_VALUES] : helmOptions.values),
    ...setWords(remainingFlags(helmOptions.set, values, candidate.overrides, secrets)),
    ...changeWords(candidate),
  ]
}

/**
 * Builds the `kubefold check` command. It repeats only the flags, because the configuration file is read again anyway.
 */
function kubefoldWords({ application, release, options, secrets }: CommandContext, candidate: Candidate): Words {
  const userOptions = application.deployedBy
    ? {
        release: releaseWord(release.name),
        namespace: release.namespace,
        apiVersions: namedApiVersions(release),
        values: [DEPLOYER_VALUES],
        set: [],
      }
    : options
  return [
    'kubefold',
    'check',
    chartWord(release),
    ...(options.otherFlags ?? []),
    ...flag('release', [candidate.releaseName ?? userOptions.release]),
    ...flag('namespace', [userOptions.namespace]),
    ...flag('api-versions', userOptions.apiVersions),
    ...flag('values', userOptions.values),
    ...setWords(remainingFlags(userOptions.set ?? [], release.values, candidate.overrides, secrets)),
    ...changeWords(candidate),
  ]
}

/** The candidate as the report shows it: its changes, and the commands that reproduce the finding. */
function triggerOf(context: CommandContext, candidate: Candidate): Trigger {
  const { overrides, ...others } = candidate
  return {
    settings: overrides.map((override) => ({
      keys: override.path,
      value: override.value,
      origin: override.origin,
      provenance: provenanceOf(override),
    })),
    ...others,
    flags: commandText([...flag('release', [candidate.releaseName]), ...changeWords(candidate)]),
    commands: {
      helm: commandText(helmWords(context, candidate)),
      kubefold: commandText(
        context.needsSearch
          ? [...kubefoldWords(context, NO_OVERRIDES), '--search-values']
          : kubefoldWords(context, candidate),
      ),
    },
  }
}

/** The commands come first among the details, because a short report shows only the first ones. */
export function withCommands(context: CommandContext, candidate: Candidate, finding: Finding): Finding {
  const trigger = triggerOf(context, candidate)
  const { helm, kubefold } = trigger.commands
  const { deployedBy } = context.application
  const introduction = reproductionIntroduction(deployedBy && titleOf(deployedBy), isRemotePath(context.release.path))
  return {
    ...finding,
    trigger,
    because: [introduction, `  ${helm}`, `  ${kubefold}`, ...(finding.because ?? [])],
  }
}
