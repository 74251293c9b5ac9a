import { expect, test } from 'vitest'
import { alwaysYaml, runTrafficCheck, shopTraffic } from './fixtures.ts'
import '../../../parts/index.ts'

const URLS = ['https://kubernetes.default.svc/', 'https://kubernetes.default/version', 'kubernetes.default:443']

test.each([{}, { cluster: 'control-plane' }].flatMap((cluster) => URLS.map((url) => [url, cluster])))(
  'a call to %s succeeds with %j, and is not listed as leaving the cluster',
  (url, cluster) => {
    const result = runTrafficCheck({
      ...cluster,
      images: `[{match: acme/web, paths: {/: {calls: ['${url}']}}}]`,
      traffic: shopTraffic('20/s'),
      expect: alwaysYaml("errorRate('shop', '10s') < 0.01"),
      duration: '20s',
    })
    expect(result).toMatchObject({ text: '', verdicts: ['held'] })
    expect(JSON.stringify(result.assumptions)).not.toContain('outside the cluster')
  },
)
