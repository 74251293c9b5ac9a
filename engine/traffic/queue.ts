/**
 * The queue of one server. Requests arrive at random, have a constant cost for each path, and are handled in order. They wait for
 * whichever is scarcer, CPU or workers. The server also handles those whose client has given up.
 *
 * Work beyond the capacity is a backlog, which fills and empties like a tank. The random queue on top of it is that of an
 * M/D/c system: Erlang's probability of waiting, and an exponential wait with Kingman's mean.
 *
 * Below capacity, the wait is also limited by the number of workers that the server's callers have.
 */
import { type Millis, seconds } from '../std/time.ts'
import type { Server, TrafficCause } from './graph.ts'
import { collectOutcome, type Outcome } from './outcome.ts'
import { INITIAL_PEAK, isSteadyPeak, peakAfter, randomLengths, requestsToReach } from './random-queue.ts'
import { TRAFFIC_DEFAULTS } from './settings.ts'

/** The requests that arrive at a server. */
export interface Load {
  /** Per second. */
  readonly rate: number
  /** The mean CPU time of a request. */
  readonly cpu: Millis
  /** The mean time for which a request occupies a worker. */
  readonly workTime: Millis
  /**
   * The mean square of the paths' CPU times over the square of their mean. By the Pollaczek-Khinchine formula, random waits grow by
   * this factor, because a request is likelier to arrive during a long one.
   */
  readonly cpuVariability: number
  /** The same for their work times. */
  readonly workVariability: number
}

/** The CPU that a server can get for requests, in cores. */
export interface CpuSupply {
  readonly cores: number
  /** What it can use until its quota for a CFS period is spent. It equals `cores` if no limit restricts it. */
  readonly burstCores: number
}

export interface Queue extends Load, CpuSupply {
  /** The requests that wait because more have arrived than the server can handle. */
  readonly backlog: number
  /** The greatest mean length that the random queue can have reached so far. */
  readonly randomLength: number
  /** The greatest length that the random queue has reached in a typical run. */
  readonly randomPeak: number
  /** The workers of all servers that call this one. No more requests than that can meet by chance. */
  readonly callers: number
  /** Until then, a hung dependency holds up the workers. */
  readonly stalledUntil: Millis
  /** The `workTime` before that hang. */
  readonly usualWorkTime: Millis
}

/** Stands for no limit, and can be saved as JSON. */
export const UNLIMITED = 1e15

export const IDLE_QUEUE: Queue = {
  rate: 0,
  cpu: 0,
  workTime: 0,
  cpuVariability: 1,
  workVariability: 1,
  cores: 1,
  burstCores: 1,
  backlog: 0,
  randomLength: 1,
  randomPeak: INITIAL_PEAK,
  callers: UNLIMITED,
  stalledUntil: 0,
  usualWorkTime: 0,
}

/** How a queue behaves at one instant. Rates are per second. */
export interface QueueFlow {
  readonly capacity: number
  /** The requests that can wait. */
  readonly places: number
  readonly bottleneck: 'cpu-saturated' | 'workers-busy'
  readonly waitingShare: number
  readonly rejectedShare: number
  /** The rate at which the server begins requests. */
  readonly throughput: number
  /** The rate at which the backlog changes. */
  readonly growth: number
  /** The mean length of the random queue for a request that waits, in a steady state. */
  readonly steadyLength: number
  /** How many of the `callers` can wait at once. */
  readonly surplusCallers: number
}

/** A queue is computed again no sooner than this. */
export const MIN_INTERVAL: Millis = 100

/** The random queue would be infinite at a utilization of 1, where the backlog takes over. */
const MAX_UTILIZATION = 0.98

/** Rarer waits and rejections are below the precision of the approximations. */
const MIN_PROBABILITY = 1e-5

const significant = (probability: number): number => (probability < MIN_PROBABILITY ? 0 : probability)

export const isHung = ({ hungUntil = 0 }: Server, now: Millis): boolean => hungUntil > now

export const workerCapacityOf = ({ concurrency }: Server, { workTime }: Pick<Load, 'workTime'>): number =>
  concurrency === undefined ? UNLIMITED : Math.min(UNLIMITED, seconds(concurrency) / workTime)

const cpuCapacityOf = ({ cores, cpu }: Queue): number => Math.min(UNLIMITED, seconds(cores) / cpu)

/** Erlang's loss formula: the share of random arrivals that find every core or worker busy, if none can wait. */
function blockedShareOf(load: number, parallelism: number): number {
  let inverse = 1
  let term = 1
  for (let busy = parallelism; busy > 0 && term > Number.EPSILON && inverse < UNLIMITED; busy--) {
    term *= busy / (load * parallelism)
    inverse += term
  }
  return 1 / inverse
}

