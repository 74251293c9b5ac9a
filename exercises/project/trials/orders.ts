/** The trials that store an order in the database, with the credentials that `web` has, and look for it later. */
import type { Pod } from '../../../engine/api/types.generated.ts'
import { runMonitored } from '../../../engine/check/deploy/monitor/tracks.ts'
import { nodeOf } from '../../../engine/check/deploy/monitor/workload.ts'
import type { World } from '../../../engine/cluster/world.ts'
import { seconds } from '../../../engine/std/time.ts'
import { recordingOf } from '../replay/recording.ts'
import type { TrialFailure, TrialStep } from '../result.ts'
import { overlapInUpdate } from './database-update.ts'
import { deleteAndWait, drainAndWait, withNewNodes } from './disruptions.ts'
import { kubectl, podsBehind, type ShopService } from './shop.ts'
import { noteStep, type ShopWatch, trialEvidence, watchShop, whyNotRecovered } from './watch.ts'

/** Not a sidecar such as `mysqld-exporter`. */
export const MYSQL_IMAGE = /(?:^|\/)mysql(?:[:@]|$)/
const ITEM = 'teapot'
/** Service `db` of the namespace `default`, or one of its Pods. */
export const DATABASE_HOST = /^(?:[\w-]+\.)?db(?:\.default(?:\.svc[\w.]*)?)?(?::\d+)?$/
const STORE_ORDER = `CREATE TABLE trial_orders (item TEXT); INSERT INTO trial_orders VALUES ('${ITEM}')`
const COUNT_ORDERS = 'CREATE TABLE IF NOT EXISTS orders (item TEXT); SELECT COUNT(*) FROM orders'
const OWN_ACCOUNT = `-u"\${MYSQL_USER:-root}" -p"\${MYSQL_PASSWORD:-$MYSQL_ROOT_PASSWORD}" "$MYSQL_DATABASE"`

/** Runs a command in the container whose image matches, because a sidecar may come first. */
function execIn(world: World, { metadata, spec }: Pod, image: RegExp, command: readonly string[]) {
  const container = spec.containers.find((candidate) => image.test(candidate.image ?? '')) ?? spec.containers[0]!
  return kubectl(world, 'exec', metadata.name, '-c', container.name, '--', ...command)
}

export function settingOf(world: World, service: ShopService, name: string): string {
  const image = service === 'web' ? /wordpress/ : MYSQL_IMAGE
  const print = `if [ -n "$${name}_FILE" ]; then echo "$(cat "$${name}_FILE")"; else printenv ${name}; fi`
  // A line break in the value stays, as in a Secret that was made with `echo | base64`.
  return execIn(world, podsBehind(world, service)[0]!, image, ['sh', '-c', print]).out.replace(/\n$/, '')
}

/** The defaults are those of the image `wordpress`. */
function queryAsWeb(world: World, database: Pod, sql: string) {
  const user = settingOf(world, 'web', 'WORDPRESS_DB_USER') || 'example username'
  const password = settingOf(world, 'web', 'WORDPRESS_DB_PASSWORD') || 'example password'
  const name = settingOf(world, 'web', 'WORDPRESS_DB_NAME') || 'wordpress'
  return execIn(world, database, MYSQL_IMAGE, ['mysql', '-u', user, `-p${password}`, name, '-e', sql])
}

/** The rows of the table `orders`, which is empty if it does not exist. Undefined if the query fails. */
export function countOrders(world: World): number | undefined {
  const database = podsBehind(world, 'db')[0]
  if (!database) return undefined
  const { code, out } = execIn(world, database, MYSQL_IMAGE, ['sh', '-c', `mysql ${OWN_ACCOUNT} -e '${COUNT_ORDERS}'`])
  const count = Number.parseInt(out.trim().split('\n').at(-1)!, 10)
  return code === 0 && !Number.isNaN(count) ? count : undefined
}

function storeOrder(world: World): World | TrialFailure {
  const database = podsBehind(world, 'db')[0]!
  if (!database.spec.containers.some(({ image = '' }) => MYSQL_IMAGE.test(image))) return { reason: 'not-mysql' }
  const stored = queryAsWeb(world, database, STORE_ORDER)
  return stored.code === 0 ? stored.world : { reason: 'order-refused', output: stored.err }
}

const podWithoutOrder = (world: World): string | undefined =>
  podsBehind(world, 'db').find((pod) => !queryAsWeb(world, pod, 'SELECT * FROM trial_orders').out.includes(ITEM))
    ?.metadata.name

function takesOrdersTrial(before: World): TrialFailure | undefined {
  // Otherwise the trials would test a database that the shop does not use.
  if (!DATABASE_HOST.test(settingOf(before, 'web', 'WORDPRESS_DB_HOST'))) return { reason: 'no-database' }
  const world = storeOrder(before)
  if ('reason' in world) return world
  const pod = podWithoutOrder(world)
  if (pod === undefined) return undefined
  const first = podsBehind(world, 'db')[0]!.metadata.name
  const timeline: readonly TrialStep[] = [
    { at: 0, says: 'order-stored', values: { pod: first } },
    { at: world.now - before.now, says: 'order-missing', values: { pod } },
  ]
  return { reason: 'split-database', values: { first, pod }, timeline, recording: recordingOf([before, world]) }
}

type Disruption = (watch: ShopWatch, database: Pod) => TrialFailure | undefined

function keepsOrder(before: World, disrupt: Disruption): TrialFailure | undefined {
  const world = storeOrder(before)
  if ('reason' in world) return world
  const database = podsBehind(world, 'db')[0]!
  const watch = watchShop(world)
  noteStep(watch, 'order-stored', { pod: database.metadata.name })
  const failure = disrupt(watch, database) ?? whyNotRecovered(watch)
  if (failure) return failure
  runMonitored(watch.monitor, watch.monitor.world.now + seconds(5))
  const pod = podWithoutOrder(watch.monitor.world)
  if (pod === undefined) return undefined
  noteStep(watch, 'order-missing', { pod })
  return { reason: 'order-lost', ...trialEvidence(watch, watch.tracks.db) }
}

const databaseRestartTrial = (world: World): TrialFailure | undefined =>
  keepsOrder(world, (watch, database) => void deleteAndWait(watch, database)) ?? overlapInUpdate(world)

/** The new nodes give the database a place to go in either zone. */
const databaseMoveTrial = (world: World): TrialFailure | undefined =>
  keepsOrder(withNewNodes(world), (watch, database) => drainAndWait(watch, [nodeOf(database)]))

export const ORDER_TRIALS = {
  'takes-orders': takesOrdersTrial,
  'database-restart': databaseRestartTrial,
  'database-move': databaseMoveTrial,
}
