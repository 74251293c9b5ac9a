import { expect, test } from 'vitest'
import type { RiskPatch } from '../../../engine/check/model/risks/risk-report.ts'
import { SHOP } from '../../../engine/check/report/risks/fixtures.ts'
import { risksJson } from '../../../engine/check/report/risks/json.ts'
import { risksText } from '../../../engine/check/report/risks/text.ts'
import { risksHtml } from './html/page.ts'
import { risksMarkdown } from './markdown.ts'

const PATCH: RiskPatch = {
  object: 'Deployment default/web',
  name: 'web',
  summary: 'run 2 replicas',
  patches: [{ type: 'rendered', lines: ['--- web', '+++ web', '+  replicas: 2', '   note: <marquee>```'] }],
  compact: ['spec.replicas: 2'],
}
const withPatches = (length: number) => ({ ...SHOP, patches: Array.from({ length }, () => PATCH) })

test('only the verbose text shows the patches', () => {
  expect(risksText(withPatches(4))).not.toContain('Patch for')
  const text = risksText(withPatches(4), { verbose: true })
  expect(text.match(/^Patch for web .*\n {2}spec\.replicas: 2$/gm)).toHaveLength(4)
})

test('the other formats have the diff, as text', () => {
  const report = withPatches(1)
  expect(risksMarkdown(report)).toContain('````diff\n--- web\n+++ web\n+  replicas: 2\n')
  expect(risksHtml(report)).toMatch(/<ins>\+ {2}replicas: 2<\/ins>.*&lt;marquee/)
  expect(risksJson(report, 0).patches[0]!.patches[0]!.text).toContain('+  replicas: 2\n')
})