interface Contention extends Pick<QueueFlow, 'waitingShare' | 'rejectedShare' | 'surplusCallers'> {
  readonly utilization: number
}

/** How random arrivals compete for `parallelism` cores or workers, if `places` of them can wait. */
function contentionOf({ rate, callers }: Queue, capacity: number, parallelism: number, places: number): Contention {
  const utilization = Math.min(MAX_UTILIZATION, rate / capacity)
  const surplusCallers = Math.max(0, callers - parallelism)
  const blocked = surplusCallers > 0 ? blockedShareOf(utilization, parallelism) : 0
  const waitingShare = significant(blocked / (1 - utilization * (1 - blocked)))
  const beyondLimit = waitingShare * Math.exp(-2 * (1 - utilization) * places)
  const rejectedShare = significant(((1 - utilization) * beyondLimit) / (1 - utilization * beyondLimit))
  return { utilization, waitingShare, rejectedShare, surplusCallers }
}

export function queueFlowOf(server: Server, queue: Queue, now: Millis): QueueFlow {
  const { rate, backlog, cores } = queue
  const cpuCapacity = cpuCapacityOf(queue)
  const workerCapacity = workerCapacityOf(server, queue)
  const capacity = Math.min(cpuCapacity, workerCapacity)
  const bottleneck = capacity < cpuCapacity ? 'workers-busy' : 'cpu-saturated'
  const { concurrency = 1, queue: limit = TRAFFIC_DEFAULTS.queue } = server
  // A request that has a worker waits for CPU without taking a place in the queue.
  const spareWorkers = Math.max(0, concurrency - 1 - (Math.min(rate, capacity) * queue.workTime) / 1000)
  const places = bottleneck === 'cpu-saturated' ? limit + spareWorkers : limit
  const forCpu = contentionOf(queue, cpuCapacity, Math.max(1, cores), limit + spareWorkers)
  const forWorkers = server.concurrency === undefined ? forCpu : contentionOf(queue, workerCapacity, concurrency, limit)
  const { utilization, waitingShare, surplusCallers } = bottleneck === 'workers-busy' ? forWorkers : forCpu
  const rejectedByChance =
    queue.callers > concurrency + limit ? Math.max(forCpu.rejectedShare, forWorkers.rejectedShare) : 0
  // In an overload, chance adds to the backlog only what the server lost while it was idle: the less, the higher the load.
  // A random queue that has already formed stays.
  const overload = (rate * (1 - rejectedByChance)) / capacity - 1
  const drift = Math.max(1 - utilization, Math.min(overload, 1 / queue.randomLength))
  const steadyLength = 1 / (2 * drift)
  const common = { capacity, places, bottleneck, waitingShare, steadyLength, surplusCallers } as const
  if (isHung(server, now)) return { ...common, rejectedShare: 0, throughput: 0, growth: backlog < places ? rate : 0 }
  const room = (Math.max(0, places - backlog) * 1000) / MIN_INTERVAL
  const admitted = Math.min(rate * (1 - rejectedByChance), capacity + room)
  const throughput = Math.min(capacity, admitted + (backlog * 1000) / MIN_INTERVAL)
  return { ...common, rejectedShare: rate > 0 ? 1 - admitted / rate : 0, throughput, growth: admitted - throughput }
}

/** A smaller distance from an empty or a full queue is a rounding error. */
const BACKLOG_PRECISION = 1e-6

/** The queue after it has behaved as `flow` for a time. */
export function queueAfter(queue: Queue, flow: QueueFlow, elapsed: Millis): Queue {
  const limit = flow.places
  const unbounded = queue.backlog + (flow.growth * elapsed) / 1000
  const notNegative = unbounded < BACKLOG_PRECISION ? 0 : unbounded
  const backlog = notNegative > limit - BACKLOG_PRECISION ? limit : notNegative
  // A random queue grows no faster than a random walk, so a short peak does not cause the waits of a long one.
  const steps = (flow.throughput * elapsed) / 1000
  const reached = Math.sqrt(queue.randomLength ** 2 + (2 / Math.PI) * steps)
  const randomLength = Math.min(reached, Math.max(1, 2 * flow.steadyLength))
  return { ...queue, backlog, randomLength, randomPeak: peakAfter(queue.randomPeak, flow.steadyLength, steps) }
}

