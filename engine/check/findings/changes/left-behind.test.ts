/** From two revisions to the severity and the text of `left-behind`. `rules/upgrade/left-behind.test.ts` has more near misses. */
import { test } from 'vitest'
import { expectFindings } from '../../../../tests/helpers/rule-tables.ts'
import {
  autoscaler,
  budget,
  claim,
  configMap,
  deployment,
  ingress,
  named,
  object,
  service,
} from '../../rules/fixtures.ts'

const removing = (removed, ...objects) => ({ before: [removed, deployment()], objects: [deployment(), ...objects] })
const AT_NAME = 'not-deleted at name: web'

const HELM_RELEASE = object('helm.toolkit.fluxcd.io/v2', 'HelmRelease', 'web', {
  spec: { interval: '1m', chart: { spec: { chart: 'web', sourceRef: { kind: 'HelmRepository', name: 'charts' } } } },
})

test('an object that stays is a warning if it interferes with the new revision', () =>
  expectFindings({ rules: ['left-behind'], wording: 'wording/left-behind.txt', common: { flags: ['--static'] } }, [
    ['a ConfigMap', removing(configMap()), 'note not-deleted at name: settings'],
    ['a claim', removing(claim()), 'note not-deleted at name: data'],
    ['a HelmRelease', removing(HELM_RELEASE), `note ${AT_NAME}`],
    ['an autoscaler', removing(autoscaler()), `warning ${AT_NAME}`],
    ['a renamed budget', removing(budget(), named('next', budget())), `warning ${AT_NAME}`],
    ['a renamed Ingress', removing(ingress(), named('next', ingress()), service()), `warning ${AT_NAME}`],
    ['a ConfigMap that Helm deletes', { ...removing(configMap()), tool: 'Helm' }],
  ]))
