/** Manifests that lie beside a kustomization and are missing from it, so that they never reach the cluster. */

import { isByName } from '../../../links/edge.ts'
import { lazy } from '../../../std/cache.ts'
import { isMap, jsonListAt } from '../../../std/json-value.ts'
import { isWithin } from '../../../std/paths.ts'
import { parseYaml } from '../../../std/yaml.ts'
import { type MissingObject, unlistedFileRule } from '../../findings/gitops/unlisted-file.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Application } from '../../model/applications/application.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { baseName, join, parentOf, relative } from '../../model/files/paths.ts'
import type { SourceCommand } from '../../model/files/pipeline.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { kindOf, nameOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { DiscoveryContext } from '../files/discovery-context.ts'
import { readKustomization } from '../files/kustomize-references.ts'
import { writtenNamespace } from '../files/links.ts'
import { commandFinder } from '../files/pipeline-commands.ts'
import { placeOfTexts } from '../files/positions.ts'
import { kustomizationFile } from '../files/source-folders.ts'
import { fileText } from '../files/text.ts'
import { targetTitle } from '../references/edge.ts'
import { edgesOf } from '../references/edges.ts'
import { generatedObjects } from '../references/generated-objects.ts'
import type { SourceFile } from './classify.ts'

/** The configurations of a kustomization's generator plugins, such as ksops, which list files of their own. */
function generatorTexts(files: FileTree, kustomization: string, text: string): readonly string[] {
  const parsed = parseYaml(text)
  return jsonListAt(parsed.ok ? parsed.value : undefined, 'generators')
    .filter((entry) => typeof entry === 'string')
    .filter((entry) => !entry.includes('\n'))
    .map((path) => fileText(files.unrecorded ?? files, join(parentOf(kustomization), path)))
}

/** `db-service.yaml` does not name `service.yaml`, but `#-service.yaml` does. */
const namesFile = (text: string, name: string): boolean =>
  text
    .split(name)
    .some((after, index, parts) => index > 0 && !/\w[.-]?$/.test(parts[index - 1]!) && !/^[.-]?\w/.test(after))

/** A person fills in such a file, and applies the copy. */
const EXAMPLE_NAME = /example|sample|template|tmpl|dist\b/i

const FILL_IN = /^(?:[<$]|your[-_ ])|(?:change|replace)[-_ ]?me/i

/** A ConfigMap or Secret with a blank or a placeholder is left out on purpose, so that it does not overwrite the real one. */
const isBlankForm = ({ object }: Manifest): boolean =>
  [object.data, object.stringData]
    .flatMap((data) => (isMap(data) ? Object.values(data) : []))
    .some((value) => !value || (!String(value).includes('\n') && FILL_IN.test(String(value))))

type MissingObjectFinder = (file: SourceFile) => MissingObject | undefined

/** Returns a function that finds an object of an unlisted file which an application refers to, and which nothing else provides. */
export function missingObjectFinder(
  files: FileTree,
  applications: readonly Application[],
  commands: readonly SourceCommand[],
): MissingObjectFinder {
  const commandsOf = lazy(() => commandFinder(files, commands))
  const provided = lazy(() => {
    const all = applications.flatMap(({ manifests }) => manifests)
    const generated = generatedObjects(all).map(({ kind, name }) => `${kind} ${name}`)
    return new Set([...all.map((one) => `${kindOf(one)} ${nameOf(one)}`), ...generated])
  })
  const missingFor = (manifest: Manifest, { manifests }: Application, folder: string): readonly MissingObject[] => {
    const edges = manifests.flatMap(edgesOf).filter(isByName)
    // Without a namespace of its own, the object would get that of the applications that are built from its folder.
    const isInReach = (namespace: string): boolean =>
      [writtenNamespace(manifest.object), ''].includes(namespace) ||
      manifests.some(({ place }) => isWithin(files.realPath(place.file), folder))
    return edges
      .filter(
        ({ target, isOptional }) => !isOptional && target.kind === kindOf(manifest) && target.name === nameOf(manifest),
      )
      .filter(({ target }) => isInReach(target.namespace))
      .map(({ target, from }) => ({ target: targetTitle(target), neededBy: titleOf(from) }))
  }
  return ({ path, unlistedManifests: manifests = [] }) => {
    if (EXAMPLE_NAME.test(baseName(path)) || manifests.some(isBlankForm)) return undefined
    if (commandsOf()({ type: 'manifests', path, manifests, findings: [] }).length > 0) return undefined
    const folder = files.realPath(parentOf(path))
    return manifests
      .filter((manifest) => !provided().has(`${kindOf(manifest)} ${nameOf(manifest)}`))
      .flatMap((manifest) => applications.flatMap((application) => missingFor(manifest, application, folder)))[0]
  }
}

/** If the Config makes this rule an error, returns a function that finds the kustomization beside a file, or one that lists its siblings. */
export function strictKustomizationFinder(
  { files, config, referencesOf }: DiscoveryContext,
  kustomizations: readonly string[],
): ((file: string) => string | undefined) | undefined {
  if (!config.severity?.some(({ rule, severity }) => rule === unlistedFileRule.name && severity === 'error'))
    return undefined
  const references = kustomizations.flatMap(referencesOf)
  return (file) =>
    EXAMPLE_NAME.test(baseName(file))
      ? undefined
      : (kustomizationFile(files, parentOf(file)) ??
        references.find(
          ({ path, folder }) =>
            parentOf(path) === parentOf(file) && isWithin(files.realPath(file), files.realPath(folder)),
        )?.file)
}

/**
 * Beside a kustomization that Flux or Argo CD does not deploy, only a file that defines a missing object is reported.
 *
 * @param deployed The real paths of the files that Flux or Argo CD reads.
 * @param strictKustomizationOf If the Config asks for every unlisted file, finds the kustomization that should list one.
 */
export const unlistedFiles = (
  files: FileTree,
  sourceFiles: readonly SourceFile[],
  deployed: ReadonlySet<string>,
  missingObjectIn: MissingObjectFinder = () => undefined,
  strictKustomizationOf?: (file: string) => string | undefined,
): readonly Finding[] =>
  sourceFiles.flatMap((sourceFile): readonly Finding[] => {
    const { path: file, isUnlisted } = sourceFile
    if (!isUnlisted || deployed.has(files.realPath(file))) return []
    const strict = strictKustomizationOf?.(file)
    const kustomization = strict ?? kustomizationFile(files, parentOf(file))
    if (!kustomization) return []
    // A kustomization that is empty or cannot be parsed has an error of its own, and its list is unknown.
    if (Object.keys(readKustomization(files, parentOf(kustomization))).length === 0) return []
    const text = fileText(files, kustomization)
    // An entry that is commented out was left out on purpose.
    if ([text, ...generatorTexts(files, kustomization, text)].some((one) => namesFile(one, baseName(file)))) return []
    const missing = missingObjectIn(sourceFile)
    if (!missing && !strict && !deployed.has(files.realPath(kustomization))) return []
    const place = placeOfTexts(kustomization, text, ['resources:'])
    return [
      createFinding(
        unlistedFileRule,
        { place },
        { type: 'not-in-resources', fileName: relative(parentOf(kustomization), file), ...(missing && { missing }) },
      ),
    ]
  })
