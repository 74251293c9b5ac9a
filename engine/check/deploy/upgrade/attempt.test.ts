import { expect, test } from 'vitest'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { deployment, manifestOf, runningWeb } from '../fixtures.ts'
import { simulateUpgrade } from './attempt.ts'
import '../../../parts/index.ts'

const options = { environment: { config: DEFAULT_CONFIG, existing: [] }, seed: 1 }

test('a rollout that fails only in the model of its image is repeated with a stand-in', () => {
  const deployed = runningWeb()
  const revision = { options, application: { manifests: [] }, result: { objects: [] } }
  const manifests = [
    manifestOf(
      deployment('web', {
        pod: {
          initContainers: [
            { name: 'init', image: 'busybox:1.36', command: ['sh', '-c', 'echo invalid option; test -e /real'] },
          ],
        },
      }),
    ),
  ]
  const upgrade = simulateUpgrade(deployed.history, {
    from: { ...revision, installation: { ...deployed, options, deployed } },
    to: revision,
    manifests,
    steps: [{ type: 'apply', manifests, methodOf: () => ({ type: 'replace', manager: 'kubectl' }) }],
    otherApplicationsObjects: [],
  })
  expect(upgrade.assumptions).toMatchObject([{ subject: 'busybox:1.36' }])
  expect(upgrade.unfinishedRollouts).toEqual([])
  expect(upgrade.addresses.tracks.map(({ address }) => address.id)).toContain('Service default/web:80')
})
