/** `defineImage`, and the image rules and programs that the option `images` gives a cluster. */
import type { World } from '../../cluster/world.ts'
import type { ImageRule } from '../../images/registry/image-settings.ts'
import type { NodeProgram } from '../../node/programs/node-host.ts'
import { isRecord } from '../../std/json-value.ts'
import { firstSorted } from '../../std/sorted.ts'
import { fail, optional, requireFields, type } from '../arguments.ts'
import { configOf } from '../config.ts'
import type { ImageOptions } from '../config-types.ts'
import { ANYTHING, frozenState } from './effects.ts'
import { programOfModel } from './program.ts'
import type { DefinedImage, ImageModel } from './types.ts'

const FUNCTION = type('a function', (value) => typeof value === 'function')

const FIELDS = {
  match: type(
    'an image reference such as "ghcr.io/acme/web"',
    (value) => typeof value === 'string' && /^\S+$/.test(value),
  ),
  state: ANYTHING,
  onStart: FUNCTION,
  onTimer: optional(FUNCTION),
  onRequest: optional(FUNCTION),
  onSignal: optional(FUNCTION),
  commands: optional(
    type(
      'an object whose values are functions',
      (value) => isRecord(value) && Object.values(value).every(FUNCTION.accepts),
    ),
  ),
}

/**
 * Lets you write in code what the containers of an image do. Pass the result to `cluster()` in the option `images`. You write handlers,
 * which are functions such as `onStart` and `onRequest`. A handler receives the container's state and what has happened, such as a request,
 * and returns what changes. No simulated time passes while a handler runs. The gRPC probes of such a container always pass.
 * @example
 * import assert from 'node:assert/strict'
 * import { cluster, defineImage } from 'kubefold'
 *
 * const shop = defineImage({
 *   match: 'ghcr.io/acme/shop',
 *   state: { isWarm: false },
 *   onStart: () => ({ listen: [8080], timers: { warmUp: '20s' } }),
 *   onTimer: () => ({ state: { isWarm: true } }),
 *   onRequest: ({ isWarm }) => ({ response: { body: isWarm ? 'welcome' : 'wait' } }),
 * })
 *
 * const { run, advance } = cluster({ images: [shop] })
 * run('kubectl run shop --image=ghcr.io/acme/shop:1.0')
 * advance('30s')
 * assert.equal(run('kubectl exec shop -- curl -s localhost:8080').out, 'welcome')
 */
export function defineImage<State = null>(model: ImageModel<State>): DefinedImage {
  requireFields('defineImage', 'field', model, FIELDS)
  const state = frozenState(`defineImage("${model.match}")`, model.state ?? null)
  return Object.freeze({ match: model.match, model: Object.freeze({ ...model, state }) })
}

const isDefinedImage = (image: unknown): image is DefinedImage => isRecord(image) && isRecord(image.model)

const modelOf = ({ model }: DefinedImage): ImageModel<unknown> => model as ImageModel<unknown>

/** Gives a world the code of the defined images among `images`. Its image rules must already name them. */
export function withImages(callerName: string, world: World, images: readonly unknown[] = []): World {
  const programs = new Map<string, NodeProgram>()
  for (const image of images.filter(isDefinedImage)) {
    if (programs.has(image.match))
      fail(`${callerName}: the image "${image.match}" is defined twice. Remove one definition.`)
    programs.set(image.match, programOfModel(modelOf(image)))
  }
  const rules = firstSorted(world.machines)?.[1].imageSettings?.rules ?? []
  const matches = rules.filter(({ defined }) => defined).map(({ match }) => match)
  const missing = matches.find((match) => !programs.has(match))
  if (missing)
    fail(
      `${callerName}: this world runs the image "${missing}", whose code is not saved. Pass it in the option "images".`,
    )
  const extra = [...programs.keys()].find((match) => !matches.includes(match))
  if (extra && world.machines.size > 0)
    fail(`${callerName}: this world was started without the image "${extra}". Pass it to cluster() instead.`)
  return programs.size === 0 ? world : { ...world, definedImages: (match) => programs.get(match) }
}

/** The rules for the option `images`, in its order. */
export function rulesOfImages(call: string, images: readonly (ImageOptions | DefinedImage)[]): readonly ImageRule[] {
  const unwrapped = images.findIndex((image) => isRecord(image) && 'onStart' in image)
  if (unwrapped >= 0) fail(`${call}: images[${unwrapped}] has handlers. Pass it to defineImage() first.`)
  const plain = images.map((image) => (isDefinedImage(image) ? { match: image.match } : image))
  return configOf(call, { images: plain }).images.map((rule, index) => {
    const image = images[index]
    return isDefinedImage(image) ? { ...rule, defined: { commands: Object.keys(modelOf(image).commands ?? {}) } } : rule
  })
}
