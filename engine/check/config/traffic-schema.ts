/** The schemas of traffic: its sources, and the fields of an image rule that describe a server. */
import * as z from 'zod'
import { isSelectorError, parseSelector } from '../../api/selector-parser.ts'
import { formatDuration } from '../../std/duration.ts'
import { minutes } from '../../std/time.ts'
import {
  type CallSettings,
  type KeepAlive,
  type PathSettings,
  type RequestCost,
  TRAFFIC_DEFAULTS,
  TRAFFIC_LIMITS,
  type TrafficSource,
} from '../../traffic/settings.ts'
import { reject } from '../schema/problems.ts'
import { duration, smallBytes } from '../schema/scalars.ts'

type Defined<Fields> = { [Name in keyof Fields]: Exclude<Fields[Name], undefined> }

export const definedFields = <Fields extends object>(fields: Fields): Defined<Fields> =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as Defined<Fields>

const setting = <Schema extends z.ZodType>(schema: Schema, description: string, example: unknown) =>
  schema.optional().meta({ description, examples: [example] })

const SECONDS_IN = { s: 1, m: 60, min: 60, h: 3600 } as const

export const RATE = /^(-?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?)(?: ?\/ ?(s|m|min|h))?$/

function toRequestsPerSecond(input: string | number, context: z.core.ParsePayload): number {
  const [, count, unit] = RATE.exec(String(input)) ?? []
  if (count === undefined) return reject(context, `"${input}" is not a rate`, 'Write a rate such as 200/s or 30/m.')
  const perSecond = Number(count) / SECONDS_IN[(unit ?? 's') as keyof typeof SECONDS_IN]
  if (perSecond < 0) return reject(context, `${input} is negative`, 'Use a rate of 0/s or more.')
  if (perSecond > TRAFFIC_LIMITS.rate)
    return reject(
      context,
      `${input} is more than the maximum of ${TRAFFIC_LIMITS.rate}/s`,
      'Divide the rate and the number of replicas by the same factor.',
    )
  if (unit === undefined && perSecond > 0)
    return reject(context, `${input} has no unit`, `Write ${input}/s for requests per second.`)
  return perSecond
}

/** `30/m`, in requests per second. */
export const requestRate = z.union([z.string(), z.number()]).meta({ title: 'rate' }).transform(toRequestsPerSecond)

export const HTTP_URL = /^https?:\/\/\w[\w.-]*(?::(\d+))?(?:\/\S*)?$/
const HTTP_URL_WITH_USER = /^https?:\/\/[^/?]*@/
const HTTP_URL_WITHOUT_PATH = /^https?:\/\/[^/?]+\?/
export const HOST_AND_PORT = /^\w[\w.-]*:(\d+)$/

export const MAX_PORT = 65_535

const requestUrl = z.string().check((context) => {
  const { value } = context
  const match = HTTP_URL.exec(value) ?? HOST_AND_PORT.exec(value)
  const port = Number(match?.[1] ?? 80)
  if (HTTP_URL_WITH_USER.test(value))
    reject(context, 'has a user name or a password', 'Remove them and the "@". Simulated requests need no credentials.')
  else if (HTTP_URL_WITHOUT_PATH.test(value)) reject(context, 'has a query, but no path', 'Write "/" before the "?".')
  else if (!match)
    reject(
      context,
      `"${value}" is neither an HTTP URL nor a host and a port`,
      'Write a URL such as http://web/cart. For another protocol, write host:port, such as db:5432.',
    )
  else if (port < 1 || port > MAX_PORT) reject(context, `${port} is not a port`, `Use a port from 1 to ${MAX_PORT}.`)
})

const requestTime = duration.check((context) => {
  if (context.value > minutes(60)) reject(context, `${formatDuration(context.value)} is too long`, 'Use at most 1h.')
})

const positiveTime = requestTime.check((context) => {
  if (context.value < 1) reject(context, 'must be at least 1ms', 'Use a longer time, or remove the field.')
})

