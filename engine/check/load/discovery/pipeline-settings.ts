/** Gives plain manifests and kustomizations the namespace, the variables and the doubts with which the commands of the repository apply them. */

import { kindOfObject } from '../../../api/schema-table.ts'
import { dnsLabel } from '../../../api/validate/formats.ts'
import { groupBy } from '../../../std/group-by.ts'
import { jsonMapAt } from '../../../std/json-value.ts'
import { unique } from '../../../std/lists.ts'
import { isWithin } from '../../../std/paths.ts'
import { invalidManifestRule } from '../../findings/manifests/invalid-manifest.ts'
import { createFinding } from '../../findings/rule.ts'
import type { SourceCommand } from '../../model/files/pipeline.ts'
import { type Doubt, ONLY_NAMESPACE } from '../../model/findings/doubt.ts'
import { type Finding, placeText } from '../../model/findings/finding.ts'
import { locationIn } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { writtenNamespace } from '../files/links.ts'
import { type CommandFinder, manifestFilesOf, onlyFile } from '../files/pipeline-commands.ts'
import type { VariableValues } from '../prepare/variables.ts'
import type { UnpreparedApplication } from './drafts.ts'

/** An invalid name is a placeholder for the reader of the script. */
export const namespaceOf = ({ namespace }: SourceCommand): string | undefined =>
  namespace !== undefined && dnsLabel(namespace).length === 0 ? namespace : undefined

function agreedValue(values: readonly string[]): string | undefined {
  const [value, ...others] = unique(values)
  return others.length === 0 ? value : undefined
}

function agreedVariables(commands: readonly SourceCommand[]): VariableValues {
  const settings = commands.flatMap(({ variables }) => Object.entries(variables))
  return Object.fromEntries(
    [...groupBy(settings, ([name]) => name)].flatMap(([name, same]) => {
      const value = agreedValue(same.map(([, given]) => given))
      return value === undefined ? [] : [[name, value]]
    }),
  )
}

const isNamespaced = ({ object }: Manifest): boolean =>
  kindOfObject(String(object.apiVersion), String(object.kind))?.namespaced === true

const needsNamespace = (manifest: Manifest): boolean => isNamespaced(manifest) && !writtenNamespace(manifest.object)

/** Manifests that the same commands apply: those of one file, or all of a kustomization. */
interface AppliedPart {
  readonly file: string | undefined
  readonly manifests: readonly Manifest[]
  readonly commands: readonly SourceCommand[]
}

function appliedPartsOf(draft: UnpreparedApplication, commandsOf: CommandFinder): readonly AppliedPart[] {
  const files = draft.type === 'manifests' ? manifestFilesOf(draft) : [undefined]
  return files
    .map((file) => {
      const source = file === undefined ? draft : onlyFile(draft, file)
      return { file, manifests: source.manifests, commands: commandsOf(source) }
    })
    .filter(({ commands }) => commands.length > 0)
}

/** `kubectl apply -n monitoring -f k8s/alerts.yaml` says nothing about a file beside it that another command applies. */
function agreedNamespace(parts: readonly AppliedPart[]): string | undefined {
  const namespacesOf = ({ commands }: AppliedPart): readonly string[] =>
    commands.flatMap((command) => namespaceOf(command) ?? [])
  const lacksNamespace = (part: AppliedPart): boolean =>
    namespacesOf(part).length === 0 && part.manifests.some(needsNamespace)
  return parts.some(lacksNamespace) ? undefined : agreedValue(parts.flatMap(namespacesOf))
}

/** A part is known if one command is understood, and applies it to the namespace in which it is checked. */
function doubtsOfPart(
  { manifests, commands }: AppliedPart,
  isCheckedAs: (command: SourceCommand) => boolean,
): readonly Doubt[] {
  const alike = manifests.some(needsNamespace) ? commands.filter(isCheckedAs) : commands
  if (alike.some(({ doubts }) => !doubts)) return []
  const { place, doubts = [] } = alike[0] ?? commands[0]!
  const reason = 'the objects were not checked in the namespace of the command'
  return alike.length > 0 ? doubts : [...doubts, { about: 'content', reason, place, reach: ONLY_NAMESPACE }]
}

