/** Writes engine/check/knowledge/kubernetes-versions.generated.json from the Go modules of each Kubernetes release. It needs `go`, to download them. */
import { writeFileSync } from 'node:fs'
import { NEWEST_MINOR, OLDEST_MINOR } from '../../engine/check/model/versions/kubernetes-version.ts'
import { downloadReleases, RELEASES } from './versions/modules.ts'
import { readRelease } from './versions/release.ts'
import { tableOf } from './versions/table.ts'

const releases = downloadReleases().map(readRelease)
if (releases.some(({ minor }, index) => minor !== OLDEST_MINOR + index) || releases.at(-1)!.minor !== NEWEST_MINOR)
  throw new Error('RELEASES must have one entry for each version from OLDEST_MINOR to NEWEST_MINOR')

const table = { sources: RELEASES.map((pair) => pair.join(' ')), ...tableOf(releases) }
const file = new URL('../../engine/check/knowledge/kubernetes-versions.generated.json', import.meta.url)
writeFileSync(file, `${JSON.stringify(table, null, 1)}\n`)
process.stderr.write(`${Object.keys(table.kinds).length} kinds, ${Object.keys(table.types).length} types\n`)
