/** Internet access for `kubefold shell`. The engine is synchronous, so URLs are fetched in a blocking child process. */
import { spawnSync } from 'node:child_process'
import { type Page, setInternetFetcher } from '../engine/cluster/internet.ts'

const TIMEOUT_MILLIS = 20_000
const MAX_BYTES = 20_000_000

const FETCH = `
const response = await fetch(process.argv[1], { signal: AbortSignal.timeout(${TIMEOUT_MILLIS}) })
process.stdout.write(JSON.stringify({ code: response.status, body: await response.text() }))`

const ERRORS: readonly (readonly [said: RegExp, page: Page])[] = [
  [/ENOTFOUND|EAI_AGAIN/, { error: 'no-such-host' }],
  [/ECONNREFUSED/, { error: 'refused' }],
  [/EHOSTUNREACH|ENETUNREACH/, { error: 'unreachable' }],
]

export function fetchSync(address: string): Page {
  const { status, stdout, stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', FETCH, address], {
    encoding: 'utf8',
    maxBuffer: MAX_BYTES,
    env: { ...process.env, NODE_USE_ENV_PROXY: '1' },
  })
  if (status === 0) return JSON.parse(stdout) as Page
  return ERRORS.find(([pattern]) => pattern.test(stderr))?.[1] ?? { error: 'timeout' }
}

export const registerInternet = (): void => setInternetFetcher(fetchSync)
