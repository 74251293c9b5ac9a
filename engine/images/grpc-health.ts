/**
 * How a program that speaks gRPC says whether it is well: the one call that kubelets make.
 *
 * Upstream: grpc.health.v1.Health
 * Left out: everything else that is said over gRPC.
 */
import type { HttpRequest, HttpResponse } from '../std/http.ts'

export const HEALTH_CHECK = '/grpc.health.v1.Health/Check'

export const isHealthCheck = ({ path }: HttpRequest): boolean => path === HEALTH_CHECK

const STATUS = 'Grpc-Status'

export type Health = 'SERVING' | 'NOT_SERVING'

export const healthy = (health: Health = 'SERVING'): HttpResponse => ({
  code: 200,
  headers: [[STATUS, '0']],
  body: health,
})

/** Undefined: whoever answered does not speak gRPC. */
export const healthIn = ({ headers = [], body }: HttpResponse): string | undefined =>
  headers.some(([name]) => name === STATUS) ? body : undefined
