import { expect, test } from 'vitest'
import { sourceText } from './remote-source.ts'

test.each([
  [{ type: 'url', ref: 'main' }, 'https://example.com/a'],
  [{ type: 'git', ref: 'main' }, 'https://example.com/a (main)'],
  [{ type: 'git', ref: 'main', semver: '1.x' }, 'https://example.com/a (1.x)'],
  [{ type: 'oci', tag: 'v1' }, 'https://example.com/a (v1)'],
  [{ type: 'oci', semver: '1.x', digest: 'sha256:1' }, 'https://example.com/a (sha256:1)'],
  [{ type: 'chart', repository: 'https://example.com/', name: 'web', version: '1' }, 'https://example.com/web (1)'],
])('a source is named with its version and without credentials: %j', (fields, expected) => {
  const cause = { url: 'https://me:pw@example.com/a?token=b', ...fields }
  expect(sourceText(cause)).toEqual(expected)
})
