/** Tiny manifests for the tests of the experiments about state. */

import type { Risk } from '../../engine/check/model/risks/risk-report.ts'
import type { FoundRisks } from '../../engine/check/risks/search-risks.ts'
import { STATE_FAMILIES } from '../../engine/check/risks/state/experiments.ts'
import { risksIn } from './fixtures.ts'

export const appOf = (...objects: readonly object[]): Record<string, string> => ({
  'app.yaml': objects.map((object) => JSON.stringify(object)).join('\n---\n'),
})

export const stateRisksIn = (files: Record<string, string>): Promise<FoundRisks> =>
  risksIn(files, { families: STATE_FAMILIES, showsAll: true })

export interface Parts {
  readonly spec?: object
  readonly pod?: object
  readonly container?: object
}

export const templateOf = (name: string, { pod, container }: Parts = {}): object => ({
  metadata: { labels: { app: name } },
  spec: { containers: [{ name, image: `acme/${name}:1`, ...container }], ...pod },
})

export const workload = (kind: string, name: string, parts: Parts = {}): object => ({
  apiVersion: 'apps/v1',
  kind,
  metadata: { name },
  spec: { selector: { matchLabels: { app: name } }, template: templateOf(name, parts), ...parts.spec },
})

export const risksOfType = ({ report }: FoundRisks, type: string): readonly Risk[] =>
  report.risks.filter((risk) => risk.type === type)

/** The objects that have a risk of this type, each with whether a fix has passed. */
export const fixedByName = (found: FoundRisks, type: string): Record<string, boolean> =>
  Object.fromEntries(
    risksOfType(found, type).flatMap(({ instances }) => instances.map(({ name, fix }) => [name, fix !== undefined])),
  )
