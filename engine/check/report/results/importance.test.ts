import { expect, test } from 'vitest'
import type { ApplicationResult } from '../../model/results/report.ts'
import { importanceRank } from './importance.ts'

const rankOf = (path: string, name = path, environment = 'in-cluster'): number =>
  importanceRank({ path, name, environment } as ApplicationResult)

test.each<[string, string, string?, string?]>([
  ['prod', 'clusters/prod/local-path-provisioner'],
  ['prod', 'clusters/prod/sandbox'],
  ['prod', 'clusters/prod-eu/local-path-provisioner'],
  ['prod', 'apps/local-path-provisioner/overlays/prod'],
  ['prod', 'clusters/prod/storage.yaml', 'HelmRelease test/local-path-provisioner'],
  ['prod', 'charts/local-path-provisioner', 'Application argocd/storage-prod'],
  ['prod', 'apps/test', 'web-staging', 'clusters/prod'],
  ['staging', 'clusters/staging/live-chat'],
  ['staging', 'apps/prod', 'web', 'staging'],
  ['staging', 'charts/web', 'Application argocd/web-staging'],
  ['web', 'apps/products'],
])('the tier is that of "%s" for %s', (tier, path, name, environment) =>
  expect(rankOf(path, name, environment)).toBe(rankOf(tier)),
)

test('production comes before an unknown tier, and that before staging', () =>
  expect(['prod', 'web', 'staging'].map((path) => rankOf(path))).toEqual([0, 1, 2]))
