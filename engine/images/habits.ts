/** What programs use of a machine: while they wait, and for each request that they answer. About as much as the real ones. */
import type { Millis } from '../std/time.ts'

interface Habit {
  /** Thousandths of a processor. */
  readonly idle: number
  readonly mebibytes: number
  readonly request?: Millis
}

const USUAL: Habit = { idle: 1, mebibytes: 4 }
const USUAL_REQUEST: Millis = 0.2

const HABITS: Readonly<Record<string, Habit>> = {
  coredns: { idle: 2, mebibytes: 14 },
  httpd: { idle: 1, mebibytes: 9 },
  'guestbook-frontend': { idle: 1, mebibytes: 15, request: 3 },
  'kube-network-policies': { idle: 2, mebibytes: 24 },
  'metrics-server': { idle: 4, mebibytes: 19 },
  mongo: { idle: 6, mebibytes: 142 },
  mysql: { idle: 5, mebibytes: 388 },
  nginx: { idle: 0, mebibytes: 5 },
  pause: { idle: 0, mebibytes: 0 },
  'php-apache': { idle: 1, mebibytes: 11, request: 100 },
  postgres: { idle: 1, mebibytes: 27 },
  rabbitmq: { idle: 8, mebibytes: 118 },
  redis: { idle: 2, mebibytes: 4 },
  'redis-follower': { idle: 2, mebibytes: 4 },
  shell: { idle: 0, mebibytes: 0 },
}

export const habitOf = (program: string): Habit => HABITS[program] ?? USUAL

/** How long a processor is busy with one request. */
export const workFor = (program: string): Millis => habitOf(program).request ?? USUAL_REQUEST
