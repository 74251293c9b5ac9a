/** The findings that no example can cause, because they need a server or a bug. */
import { expect, test } from 'vitest'
import { catchInternalErrors } from '../../engine/check/load/files/internal-errors.ts'
import { locateRemote } from '../../engine/check/load/files/remote-copies.ts'
import { memoryFiles } from '../../engine/check/model/files/file-tree.ts'
import { type Finding, findingText } from '../../engine/check/model/findings/finding.ts'

function findingAfterFetch(state: 'not-found' | 'unavailable', message: string): Finding {
  const files = { ...memoryFiles({}), locate: () => ({ state, message }) }
  const source = { type: 'oci', url: 'oci://example.com/web', tag: '1.0.0' } as const
  return locateRemote(files, source, { file: 'web.yaml', line: 7, column: 3 }, 'HelmRelease shop/web') as Finding
}

test('fetch-failed: a source that cannot be downloaded leaves the result inconclusive', () => {
  const finding = findingAfterFetch('unavailable', '401 Unauthorized')
  expect(finding).toMatchObject({ rule: 'fetch-failed', isInconclusive: true })
  expect(findingText(finding).split('\n')).toEqual([
    'web.yaml:7:3: warning: HelmRelease shop/web needs oci://example.com/web (1.0.0): 401 Unauthorized',
    '    Fix: Check the address and your credentials, or use --mirror.',
  ])
})

test('source-not-found: a source that the server does not have is an error', () => {
  const finding = findingAfterFetch('not-found', '404 Not Found')
  expect(finding.rule).toBe('source-not-found')
  expect(findingText(finding).split('\n')).toEqual([
    'web.yaml:7:3: error: HelmRelease shop/web needs oci://example.com/web (1.0.0): 404 Not Found',
    '    Fix: Correct the name or the version.',
  ])
})

test('internal-error: a bug in building a source leaves the result inconclusive', () => {
  const { findings } = catchInternalErrors('web/Chart.yaml', () => {
    throw new TypeError('x is undefined')
  })
  expect(findings).toMatchObject([{ rule: 'internal-error', isInconclusive: true }])
  expect(findingText(findings[0]!).split('\n')).toEqual([
    'web/Chart.yaml:1:1: warning: not checked, because kubefold failed while building it: x is undefined',
    '    Fix: Pipe the output of helm template or kustomize build to "kubefold check -", and please report this bug.',
  ])
})