/** `cpu: 4m` looks like the millicores of a container, and would be four minutes. */
const cpuTime = duration.check((context) => {
  if (context.value >= minutes(1))
    reject(
      context,
      `${formatDuration(context.value)} of CPU time is too much for one request`,
      'Write a time below one minute, such as 4ms. Here, the unit m means minutes, not millicores.',
    )
})

const connectionCount = z
  .int()
  .min(1)
  .meta({ maximum: TRAFFIC_LIMITS.connections })
  .check((context) => {
    if (context.value > TRAFFIC_LIMITS.connections)
      reject(
        context,
        `must be at most ${TRAFFIC_LIMITS.connections}`,
        'Remove the field to spread the connections evenly. To test maxConnections, divide it and every pool by the same factor.',
      )
  })

const keepAlive = z.union([
  z.boolean().transform((isOn): KeepAlive | undefined => (isOn ? {} : undefined)),
  z
    .strictObject({
      connections: setting(
        connectionCount,
        'The number of connections that each client keeps open. Use `1` for gRPC or HTTP/2. By default, there are so many that they spread evenly over the Pods.',
        25,
      ),
      maxAge: setting(
        positiveTime,
        'The age at which the client closes a connection and opens a new one. By default, it never does.',
        '1m',
      ),
    })
    .transform((fields): KeepAlive => definedFields(fields)),
])

const clientFields = (defaultTimeout: number) => ({
  url: requestUrl.meta({
    description:
      'Where the requests go. Write an HTTP or HTTPS URL, or `host:port` for another protocol. The host can be a Service, as `NAME` or `NAME.NAMESPACE`, or a host of an Ingress or an HTTPRoute.',
    examples: ['http://web/'],
  }),
  timeout: setting(
    positiveTime,
    `How long the client waits for each attempt before it gives up. Default: \`${defaultTimeout / 1000}s\`.`,
    '2s',
  ),
  retries: setting(
    z.int().min(0).max(TRAFFIC_LIMITS.retries),
    'How often the client tries again after a failure of any kind. Default: `0`.',
    1,
  ),
  backoff: setting(requestTime, 'How long the client waits before each retry. Default: `0s`.', '200ms'),
  keepAlive: setting(
    keepAlive,
    'Makes the client keep its connections open. A connection stays with its Pod, even if that Pod is no longer ready. Default: `false`.',
    true,
  ),
})

const call = z.union([
  requestUrl.transform((url): CallSettings => ({ url })),
  z
    .strictObject({
      ...clientFields(TRAFFIC_DEFAULTS.callTimeout),
      perRequest: setting(
        z.number().min(0).max(TRAFFIC_LIMITS.perRequest),
        'The average number of these calls for each request. For example, write 0.1 if a cache answers nine in ten, or 20 for a query in a loop. Default: `1`.',
        0.1,
      ),
      optional: setting(
        z.boolean(),
        'The server still waits for this call, but it answers its own request even if the call fails.',
        true,
      ),
    })
    .transform((fields): CallSettings => definedFields(fields)),
])

const costFields = {
  cpu: setting(
    cpuTime,
    'The CPU time that one request uses. With `4ms`, a container with a CPU limit of `500m` can serve 125 requests a second.',
    '4ms',
  ),
  latency: setting(
    requestTime,
    'How long one request waits without using CPU, for example for a disk. The time of its calls is added to this.',
    '20ms',
  ),
  memory: setting(smallBytes, 'The memory that one request holds while it is queued or handled.', '1Mi'),
}

export const requestCost = z
  .strictObject(costFields)
  .transform(({ memory, ...times }): RequestCost => definedFields({ ...times, memoryBytes: memory }))

