/**
 * The methods of a cluster, and the steps of a plan, that send traffic and change it. The schemas of Checks validate
 * them.
 *
 * A request to a path that the image rule does not list succeeds and makes no calls, so a misspelt path goes unnoticed.
 * A Check reports an error for such traffic instead.
 */
import * as z from 'zod'
import { withImageChange } from '../../check/checks/run/image-change.ts'
import {
  definedFields,
  requestCost,
  requestRate,
  serverPaths,
  trafficSource,
} from '../../check/config/traffic-schema.ts'
import { validate } from '../../check/schema/problems.ts'
import { imageSettingsOf } from '../../cluster/configure-images.ts'
import type { Fact } from '../../cluster/fact.ts'
import { act } from '../../cluster/run.ts'
import type { World } from '../../cluster/world.ts'
import { formatDuration } from '../../std/duration.ts'
import { isRecord } from '../../std/json-value.ts'
import type { Millis } from '../../std/time.ts'
import { DURATION, fail, millisOf, OBJECT, requireKnown, requireOptions, requireType } from '../arguments.ts'
import type { State } from '../state.ts'
import { requireSource, trafficReportOf } from './report.ts'
import type { RampOptions, Rate, ServerChange, Traffic, TrafficOptions, TrafficStep } from './types.ts'

function parsed<Schema extends z.ZodType>(call: string, schema: Schema, input: unknown): z.output<Schema> {
  const result = validate(schema, input)
  if ('value' in result) return result.value
  return fail(result.problems.map(({ message, fix = '' }) => `${call}: ${message}. ${fix}`.trim()).join('\n'))
}

/** A file must give the unit that a number has in the library. */
export const withUnit = (value: unknown, unit: string): unknown =>
  typeof value === 'number' ? `${value}${unit}` : value

function startFact(options: TrafficOptions): Fact {
  requireType('startTraffic: the source', options, OBJECT)
  const { rate, timeout, backoff, endpointDelay, keepAlive } = options
  const written = definedFields({
    ...options,
    rate: withUnit(rate, '/s'),
    timeout: withUnit(timeout, 'ms'),
    backoff: withUnit(backoff, 'ms'),
    endpointDelay: withUnit(endpointDelay, 'ms'),
    keepAlive: isRecord(keepAlive) ? { ...keepAlive, maxAge: withUnit(keepAlive.maxAge, 'ms') } : keepAlive,
  })
  return { type: 'traffic/started', source: parsed('startTraffic', trafficSource, written) }
}

const rateChange = z.strictObject({ rate: requestRate })

function rateFact(
  call: string,
  world: World,
  name: string,
  given: Rate,
  options: RampOptions,
): Extract<Fact, { type: 'traffic/rateChanged' }> {
  requireSource(call, world, name)
  requireOptions(call, options, { over: DURATION })
  const { rate } = parsed(call, rateChange, { rate: withUnit(given, '/s') })
  return { type: 'traffic/rateChanged', name, rate, over: millisOf(call, options.over ?? 0) }
}

const serverChange = z.strictObject({ request: requestCost.optional(), paths: serverPaths.optional() })

function imageFact(call: string, world: World, image: string, change: ServerChange): Fact {
  const settings = imageSettingsOf(world)
  const rules = settings?.rules ?? []
  requireKnown(
    call,
    'image rule',
    image,
    rules.map(({ match }) => match),
  )
  if (rules.some(({ match, defined }) => match === image && defined))
    fail(`${call}: the image "${image}" is from defineImage(), so its handlers decide what it answers.`)
  requireType(`${call}: the change`, change, OBJECT)
  const fields = definedFields(parsed(call, serverChange, change))
  return { type: 'images/configured', settings: withImageChange(settings!, { image, ...fields }) }
}

interface ResolvedStep {
  readonly fact: Fact
  /** For the timeline. */
  readonly text: string
  readonly duration: Millis
}

export function resolveTrafficStep(call: string, world: World, step: TrafficStep): ResolvedStep {
  if ('image' in step) {
    const { image, ...change } = step
    return {
      fact: imageFact(call, world, image, change),
      text: `image ${image} changes: ${JSON.stringify(change)}`,
      duration: 0,
    }
  }
  const { traffic, rate, ...options } = step
  const fact = rateFact(call, world, traffic, rate, options)
  const ramp = fact.over > 0 ? ` over ${formatDuration(fact.over)}` : ''
  return { fact, text: `traffic ${traffic} changes to ${withUnit(rate, '/s')}${ramp}`, duration: fact.over }
}

export function trafficMethodsOf(state: State): Traffic {
  const perform = (fact: Fact): void => {
    state.world = act(state.world, fact)
  }
  return {
    startTraffic: (source) => perform(startFact(source)),
    setTrafficRate: (name, rate, options = {}) => perform(rateFact('setTrafficRate', state.world, name, rate, options)),
    changeImage: (match, change) => perform(imageFact('changeImage', state.world, match, change)),
    traffic: (name, window) => trafficReportOf(state.world, name, window),
  }
}
