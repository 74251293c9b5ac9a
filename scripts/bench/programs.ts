/** The benchmark goals for what it costs a Check to try other programs than plain stand-ins. The Checks are about the Tea Shop. */
import { readFileSync } from 'node:fs'
import { inputFile } from './check.ts'
import { goalAgainstBefore } from './command.ts'
import type { Goal } from './goal.ts'

const shopFile = (name: string): string =>
  readFileSync(new URL(`../../docs/examples/tea-shop/deploy/${name}`, import.meta.url), 'utf8')

/** As it comes, its release loses requests. */
const shop = (): string => `${shopFile('db.yaml')}---\n${shopFile('web.yaml')}`

const correctedShop = (): string =>
  shop()
    .replace(
      '          livenessProbe:',
      '          lifecycle: {preStop: {sleep: {seconds: 5}}}\n          livenessProbe:',
    )
    .replace('minAvailable: 2', 'maxUnavailable: 1')

const RELEASE = `
  traffic: [{name: customers, url: 'http://web/', rate: 50/s}]
  steps: [{run: kubectl rollout restart deployment/web}]
  expect: [{always: failedRequests('customers') == 0}]`

const RECOVERY = `
  faults: {kinds: [PodDeletion, ContainerCrash, NodeDrain], maxDuration: 1m}
  expect: [{when: "!answers('web:80')", then: answers('web:80'), within: 2m}]`

function goalOf(name: string, title: string, must: number, spec: string, manifests: () => string): Goal {
  const check = `apiVersion: kubefold/v1\nkind: Check\nmetadata: {name: bench}\nspec:${spec}\n---\n`
  return goalAgainstBefore(
    { name: `programs-${name}`, title: `${title} against --before`, better: 'lower', must, stretch: 1.1 },
    () => ['check', inputFile(`programs-${name}.yaml`, check + manifests()), '--no-cache'],
  )
}

export const PROGRAM_GOALS: readonly Goal[] = [
  goalOf('held', 'a Check of a release that holds', 1.5, RELEASE, correctedShop),
  goalOf('faults', 'a Check with faults that holds', 1.5, RECOVERY, correctedShop),
  goalOf('broken', 'a Check of a release that fails', 1.2, RELEASE, shop),
]