/** Each doubt once. For plain manifests, it is limited to the files that its command applies. */
function doubtsOfParts(
  parts: readonly AppliedPart[],
  isCheckedAs: (command: SourceCommand) => boolean,
): readonly Doubt[] {
  const all = parts.flatMap((part) =>
    [...doubtsOfPart(part, isCheckedAs), ...variableKeyDoubts(part)].map((doubt) => ({ doubt, file: part.file })),
  )
  return [...groupBy(all, ({ doubt }) => JSON.stringify(doubt)).values()].map((same) => {
    const { doubt } = same[0]!
    const files = same.flatMap(({ file }) => file ?? [])
    const { paths: changed, ...reach } = doubt.reach ?? {}
    const paths = files.filter((file) => changed?.some((path) => isWithin(file, path)) ?? true)
    return { ...doubt, reach: files.length > 0 ? { ...reach, paths } : reach }
  })
}

/** Only values get dummy values, so a key of a ConfigMap or Secret keeps the variable that `envsubst` replaces. */
function variableKeyDoubts({ manifests, commands }: AppliedPart): readonly Doubt[] {
  if (!commands.every(({ isEdited }) => isEdited)) return []
  const fields = manifests
    .flatMap(({ object }) => ['data', 'stringData'].flatMap((field) => Object.keys(jsonMapAt(object, field))))
    .filter((key) => key.includes('$'))
    .map((key) => [key])
  const reason = 'the command may replace a variable in a key'
  return fields.length > 0 ? [{ about: 'content', reason, place: commands[0]!.place, reach: { fields } }] : []
}

/**
 * It is an error if `kubectl apply -n` applies an object that names another namespace.
 *
 * Upstream: `RequireNamespace` in cli-runtime's resource builder.
 */
function namespaceConflicts(type: SourceCommand['type'], { manifests, commands }: AppliedPart): readonly Finding[] {
  const understood = commands.filter(({ doubts }) => !doubts)
  // If none is understood, the application has their doubts.
  const strict = (understood.length > 0 ? understood : commands).filter(
    (command) => command.requiresNamespace && command.type === type && !command.isEdited,
  )
  return manifests.filter(isNamespaced).flatMap((manifest) => {
    const written = writtenNamespace(manifest.object)
    if (!written || dnsLabel(written).length > 0) return []
    const command = strict.find((one) => (namespaceOf(one) ?? written) !== written)
    if (!command) return []
    return createFinding(invalidManifestRule, locationIn(manifest, ['metadata', 'namespace']), {
      type: 'other-namespace',
      field: 'metadata.namespace',
      written,
      required: command.namespace!,
      command: placeText(command.place),
    })
  })
}

/** A setting on which the commands disagree, as those for staging and for production do, stays unknown. */
export function withPipelineSettings(draft: UnpreparedApplication, commandsOf: CommandFinder): UnpreparedApplication {
  const parts = appliedPartsOf(draft, commandsOf)
  const commands = unique(parts.flatMap((part) => part.commands))
  // A namespace that the user gives takes the place of those of the commands.
  const isGiven = draft.namespace !== undefined
  const namespace = draft.namespace ?? agreedNamespace(parts)
  const doubts = doubtsOfParts(parts, (command) => isGiven || command.namespace === namespace)
  const conflicts = isGiven ? [] : parts.flatMap((part) => namespaceConflicts(draft.type, part))
  return {
    ...draft,
    namespace,
    variables: agreedVariables(commands),
    findings: [...draft.findings, ...conflicts],
    ...(doubts.length > 0 && { doubts: [...(draft.doubts ?? []), ...doubts] }),
    ...(commands.some((command) => command.isEdited) && { isEditedByPipeline: true }),
  }
}