const longestRandomQueue = ({ randomPeak }: Queue, flow: QueueFlow): number =>
  isSteadyPeak(randomPeak, flow.steadyLength) ? flow.places : Math.min(randomPeak, flow.places)

/** The peak of a random queue may grow by this factor within one interval. */
const PEAK_PRECISION = 1.15

function randomQueueValidity(queue: Queue, flow: QueueFlow): Millis {
  const { steadyLength, throughput } = flow
  // Over as many requests as the queue is long, its mean grows by a third of a request.
  if (queue.randomLength < steadyLength) return seconds(Math.ceil(queue.randomLength / throughput))
  const peak = longestRandomQueue(queue, flow)
  if (queue.backlog + peak >= flow.places) return Number.POSITIVE_INFINITY
  const requests = requestsToReach(peak * PEAK_PRECISION, steadyLength) - requestsToReach(peak, steadyLength)
  return seconds(Math.ceil(requests / throughput))
}

/** A wait may change by this much within one interval. */
const WAIT_PRECISION: Millis = 250

/** A backlog slows its callers down, so it may take up only this share of their workers within one interval. */
const CALLERS_PRECISION = 0.125

/** How long `flow` describes the queue well enough. It is infinite for a steady queue. */
export function flowValidity(queue: Queue, flow: QueueFlow): Millis {
  const { growth, capacity } = flow
  if (growth === 0) return randomQueueValidity(queue, flow)
  const untilBound = growth > 0 ? flow.places - queue.backlog : queue.backlog
  const noticeable = Math.max((capacity * WAIT_PRECISION) / 1000, queue.backlog / 4)
  const time = (Math.min(untilBound, noticeable, queue.callers * CALLERS_PRECISION) * 1000) / Math.abs(growth)
  return Math.max(MIN_INTERVAL, Math.min(seconds(1), Math.ceil(time)))
}

const CFS_PERIOD: Millis = 100

/** A container under a limit runs at full speed until its quota is spent, so it is ahead of an evenly slow one by this much. */
function burstAdvantage({ concurrency = Number.POSITIVE_INFINITY }: Server, { cores, burstCores }: Queue): Millis {
  return (CFS_PERIOD / 2) * Math.max(0, 1 - cores / Math.min(burstCores, concurrency))
}

/** The time in which a server begins this many requests. A hung dependency lowers its capacity only until the hang ends. */
function timeToBegin(server: Server, queue: Queue, flow: QueueFlow, requests: number, now: Millis): Millis {
  const time = seconds(requests) / flow.capacity
  const stall = queue.stalledUntil - now
  if (stall <= 0 || time <= stall) return time
  const usualCapacity = Math.min(cpuCapacityOf(queue), workerCapacityOf(server, { workTime: queue.usualWorkTime }))
  return stall + ((time - stall) * flow.capacity) / usualCapacity
}

/** The time that a request with this CPU cost loses to the queue and to throttling, or its rejection. */
export function waitOf(server: Server, queue: Queue, flow: QueueFlow, cpu: Millis, now: Millis): Outcome {
  const timeFor = (requests: number): Millis => timeToBegin(server, queue, flow, Math.min(requests, flow.places), now)
  const subject = server.workload
  if (isHung(server, now)) {
    const hang = server.hungUntil! - now
    return [
      { share: 1, time: hang + timeFor(queue.backlog), isFailed: false, cause: { reason: 'hung', subject }, hang },
    ]
  }
  const cause: TrafficCause = { reason: flow.bottleneck, subject }
  const backlog = Math.max(0, queue.backlog + (flow.growth * MIN_INTERVAL) / 2000)
  const slowdown = cpu / Math.min(1, queue.cores) - cpu - burstAdvantage(server, queue)
  const throttling = flow.bottleneck === 'cpu-saturated' ? slowdown : Math.max(0, slowdown)
  const variability = flow.bottleneck === 'cpu-saturated' ? queue.cpuVariability : queue.workVariability
  const waitBehind = (requests: number): Millis =>
    Math.max(0, timeFor(backlog + requests) + (variability - 1) * timeFor(requests) + throttling)
  const randomLength = Math.min(queue.randomLength, flow.steadyLength, flow.surplusCallers)
  const admitted = 1 - flow.rejectedShare
  return collectOutcome((add) => {
    add(flow.rejectedShare, 0, true, cause)
    add(admitted * (1 - flow.waitingShare), waitBehind(0), false, cause)
    for (const { share, length } of randomLengths(randomLength, longestRandomQueue(queue, flow)))
      add(admitted * flow.waitingShare * share, waitBehind(length), false, cause)
  })
}