const pathPattern = z.string().check((context) => {
  if (!/^[/*][^\s?]*$/.test(context.value))
    reject(context, `"${context.value}" is not a path`, 'Write a path without a query, such as /ready or /api/*.')
})

const pathSettings = z
  .strictObject({
    ...costFields,
    status: setting(
      z.int().min(200).max(599),
      'The HTTP status code of the response. With 400 or above, the request counts as failed. Default: `200`.',
      503,
    ),
    bypassesQueue: setting(
      z.boolean(),
      'Requests for this path do not wait behind other requests, as if they had a management port of their own.',
      true,
    ),
    calls: setting(
      z.array(call),
      'The requests that the server sends in order to answer this path. It sends them one after another, and fails as soon as one fails. Write each as an address, or as a mapping with the fields below.',
      ['db:5432'],
    ),
  })
  .meta({ examples: [{}] })
  .transform(({ memory, ...fields }): PathSettings => definedFields({ ...fields, memoryBytes: memory }))

export const serverPaths = z.record(pathPattern, pathSettings)

export const serverFields = {
  request: setting(
    requestCost,
    `What it costs the server to handle one request. An entry of \`paths\` can override these costs. By default, a request uses ${TRAFFIC_DEFAULTS.requestCpu}ms of CPU.`,
    {
      cpu: '4ms',
      latency: '20ms',
    },
  ),
  paths: setting(
    serverPaths,
    'What the server does for each path. A key is a path or a pattern such as `/api/*`, and the longest match applies. List every path that traffic or a call requests, or add `/*: {}` for the rest. A probe may request a path that is not listed. A protocol other than HTTP has the path `/`.',
    {
      '/': { calls: ['db:5432'] },
    },
  ),
  concurrency: setting(
    z.int().min(1).max(TRAFFIC_LIMITS.requestsInServer),
    'The number of requests that the server handles at the same time, such as its number of threads or workers. By default, there is no limit.',
    20,
  ),
  queue: setting(
    z.int().min(0).max(TRAFFIC_LIMITS.requestsInServer),
    `The number of requests that can wait until the server is free. The server rejects any further ones. Default: \`${TRAFFIC_DEFAULTS.queue}\`.`,
    100,
  ),
  maxConnections: setting(
    z.int().min(1).max(TRAFFIC_LIMITS.requestsInServer),
    'The number of open connections above which the server refuses new ones, like `max_connections` of a database. Only clients that set `keepAlive.connections` count towards it.',
    100,
  ),
  warmup: setting(
    z.strictObject({
      duration: positiveTime.meta({
        description: 'How long the warm-up lasts. During this time, the factor falls evenly to 1.',
        examples: ['1m'],
      }),
      factor: z
        .number()
        .min(1)
        .max(TRAFFIC_LIMITS.warmupFactor)
        .meta({ description: 'How many times their usual CPU time the first requests use.', examples: [5] }),
    }),
    'Makes requests use more CPU in a container that has just started, as in a JVM that is still compiling. The Pods that exist at the start of a run are already warm.',
    { duration: '1m', factor: 5 },
  ),
  meshProxy: setting(
    z.boolean(),
    "Says that this container is the sidecar proxy of a service mesh. All connections of the Pod's other containers pass through it, so they fail while it is not running.",
    true,
  ),
}

const podSelector = z
  .string()
  .min(1)
  .check((context) => {
    if (isSelectorError(parseSelector(context.value)))
      reject(context, `"${context.value}" is not a label selector`, 'Write a selector such as app=client.')
  })

export const trafficSource = z
  .strictObject({
    name: z
      .string()
      .regex(/^[a-zA-Z\d][\w.-]*$/, 'must start with a letter or a digit, and have only those, "-", "_" and "."')
      .meta({
        description: 'The name of this source of traffic. Steps and conditions refer to it by this name.',
        examples: ['shop'],
      }),
    rate: requestRate.meta({
      description:
        'How many requests are sent. Write a number per second, minute or hour, as in `200/s`, `30/m` or `5/h`.',
      examples: ['200/s'],
    }),
    ...clientFields(TRAFFIC_DEFAULTS.sourceTimeout),
    endpointDelay: setting(
      positiveTime,
      'How long the load balancer in front of an Ingress, a Gateway or a Service takes to add or remove an endpoint. Set it for a cloud load balancer, which keeps sending requests to a Pod that is stopping.',
      '15s',
    ),
    from: setting(
      podSelector,
      'A label selector for the Pods that send the requests. By default, requests come from outside the cluster or from the nodes. While none of the selected Pods runs, nothing is sent.',
      'app=client',
    ),
  })
  .transform((fields): TrafficSource => definedFields(fields))
