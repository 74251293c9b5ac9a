/** Builds the input of `gradeOf` from a small chart, for the tests of this folder. */

import type { JsonObject } from '../../../std/json-value.ts'
import { webRepository } from '../../load/charts/fixtures.ts'
import { configMap, load } from '../../load/discovery/fixtures.ts'
import { cachingRenderer } from '../../load/unused-values/outputs.ts'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import type { Candidate } from '../../model/findings/values-candidate.ts'
import { evaluatorOf } from './evaluator.ts'
import type { FailureCase } from './failure-case.ts'

/** The first failure that the candidate causes in the chart web. */
export function firstFailure(values: string, template: string, candidate: Candidate): FailureCase {
  const application = load(webRepository(values, template, { 'templates/base.yaml': configMap('base') }))
    .applications[0]!
  const renderer = application.release!.renderer()
  const options = { environment: { config: DEFAULT_CONFIG, existing: [] }, seed: 1, isStatic: true }
  const evaluator = evaluatorOf(application, renderer, options)
  const failuresOf: FailureCase['failuresOf'] = (changed) => evaluator.failuresOf(changed).failures
  const [failure] = failuresOf(candidate)
  if (!failure) throw new Error('the candidate causes no failure')
  return {
    candidate,
    failure,
    failuresOf,
    chart: renderer.chart,
    values: renderer.values as JsonObject,
    render: cachingRenderer(renderer, 'default'),
  }
}

export const serviceWith = (spec: string): string =>
  `apiVersion: v1\nkind: Service\nmetadata: {name: s}\nspec: { ${spec} }\n`

export const podWith = (container: string): string =>
  `apiVersion: v1\nkind: Pod\nmetadata: {name: p}\nspec: {containers: [{name: c, image: a, ${container} }]}\n`
