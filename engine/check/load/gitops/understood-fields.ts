/**
 * Lists the fields of Flux's and Argo CD's objects that kubefold applies, or that cannot change which objects reach the cluster. Any other
 * field is a doubt about what its object deploys.
 */
import { isList, isMap, type JsonValue } from '../../../std/json-value.ts'
import { getOwn } from '../../../std/own.ts'
import type { Doubt } from '../../model/findings/doubt.ts'
import { type FieldPath, kindOf, pathText, titleOf } from '../../model/objects/identity.ts'
import type { GitOpsObject } from './tool.ts'

/** `all` includes everything below the field. For a list, nested fields are those of its items. */
interface Fields {
  readonly [name: string]: 'all' | Fields
}

const fields = (names: string, nested: Fields = {}): Fields => ({
  ...Object.fromEntries(names.split(/\s+/).map((name) => [name, 'all'])),
  ...nested,
})

const FLUX_COMMON = 'commonMetadata dependsOn healthCheckExprs interval kubeConfig serviceAccountName suspend timeout'
const FLUX_PATCHES = 'images patches patchesJson6902 patchesStrategicMerge'

const KUSTOMIZATION = fields(
  `${FLUX_COMMON} ${FLUX_PATCHES} buildMetadata components decryption deletionPolicy force healthChecks ignoreMissingComponents
   namePrefix nameSuffix path prune retryInterval sourceRef targetNamespace validation wait`,
  { postBuild: fields('substitute substituteStrategy', { substituteFrom: fields('kind name optional') }) },
)

const HELM_ACTION = `crds disableHooks disableSchemaValidation disableTakeOwnership disableWait disableWaitForJobs remediation
  disableOpenAPIValidation serverSideApply strategy timeout`

const HELM_RELEASE = fields(
  `${FLUX_COMMON} chartRef driftDetection maxHistory persistentClient postRenderStrategy releaseName rollback storageNamespace
   targetNamespace test uninstall values waitStrategy`,
  {
    chart: fields('metadata', {
      spec: fields(
        'chart ignoreMissingValuesFiles interval reconcileStrategy sourceRef valuesFile valuesFiles verify version',
      ),
    }),
    install: fields(`${HELM_ACTION} createNamespace replace skipCRDs`),
    upgrade: fields(`${HELM_ACTION} chartNameChangeStrategy cleanupOnFail force preserveValues`),
    postRenderers: { kustomize: fields(FLUX_PATCHES) },
    valuesFrom: fields('kind literal name optional targetPath valuesKey'),
  },
)

const RESOURCE_SET = fields(
  'commonMetadata dependsOn inputStrategy inputs inputsFrom resources resourcesTemplate serviceAccountName steps wait',
)

/** A source with `plugin` and the files of `jsonnet` give no objects, and a finding says so. */
const ARGO_SOURCE = fields('chart name path plugin ref repoURL tagPrefix targetRevision', {
  directory: fields('disableExtensionFilter exclude include jsonnet recurse'),
  helm: fields(
    `apiVersions fileParameters ignoreMissingValueFiles kubeVersion namespace parameters passCredentials releaseName skipCrds
     skipSchemaValidation skipTests valueFiles values valuesObject version`,
  ),
  kustomize: fields(
    `apiVersions commonAnnotations commonAnnotationsEnvsubst commonLabels components forceCommonAnnotations forceCommonLabels
     ignoreMissingComponents images kubeVersion labelIncludeTemplates labelWithoutSelector namePrefix nameSuffix namespace patches replicas
     version`,
  ),
})

const APPLICATION = fields('ignoreDifferences info project revisionHistoryLimit', {
  destination: fields('name namespace server'),
  source: ARGO_SOURCE,
  sources: ARGO_SOURCE,
  sourceHydrator: fields('hydrateTo syncSource', { drySource: ARGO_SOURCE }),
  syncPolicy: fields('automated managedNamespaceMetadata retry syncOptions'),
})

const GENERATOR = 'requeueAfterSeconds template values'

/** The generators that ask a live service produce nothing, and a finding says so. */
const SIMPLE_GENERATORS = fields('clusterDecisionResource plugin pullRequest scmProvider selector', {
  clusters: fields(`${GENERATOR} flatList selector`),
  git: fields(`${GENERATOR} directories files pathParamPrefix repoURL revision`),
  list: fields('elements elementsYaml template'),
})

const combining = (generators: Fields): Fields => ({
  ...SIMPLE_GENERATORS,
  matrix: fields('template', { generators }),
  merge: fields('mergeKeys template', { generators }),
})

/** The fields of `template` are judged in the Applications that it gives. */
const APPLICATION_SET = fields(
  `applyNestedSelectors goTemplate goTemplateOptions ignoreApplicationDifferences preservedFields strategy syncPolicy template
   templatePatch`,
  { generators: combining(combining(SIMPLE_GENERATORS)) },
)

const SPECS: Fields = {
  Kustomization: KUSTOMIZATION,
  HelmRelease: HELM_RELEASE,
  ResourceSet: RESOURCE_SET,
  // Its other fields configure Flux's own controllers.
  FluxInstance: 'all',
  Application: APPLICATION,
  ApplicationSet: APPLICATION_SET,
}

function otherFieldsIn(
  value: JsonValue | undefined,
  understood: Fields[string] | undefined,
  path: FieldPath,
): readonly FieldPath[] {
  if (understood === 'all' || value === undefined || value === null) return []
  if (understood === undefined) return [path]
  if (isList(value)) return value.flatMap((item, index) => otherFieldsIn(item, understood, [...path, index]))
  if (!isMap(value)) return []
  return Object.entries(value).flatMap(([name, child]) =>
    otherFieldsIn(child, getOwn(understood, name), [...path, name]),
  )
}

export const fieldDoubts = (gitOpsObject: GitOpsObject): readonly Doubt[] =>
  otherFieldsIn(gitOpsObject.object.spec, getOwn(SPECS, kindOf(gitOpsObject)), ['spec']).map((path) => ({
    about: 'content',
    reason: `${titleOf(gitOpsObject)} sets ${pathText(path)}, which kubefold does not apply`,
    place: gitOpsObject.placeOf(path.map(String)),
  }))
