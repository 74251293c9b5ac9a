import { expect, test } from 'vitest'
import { BLUEPRINTS } from '../../exercises/drills/applications/index.ts'
import { trialDetails, trialSummary } from './mutant-report.ts'
import { MODES, renderApplications, runTrial } from './mutant-trial.ts'

test('the checker keeps its rates on mutants of the Tea Shop and of the applications of drills', async () => {
  const applications = new Map(await renderApplications(['docs/examples/tea-shop/deploy']))
  for (const [name, blueprint] of Object.entries(BLUEPRINTS)) {
    const manifests = blueprint.manifestsOf(blueprint.draw(1, name === 'web' ? ['ingress', 'hpa'] : []))
    applications.set(name, JSON.parse(JSON.stringify(blueprint.listManifests(manifests))))
  }
  const trial = await runTrial(applications, { seed: 1, breaking: 24, harmless: 4, modes: MODES })
  // A move to another namespace is harmless in a new cluster, and not in an upgrade.
  const failing = trial.mutants.filter(({ mutation, exits }) => !mutation.isBreaking && exits.base !== 0)
  expect(
    failing.map(({ mutation }) => mutation.type),
    trialDetails(trial),
  ).toEqual(['other-namespace'])
  // Update the snapshot only for rates that have improved.
  expect(trialSummary(trial), trialDetails(trial)).toMatchInlineSnapshot(`
    "Original docs/examples/tea-shop/deploy: passes
    Original web: passes
    Original queue: passes
    Original database: passes
    Original jobs: passes
                                     default            base  self-contained            init     unmentioned
    Breaking mutants fail          14/24 58%       19/24 79%      24/24 100%      24/24 100%         0/24 0%
    Harmless mutants pass           4/4 100%         3/4 75%        4/4 100%        4/4 100%               -"
  `)
}, 180_000)
