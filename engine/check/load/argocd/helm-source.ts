/**
 * Renders a chart with the settings of an Application. From weakest to strongest: `valueFiles`, `valuesObject` or else `values`,
 * `parameters`, `fileParameters`. Each of them gives a layer: values with the places where they are written.
 *
 * Upstream: github.com/argoproj/argo-cd/reposerver/repository, util/helm
 */
import { HELM_HOOK_ANNOTATION } from '../../../api/well-known-names.ts'
import { readValues } from '../../../helm/chart/chart.ts'
import { mergeMaps } from '../../../helm/chart/coalesce.ts'
import { parseInto, typedValue, type ValueParser } from '../../../helm/chart/strvals.ts'
import { fromJson } from '../../../helm/functions/formats.ts'
import { catchTemplateOrLimitError, isTemplateError } from '../../../lang/go-template/errors.ts'
import type { ValueMap } from '../../../lang/go-template/values.ts'
import { isMap } from '../../../std/json-value.ts'
import { invalidValuesRule } from '../../findings/gitops/invalid-values.ts'
import { helmRenderRule } from '../../findings/helm/helm-render.ts'
import { createFinding } from '../../findings/rule.ts'
import { unusedValuesRule } from '../../findings/values/unused-values.ts'
import { failedLoad, type SourceLoadResult } from '../../model/applications/application.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { writtenAnnotation } from '../../model/objects/metadata.ts'
import { versionCapabilities } from '../charts/helm-environment.ts'
import { escapedParameter } from '../files/source-overrides.ts'
import { fileText } from '../files/text.ts'
import { valuesSetBy } from '../gitops/set-values.ts'
import { withPostProcessing } from '../helm/adjust.ts'
import { type LoadedChart, loadChart, type ValuesLayer } from '../helm/helm.ts'
import {
  fieldPlace,
  isFinding,
  isTrueAt,
  type LocatedField,
  locatedAt,
  locatedFile,
  locatedItemsAt,
  locatedYamlString,
  locationOfField,
  textItemsAt,
  textOrEmptyAt,
} from './field.ts'
import { withInheritedPlaces } from './inherited-values.ts'
import { type ArgoSource, withBuildVariables } from './source.ts'
import { plainKubeVersion, releaseNameField } from './source-fields.ts'
import { resolveFiles, valueFilesOf } from './value-files.ts'

/** The values in a file or a field. `field` has only the first document of `text`, and Helm merges all of them. */
function layerOf(field: LocatedField | Finding, text = ''): ValuesLayer | Finding {
  if (isFinding(field)) return field
  const { value = {}, placeOf } = field
  if (!isMap(value)) return createFinding(invalidValuesRule, locationOfField(field), { type: 'values-not-mapping' })
  const values = /\n---/.test(text)
    ? catchTemplateOrLimitError(() => readValues(text, 'invalid values'))
    : fromJson(value)
  if (isTemplateError(values))
    return createFinding(invalidValuesRule, locationOfField(field), {
      type: 'unparsable-values',
      error: values.message,
    })
  return { values: values as ValueMap, placeOf }
}

function inlineLayer(files: FileTree, helm: LocatedField): ValuesLayer | Finding {
  const object = locatedAt(helm, 'valuesObject')
  const text = locatedAt(helm, 'values')
  if (object.value !== undefined) return layerOf(object)
  if (typeof text.value !== 'object') return layerOf(locatedYamlString(files, text), textOrEmptyAt(text))
  return createFinding(invalidValuesRule, locationOfField(text), { type: 'values-not-string' })
}

/** One `--set NAME=TEXT`. `parse` turns the text into the value; for a file parameter it ignores the text and reads the file. */
interface Parameter {
  readonly entry: LocatedField
  readonly text: string
  readonly parse: ValueParser
}

/** In the order in which Helm applies them: `--set`, `--set-string`, then `--set-file`. */
function parametersOf(source: ArgoSource, helm: LocatedField): readonly (Parameter | Finding)[] {
  const plain = locatedItemsAt(helm, 'parameters')
    .toSorted((a, b) => Number(isTrueAt(a, 'forceString')) - Number(isTrueAt(b, 'forceString')))
    .map((entry) => {
      const value = withBuildVariables(source, textOrEmptyAt(entry, 'value'))
      const text = escapedParameter(value)
      return { entry, text, parse: isTrueAt(entry, 'forceString') ? String : typedValue }
    })
  const fromFiles = locatedItemsAt(helm, 'fileParameters').flatMap((entry) =>
    resolveFiles(source, locatedAt(entry, 'path')).map((file) =>
      isFinding(file) ? file : { entry, text: 'file', parse: () => fileText(source.scope.context.files, file) },
    ),
  )
  return [...plain, ...fromFiles]
}

