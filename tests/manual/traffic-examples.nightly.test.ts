/** Each recipe in docs/examples/traffic gives the result that its comment states, on the Tea Shop as docs/traffic.md corrects it. */
import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { failuresOf } from './follow.ts'
import { stepsOf } from './steps.ts'

/** The page itself runs replicas.yaml. */
const RECIPES = `
$ kubefold check slow-db.yaml --verbose   # exit 1
    Likely cause at deploy/web.yaml:…: The workers of Deployment \`web\` wait for StatefulSet \`db\`, which is slow, … The \`livenessProbe\` of Deployment \`web\` waits in the same queue as the requests, …
…
    +18s    All workers of Deployment default/web were busy, so 4,060 requests failed.…
    +37.3s  2 Pods of Deployment default/web failed the liveness probe because all workers of Deployment default/web were busy, and were restarted.
…
    +39.1s  Service default/web had no ready endpoint, so 336 requests failed.
$ kubefold check sale.yaml
Check sale: 3 held; 4 runs.
…
  Traffic customers: … up to 300 a second. At worst, none failed, and the 99th percentile latency was 24ms.
$ kubefold check full.yaml --verbose   # exit 1
… cannot be scheduled: … Insufficient cpu …
$ kubefold check capacity.yaml --verbose   # exit 1
    …All workers of Deployment default/web were busy… 2 Pods received 250 requests a second and could serve 200.
$ kubefold check upgrade-nodes.yaml
  ? held only if web does not need db: always failedRequests('customers') == 0
`

const page = readFileSync('docs/traffic.md', 'utf8')

test('the page links to every recipe', () => {
  const unlinked = readdirSync('docs/examples/traffic').filter((name) => !page.includes(`(examples/traffic/${name})`))
  expect(unlinked).toEqual([])
})

test('each recipe gives its result', { timeout: 900_000 }, async () => {
  const preparation = stepsOf(page).filter((step) => step.kind !== 'command' || step.command.startsWith('cp '))
  const failures = await failuresOf([...preparation, ...stepsOf(`\`\`\`console${RECIPES}\`\`\`\n`)])
  expect(failures).toEqual([])
})
