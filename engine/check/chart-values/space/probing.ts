/**
 * Renders a chart a few times before the search starts, to find the custom APIs that its templates test for, and the overrides that stop it
 * from rendering. Those overrides are left out of large candidates, where they would hide all other bugs.
 */

import { least } from '../../../search/shrink.ts'
import { helmFailureOf } from '../../findings/helm/helm-render.ts'
import { PLATFORM_APIS } from '../../knowledge/platform-apis.ts'
import type { ChartRenderer, RenderedCandidate } from '../../model/applications/values-renderer.ts'
import type { ValueOverride } from '../../model/findings/values-candidate.ts'
import { failedTemplateOf } from '../evaluate/failed-template.ts'
import { type CandidateSpace, completeCandidate } from './packing.ts'

const MAX_TRIAL_RENDERS = 120

/** An API that only one platform, such as OpenShift, has. The search does not pretend to run there. */
const isPlatformApi = (apiVersion: string): boolean => PLATFORM_APIS.some(({ domain }) => apiVersion.includes(domain))

export interface TrialRenderResult {
  readonly space: CandidateSpace
  /** For each excluded override that caused a template error, the list of overrides that reproduces the error. */
  readonly failingOverrideSets: readonly (readonly ValueOverride[])[]
}

/** Why a chart renders nothing. */
interface RenderError {
  /** The chart rejects the values on purpose, which is not a bug. */
  readonly isRejection: boolean
  /** The same for two renders that fail in the same way. */
  readonly identity: string
  readonly template: string | undefined
}

function renderErrorFrom(rendered: RenderedCandidate): RenderError | undefined {
  const { rejection, manifests, findings } = rendered
  const template = failedTemplateOf(rendered)
  if (rejection !== undefined) return { isRejection: true, identity: rejection, template }
  const error = manifests.length === 0 ? findings.find(({ severity }) => severity === 'error') : undefined
  // The line of a YAML error moves with other overrides.
  return (
    error && { isRejection: false, identity: helmFailureOf(error)?.error.summaryWithoutLine ?? error.message, template }
  )
}

const isSameRenderError = (expected: RenderError, actual: RenderError | undefined): boolean =>
  expected.isRejection === actual?.isRejection && expected.identity === actual.identity

/**
 * Renders each large list of overrides from `combinationsOf`. If that fails, it bisects the list, removes the override
 * at fault, and retries.
 */
export function runTrialRenders(
  renderer: ChartRenderer,
  start: CandidateSpace,
  combinationsOf: (space: CandidateSpace) => readonly (readonly ValueOverride[])[],
): TrialRenderResult {
  const excludedOverrides = new Set(start.excludedOverrides)
  const apiVersions: string[] = []
  const space: CandidateSpace = { ...start, excludedOverrides, apiVersions }
  const failingOverrideSets: (readonly ValueOverride[])[] = []
  let renders = 0
  const render = (overrides: readonly ValueOverride[], onlyTemplates: string | undefined): RenderedCandidate =>
    renderer.render({ ...completeCandidate(space, overrides), ...(onlyTemplates && { onlyTemplates }) })
  /** Also adds the custom APIs that the templates ask for, and then renders again with them. */
  const renderErrorOf = (overrides: readonly ValueOverride[], onlyTemplates?: string): RenderError | undefined => {
    renders++
    const rendered = render(overrides, onlyTemplates)
    const missed = rendered.missedApiVersions.filter((api) => !isPlatformApi(api) && !apiVersions.includes(api))
    apiVersions.push(...new Set(missed))
    return missed.length > 0 && renders < MAX_TRIAL_RENDERS
      ? renderErrorOf(overrides, onlyTemplates)
      : renderErrorFrom(rendered)
  }
  // If the chart does not render without overrides, none of them can be blamed.
  if (renderErrorOf([]) !== undefined) return { space, failingOverrideSets }
  for (const combination of combinationsOf(space)) {
    let overrides = combination.filter((override) => !excludedOverrides.has(override))
    while (renders < MAX_TRIAL_RENDERS && overrides.length > 0) {
      const renderError = renderErrorOf(overrides)
      if (renderError === undefined) break
      const failsAlone = isSameRenderError(renderError, renderErrorFrom(render(overrides, renderError.template)))
      const onlyTemplates = failsAlone ? renderError.template : undefined
      const length = least(0, overrides.length, (count) =>
        isSameRenderError(renderError, renderErrorOf(overrides.slice(0, count), onlyTemplates)),
      )
      if (!renderError.isRejection) failingOverrideSets.push(overrides.slice(0, length))
      excludedOverrides.add(overrides[length - 1]!)
      overrides = overrides.toSpliced(length - 1, 1)
    }
  }
  return { space, failingOverrideSets }
}
