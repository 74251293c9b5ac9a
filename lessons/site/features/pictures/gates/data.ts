/**
 * Follows a request through the gates of the API server. The request comes from the option `command`, which runs on a
 * copy of the cluster, or else from the user's last command, which is replayed. `resource` prefers the requests for it.
 * `gates` lists the only gates to draw, `fields` those of the sent object, and `requests: 0` holds the request back.
 */

import { isFailure } from '#engine/api/status.ts'
import { memoize } from '#engine/std/cache.ts'
import { type EnteredCommand, latestCommand } from '../before-command.ts'
import { itemsOf } from '../option-values.ts'
import type { PictureData, PictureInFigure } from '../picture.ts'
import { focusedGates, type SentObject, sentObjectOf } from './focus.ts'
import { actionOf, isRead, type Passage, passageOf, refusedPassage, resourceOf } from './passage.ts'
import { type HandledRequest, traceCommand } from './trace.ts'

export interface GatesData extends Passage {
  readonly command: string
  /** The name of the controller that sent the request in response to the command. */
  readonly controller?: string
  readonly sent?: SentObject
  /** The request has not been sent yet. */
  readonly isHeld?: boolean
}

const MAX_CHOICES = 20

const traceOf = memoize(({ world, fact }: EnteredCommand) => traceCommand(world, fact))

/** The user's own requests, and the objects that controllers create in response. */
const isOfInterest = ({ request }: HandledRequest): boolean =>
  request.user.name !== 'system:apiserver' &&
  (!request.trusted || (request.verb === 'create' && !request.subresource && resourceOf(request) !== 'events'))

/** kubectl often reads an object to learn that it does not exist yet. */
const isRejection = ({ request, response }: HandledRequest): boolean =>
  isFailure(response.body) && !(isRead(request) && response.code === 404)

/** The first rejection, or else the last write, or else the last read. */
function mostTelling(requests: readonly HandledRequest[], resource: string | undefined): HandledRequest | undefined {
  const named = requests.filter(({ request }) => resourceOf(request) === resource)
  const pool = named.length > 0 ? named : requests.filter(({ request }) => !request.trusted)
  return pool.find(isRejection) ?? pool.findLast(({ request }) => !isRead(request)) ?? pool.at(-1)
}

export const pictureData: PictureData<GatesData> = (world, history, options) => {
  const { command, resource, subject, gates, fields } = options
  const entered: EnteredCommand | undefined = command
    ? { world, fact: { type: 'line/entered', terminal: 'main', line: command } }
    : latestCommand(world, history)
  if (!entered) return { data: undefined }
  const trace = traceOf(entered)
  const requests = trace.handled.filter(isOfInterest)
  const idOf = (handled: HandledRequest): string => `${entered.world.factCount}/${requests.indexOf(handled)}`
  const chosen = requests.find((one) => idOf(one) === subject) ?? mostTelling(requests, resource)
  const refused = trace.refused.at(-1)
  if (!chosen) return { data: refused && { ...refusedPassage(refused), command: entered.fact.line } }
  const passage = passageOf(entered.world, chosen)
  const focused = gates ? focusedGates(entered.world, chosen, passage, itemsOf(gates)) : undefined
  const sent = focused && fields !== undefined ? sentObjectOf(chosen, itemsOf(fields)) : undefined
  return {
    data: {
      ...passage,
      gates: focused ?? passage.gates,
      command: entered.fact.line,
      isHeld: options.requests === '0',
      ...(chosen.request.trusted && { controller: passage.user.split(':').at(-1)! }),
      ...(sent && { sent }),
    },
    subjects: requests
      .filter((one, index) => index < MAX_CHOICES || one === chosen)
      .map((one) => ({ value: idOf(one), label: `${actionOf(one.request)} (${one.response.code})` })),
    subject: idOf(chosen),
  }
}

/** The request starts at the client, has a stage at each gate that it reaches, and ends with the response. */
export const inFigure: PictureInFigure<GatesData> = {
  stages: ({ gates, isHeld }) => (isHeld ? 1 : gates.filter(({ verdict }) => verdict !== 'unreached').length + 2),
  measures({ gates, code, plugin, message, user }) {
    const findings = gates.flatMap((gate) => gate.findings)
    const changes = findings.flatMap((finding) => (finding.type === 'changes' ? finding.changes : []))
    return {
      code,
      gate: gates.find(({ verdict }) => verdict === 'rejected')?.phase ?? 'none',
      plugin,
      user,
      message,
      changes: changes.map(({ field, value }) => `${field}=${value}`).join(' '),
      warnings: findings.filter(({ type }) => type === 'warning').length,
      skipped: gates.filter(({ verdict }) => verdict === 'skipped').length,
    }
  },
}
