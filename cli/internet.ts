/** Internet access for `kubefold shell`. The engine is synchronous, so URLs are fetched in a blocking child process. */
import { spawnSync } from 'node:child_process'
import { lendInternet, type Page } from '../engine/cluster/internet.ts'

const LONGEST_MILLIS = 20_000
const LARGEST_BYTES = 20_000_000

const FETCH = `
const response = await fetch(process.argv[1], { signal: AbortSignal.timeout(${LONGEST_MILLIS}) })
process.stdout.write(JSON.stringify({ code: response.status, body: await response.text() }))`

const ERRORS: readonly (readonly [said: RegExp, page: Page])[] = [
  [/ENOTFOUND|EAI_AGAIN/, { error: 'no-such-host' }],
  [/ECONNREFUSED/, { error: 'refused' }],
  [/EHOSTUNREACH|ENETUNREACH/, { error: 'unreachable' }],
]

export function fetchAtOnce(address: string): Page {
  const { status, stdout, stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', FETCH, address], {
    encoding: 'utf8',
    maxBuffer: LARGEST_BYTES,
    env: { ...process.env, NODE_USE_ENV_PROXY: '1' },
  })
  if (status === 0) return JSON.parse(stdout) as Page
  return ERRORS.find(([said]) => said.test(stderr))?.[1] ?? { error: 'timeout' }
}

export const bringInternet = (): void => lendInternet(fetchAtOnce)
