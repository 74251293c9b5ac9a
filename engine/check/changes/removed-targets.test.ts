/** With `--base`, a change that takes away what a reference had is evidence that the target is missing. */
import { test } from 'vitest'
import { expectFindings } from '../../../tests/helpers/rule-tables.ts'
import { autoscaler, configMap, deployment, named, service } from '../rules/fixtures.ts'

const WEB = deployment({ main: { envFrom: [{ configMapRef: { name: 'settings' } }] } })
const selecting = (app) => named('front', service({}, { selector: { app } }))
const OTHER = named('other', service({}, { selector: { app: 'web' } }))

test('a link that the change breaks is an error, unless kubectl leaves its target in the cluster', () =>
  expectFindings(
    {
      rules: ['missing-object', 'no-endpoints'],
      wording: 'wording/removed-targets.txt',
      common: { flags: ['--static'] },
    },
    [
      ['a removed ConfigMap', { before: [WEB, configMap()], objects: [WEB] }, 'warning not-in-input at name: settings'],
      [
        'a renamed ConfigMap',
        { before: [WEB, configMap()], objects: [WEB, named('runtime', configMap())] },
        'error not-in-input at name: settings',
      ],
      ['a new reference', { before: [deployment()], objects: [WEB] }, 'warning not-in-input at name: settings'],
      [
        'a removed ConfigMap that the Config assumes',
        { before: [WEB, configMap()], objects: [WEB], config: { cluster: { assume: ['ConfigMap settings'] } } },
      ],
      [
        'a renamed scale target',
        { before: [deployment(), autoscaler()], objects: [named('shop', deployment()), autoscaler()] },
        'error missing-scale-target at name: web',
      ],
      [
        'a selector that no longer matches',
        { before: [deployment(), OTHER, selecting('web')], objects: [deployment(), OTHER, selecting('billing')] },
        'error selector-matches-no-pod at selector:',
      ],
    ],
  ))
