/**
 * The gRPC health check that the kubelet calls for gRPC probes.
 *
 * Upstream: grpc.health.v1.Health
 * Left out: all other gRPC methods.
 */
import type { HttpRequest, HttpResponse } from '../std/http.ts'

export const HEALTH_CHECK = '/grpc.health.v1.Health/Check'

export const isHealthCheck = ({ path }: HttpRequest): boolean => path === HEALTH_CHECK

const STATUS_HEADER = 'Grpc-Status'

export type ServingStatus = 'SERVING' | 'NOT_SERVING'

export const healthCheckResponse = (health: ServingStatus = 'SERVING'): HttpResponse => ({
  code: 200,
  headers: [[STATUS_HEADER, '0']],
  body: health,
})

export const UNKNOWN_SERVICE = 'unknown service'

/** Answers for a server that registered one service. The request's body is the name of the service to check. */
export const healthOfService = (request: HttpRequest, service: string, health: ServingStatus): HttpResponse =>
  request.body === service
    ? healthCheckResponse(health)
    : { code: 200, headers: [[STATUS_HEADER, '5']], body: UNKNOWN_SERVICE }

/** Returns undefined if the response is not a gRPC response. */
export const servingStatusOf = ({ headers = [], body }: HttpResponse): string | undefined =>
  headers.some(([name]) => name === STATUS_HEADER) ? body : undefined
