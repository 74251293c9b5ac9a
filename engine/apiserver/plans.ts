/**
 * The handler pipeline of each verb, as a list of stages. A stage that returns a Status ends the request.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/endpoints/installer.go
 */

import { isStatus } from '../api/status.ts'
import type { Exchange, Stage } from './exchange.ts'
import type { Verb } from './request.ts'
import type { ApiServer, AtServer } from './server.ts'
import { accept } from './stages/accept.ts'
import { admit, admitValidating } from './stages/admit.ts'
import { answerCreated, answerDeleted, answerObject } from './stages/answer.ts'
import { apply } from './stages/apply.ts'
import { authorize } from './stages/authorize.ts'
import { checkUid, checkVersion } from './stages/check-version.ts'
import { decode as decodeStrictly } from './stages/decode.ts'
import { checkPreconditions, remove } from './stages/delete.ts'
import { deleteCollection } from './stages/delete-collection.ts'
import { oncePerBody } from './stages/draft.ts'
import { fill } from './stages/fill.ts'
import { find, lookUp, mayCreate } from './stages/find.ts'
import { forgetDisabled as dropDisabledFields } from './stages/forget-disabled.ts'
import { checkListOptions, checkVersionAsked, list } from './stages/list.ts'
import { checkOptions as checkAllOptions } from './stages/options.ts'
import { own } from './stages/own.ts'
import { patch } from './stages/patch.ts'
import { insert, replace } from './stages/persist.ts'
import { checkName, forgetSystemFields, placeInNamespace } from './stages/place.ts'
import { identify, prepareCreate, prepareUpdate } from './stages/prepare.ts'
import { understand } from './stages/understand.ts'
import { validateUpdate as validateChanged, validateCreate as validateNew } from './stages/validate.ts'
import { warnOfOrphans as addOrphanWarning } from './stages/warn-of-orphans.ts'
import { watch } from './stages/watch.ts'

export type Plan = readonly Stage[]

const pass: Stage = (exchange) => exchange

/** Runs a stage for external clients only. Trusted requests run `otherwise`. */
const forPeople =
  (look: Stage, otherwise: Stage = pass): Stage =>
  (exchange, server, at) =>
    (exchange.request.trusted ? otherwise : look)(exchange, server, at)

const checkOptions = forPeople(checkAllOptions)
const decode = forPeople(decodeStrictly, accept)
const forgetDisabled = forPeople(dropDisabledFields)
const warnOfOrphans = forPeople(addOrphanWarning)
const validateCreate = forPeople(validateNew)
const validateUpdate = forPeople(validateChanged)

/** Assigns the name and uid, validates and stores. */
const CREATING: Plan = [identify, validateCreate, admitValidating, insert, answerCreated]

/** Decodes, defaults and mutates the request body. */
const DRAFTING: Plan = [decode, placeInNamespace, forgetSystemFields, fill, own, admit, forgetDisabled, prepareCreate]

const draft = oncePerBody((exchange, server, at) => run(DRAFTING, exchange, server, at))

const CREATING_OTHERWISE: Plan = [own, admit, forgetDisabled, prepareCreate, ...CREATING]

export const UPDATING: Plan = [
  own,
  admit,
  checkVersion,
  forgetDisabled,
  prepareUpdate,
  validateUpdate,
  admitValidating,
  replace,
  answerObject,
]

/** Updates the object, or creates it if it does not exist. */
const creatingOrUpdating: Stage = (exchange, server, at) =>
  run(exchange.old ? UPDATING : CREATING_OTHERWISE, exchange, server, at)

const patchOrApply: Stage = (exchange, server, at) =>
  (exchange.request.patchType === 'apply' ? apply : patch)(exchange, server, at)

const MERGING: Plan = [patchOrApply, decode, placeInNamespace, checkName, fill, creatingOrUpdating]

export const PLANS: Readonly<Record<Verb, Plan>> = {
  get: [authorize, understand, forPeople(checkVersionAsked), find, answerObject],
  list: [authorize, understand, checkListOptions, list],
  watch: [authorize, understand, watch],
  create: [authorize, understand, checkOptions, draft, ...CREATING],
  update: [
    authorize,
    understand,
    checkOptions,
    decode,
    placeInNamespace,
    checkName,
    lookUp,
    mayCreate,
    checkUid,
    fill,
    creatingOrUpdating,
  ],
  patch: [authorize, understand, checkOptions, lookUp, ...MERGING],
  delete: [authorize, understand, warnOfOrphans, find, checkPreconditions, admit, remove, answerDeleted],
  deletecollection: [authorize, understand, warnOfOrphans, checkListOptions, list, deleteCollection],
}

/** Runs a pipeline. A rejected request keeps the warnings collected so far. */
export function run(stages: Plan, exchange: Exchange, server: ApiServer, at: AtServer): Exchange {
  let current = exchange
  for (const stage of stages) {
    const next = stage(current, server, at)
    if (next === current) continue
    if (isStatus(next)) return { ...current, refused: next }
    current = next
    if (current.refused) return current
  }
  return current
}
