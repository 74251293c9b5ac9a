import { expect, test } from 'vitest'
import { manifestsOf, targetOf, workload } from './fixtures.ts'
import { nonProductionFinder } from './non-production.ts'

const IN_PRODUCTION = { metadata: { namespace: 'prod' }, container: { image: 'registry.example.com/team/web:2' } }
const STAGING = { metadata: { namespace: 'staging' } }
const OVERLAY = { type: 'kustomize', path: 'overlays/staging' }
const COPY = 'copy of Deployment prod/web'

test.each([
  ['no name tells a tier', undefined, { other: IN_PRODUCTION }],
  ['its namespace', 'namespace "staging"', { own: STAGING }],
  ['its environment', 'environment "clusters/qa"', { application: { environment: 'clusters/qa' } }],
  ['its overlay', 'overlay "overlays/staging"', { application: OVERLAY }],
  ['a namespace for production wins', undefined, { application: OVERLAY, own: IN_PRODUCTION }],
  ['the checked folder counts', 'overlay "staging"', { application: OVERLAY, checked: ['overlays/staging'] }],
  ['a folder above it does not', undefined, { application: { ...OVERLAY, path: 'test/a' }, checked: ['test/a'] }],
  [
    'another checked path does not matter',
    'overlay "qa/a"',
    { application: { ...OVERLAY, path: 'qa/a' }, checked: ['b/c'] },
  ],
  [
    'a folder named after it does not count',
    undefined,
    { application: { ...OVERLAY, path: 'test' }, own: { name: 'test' } },
  ],
  ['a plain folder alone is not enough', undefined, { application: { path: 'staging' } }],
  ['a plain folder, if production runs the image', COPY, { application: { path: 'staging' }, other: IN_PRODUCTION }],
  ['the name of its application, likewise', COPY, { application: { name: 'shop-dev' }, other: IN_PRODUCTION }],
  ['its own name, likewise', COPY, { own: { name: 'web-dev' }, other: IN_PRODUCTION }],
  ['not if the other one is in staging', undefined, { own: { name: 'web-dev' }, other: STAGING }],
  [
    'not if production runs another image',
    undefined,
    { own: { name: 'web-dev' }, other: { ...IN_PRODUCTION, container: { image: 'registry.example.com/team/api:1' } } },
  ],
])('a workload seems not to be in production: %s', (_title, words, { application, own, other, checked = ['.'] }) => {
  const applicationWith = (fields) => ({
    type: 'manifests',
    name: 'shop',
    path: 'shop',
    manifests: manifestsOf([workload(fields)]),
  })
  const first = { ...applicationWith(own), ...application }
  const whyNotProduction = nonProductionFinder([first, applicationWith(other)], checked)
  expect(whyNotProduction(first, targetOf([workload(own)]).workload)).toEqual(words && expect.stringContaining(words))
})
