/** Builds the tree of a small chart's values, for the tests of this folder. */

import { type Texts, webChart } from '../../load/charts/fixtures.ts'
import { analyzeChart } from '../../load/template-analysis/uses.ts'
import { goalsOf } from './goals.ts'
import type { CandidateSpace } from './packing.ts'
import { buildValueTree, type ValueNode } from './tree.ts'

export function candidateSpace(values: string, template: string, more?: Texts): CandidateSpace {
  const chart = webChart(values, template, more)
  const { uses, branches } = analyzeChart(chart)
  const root = buildValueTree(chart, chart.values, uses)
  return { ...goalsOf(root, branches), root, excludedOverrides: new Set(), apiVersions: [] }
}

/** The node at a dotted path. Ids count the keys of values.yaml from 1, and then those that only the template names. */
export const valueNode = (path: string, values: string, template: string, more?: Texts): ValueNode =>
  path.split('.').reduce((node, key) => node.children.get(key)!, candidateSpace(values, template, more).root)

/** A values.schema.json that describes the value `v`. */
export const schemaOfV = (schema: object): Texts => ({
  'values.schema.json': JSON.stringify({ properties: { v: schema } }),
})

export const podSpec = (field: string): string => `kind: Pod\nspec:\n  ${field}`
