/** Finds a server that accepted the connections of `answers` or `reaches`, although it fails HTTP requests. */
import type { World } from '../../../../cluster/world.ts'
import { isUrl, parseDestination } from '../../../../conditions/connections/connections.ts'
import { testRequests, testSourceOf } from '../../../../conditions/connections/requests.ts'
import type { TrafficCause } from '../../../../traffic/graph.ts'
import type { UntestedStatus } from '../../../findings/checks/check-wording.ts'
import { conditionsOf, type Expectation } from '../../file/check-file.ts'

/** A server whose call fails answers with an error too. */
const isServerError = ({ status = 0, via = [] }: TrafficCause): boolean => status >= 500 || via.length > 0

export function untestedStatusOf(expectation: Expectation, worlds: readonly World[]): UntestedStatus | undefined {
  const tests = conditionsOf(expectation).at(-1)?.connectionTests ?? []
  for (const { destination, selector } of tests.filter((test) => !isUrl(test.destination))) {
    const { host, port } = parseDestination(destination)
    const url = port === 80 ? `http://${host}/` : `http://${host}:${port}/`
    const cause = worlds
      .flatMap((world) => testRequests(world, testSourceOf(url, selector)).failures)
      .flatMap((failure) => failure.cause ?? [])
      .find(isServerError)
    if (cause) return { url, selector, cause }
  }
  return undefined
}