function parameterLayer(earlier: ValueMap, { entry, text, parse }: Parameter): ValuesLayer | Finding {
  const name = textOrEmptyAt(entry, 'name')
  const values = catchTemplateOrLimitError(() =>
    valuesSetBy(earlier, (table) => parseInto(table, `${name}=${text}`, parse)),
  )
  if (isTemplateError(values))
    return createFinding(invalidValuesRule, locationOfField(entry, 'name'), {
      type: 'invalid-parameter',
      parameter: name,
      error: values.message,
    })
  return { values, placeOf: () => fieldPlace(entry, 'value') }
}

function layersOf(source: ArgoSource, helm: LocatedField): readonly (ValuesLayer | Finding)[] {
  const { files } = source.scope.context
  const layers = [
    ...valueFilesOf(source, helm).map((file) =>
      isFinding(file) ? file : layerOf(locatedFile(files, file), fileText(files, file)),
    ),
    inlineLayer(files, helm),
  ]
  let merged = layers.reduce<ValueMap>((all, layer) => (isFinding(layer) ? all : mergeMaps(all, layer.values)), {})
  for (const parameter of parametersOf(source, helm)) {
    const layer = isFinding(parameter) ? parameter : parameterLayer(merged, parameter)
    if (!isFinding(layer)) merged = mergeMaps(merged, layer.values)
    layers.push(layer)
  }
  return layers
}

function ignoredValuesFindings({ title }: ArgoSource, helm: LocatedField): readonly Finding[] {
  if (locatedAt(helm, 'valuesObject').value === undefined || textOrEmptyAt(helm, 'values').trim() === '') return []
  const cause = { type: 'replaced-by-values-object', application: title } as const
  return [createFinding(unusedValuesRule, { place: fieldPlace(helm, 'values') }, cause)]
}

/** Argo CD never runs a test, so `skipTests` matters only for a test that is also another kind of hook. */
function isSkippedTest(helm: LocatedField, { object }: Manifest): boolean {
  const events = String(writtenAnnotation(object, HELM_HOOK_ANNOTATION)).split(',')
  return isTrueAt(helm, 'skipTests') && events.some((event) => ['test', 'test-success'].includes(event.trim()))
}

export function loadHelmSource(source: ArgoSource): LoadedChart {
  const { scope, application, settings, folder } = source
  const helm = locatedAt(settings, 'helm')
  const results = layersOf(source, helm)
  const layers = results.filter((result): result is ValuesLayer => !isFinding(result))
  if (layers.length < results.length) return { ...failedLoad(results.filter(isFinding)), fileCount: 0 }
  const kubeVersion = textOrEmptyAt(helm, 'kubeVersion')
  const plainVersion = plainKubeVersion(kubeVersion)
  if (kubeVersion && !plainVersion) {
    const cause = { type: 'invalid-kube-version', application: source.title, kubeVersion } as const
    const finding = createFinding(helmRenderRule, { place: fieldPlace(helm, 'kubeVersion') }, cause)
    return { ...failedLoad([finding]), fileCount: 0 }
  }
  const apiVersions = textItemsAt(helm, 'apiVersions')
  const loaded = loadChart(scope.context.files, folder, {
    name: textOrEmptyAt(releaseNameField(application, settings)),
    namespace:
      textOrEmptyAt(helm, 'namespace') || textOrEmptyAt(application, 'spec', 'destination', 'namespace') || undefined,
    values: [],
    set: [],
    layers,
    ...versionCapabilities(scope.context.config),
    ...(plainVersion && { kubeVersion: plainVersion }),
    ...(apiVersions.length > 0 ? { apiVersions } : { currentApiVersions: scope.deployed.apiVersions }),
    place: fieldPlace(settings, textOrEmptyAt(settings, 'chart') ? 'chart' : 'path'),
    skipsCrds: isTrueAt(helm, 'skipCrds'),
    skipsSchemaValidation: isTrueAt(helm, 'skipSchemaValidation'),
  })
  const inherit = (result: SourceLoadResult): SourceLoadResult => ({
    ...result,
    manifests: result.manifests
      .filter((manifest) => !isSkippedTest(helm, manifest))
      .map((manifest) => withInheritedPlaces(manifest, layers)),
  })
  const { rendered } = loaded
  return {
    ...loaded,
    ...inherit(loaded),
    ...(rendered && {
      rendered: { ...withPostProcessing(rendered, inherit), render: (revision) => inherit(rendered.render(revision)) },
    }),
    findings: [...ignoredValuesFindings(source, helm), ...loaded.findings],
  }
}
