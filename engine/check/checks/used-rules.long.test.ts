import { expect, test } from 'vitest'
import { alwaysYaml, runTrafficCheck, serverYaml } from './traffic/fixtures.ts'
import '../../parts/index.ts'

const WEB = serverYaml('web', { replicas: 1, image: 'registry.example/shop/web:1' })

const run = (fields, config = '') =>
  runTrafficCheck({ cluster: 'one-node', duration: '5s', expect: alwaysYaml('true'), ...fields }, WEB, config)

test.each([
  ['{match: shop/web, startup: 3s}', /"shop\/web" matches no image.*Did you mean "registry.example\/shop\/web"/s],
  ['{match: web, startup: 3s}', /"web" matches no image/],
  ['{match: "registry.example/shop/web:2"}', /Did you mean "registry.example\/shop\/web:1"/],
  ['{match: "*/web", container: app}', /no image of a container named "app"/],
  ['{match: "*"}, {match: "*/web", startup: 3s}', /never applies, because "\*" matches first/],
])('a Check with the rule %s is inconclusive', (rules, message) => {
  const { verdicts, text } = run({ images: `[${rules}]`, steps: '[{run: kubectl get deployment web}]' })
  expect(verdicts).toEqual(['undecided'])
  expect(text).toMatch(message)
})

test('a rule of the Config must match only if a step changes it', () => {
  const config = 'images: [{match: shop/web}]'
  expect(run({}, config).verdicts).toEqual(['held'])
  expect(run({ steps: '[{image: shop/web, startup: 9s}]' }, config)).toMatchObject({
    verdicts: ['undecided'],
    findings: [{ rule: 'check-inconclusive', place: { file: 'check.yaml', line: 8 } }],
  })
})

test.each([
  { images: '[{match: "*/web", startup: 1s}, {match: "*", startup: 2s}, {match: "*/web", keepsData: true}]' },
  {
    duration: '30s',
    images: '[{match: "*/web:2", startup: 1s}]',
    steps: '[{run: "TAG=2; kubectl set image deploy/web main=registry.example/shop/web:$TAG"}]',
  },
])('%j holds', (fields) => expect(run(fields)).toMatchObject({ text: '', verdicts: ['held'] }))
