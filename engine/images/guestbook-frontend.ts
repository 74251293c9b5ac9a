/**
 * The frontend of the guestbook tutorial. It writes to redis-leader and reads from redis-follower, so both Services
 * must work.
 */

import type { HttpRequest, HttpResponse } from '../std/http.ts'
import { pathOf, queryOf } from '../std/http.ts'
import { formatAccessLogLine } from './access-log.ts'
import type { ProgramHost } from './program.ts'
import { htmlResponse, httpServer, textResponse } from './web-server.ts'

const PAGE = `<html ng-app="redis">
  <head><title>Guestbook</title></head>
  <body>
    <h2>Guestbook</h2>
    <form><input type="text" name="msg" placeholder="Messages"><button type="submit">Submit</button></form>
  </body>
</html>
`

const REDIS_PORT = 6379

function callRedis(host: ProgramHost, server: string, line: string): HttpResponse {
  const request: HttpRequest = {
    method: 'GET',
    path: `/?c=${encodeURIComponent(line)}`,
    headers: [],
    body: '',
    remote: '',
    local: `${server}:${REDIS_PORT}`,
  }
  const response = host.fetch(server, REDIS_PORT, request)
  return 'error' in response ? textResponse(`php_network_getaddresses: ${server}: ${response.error}\n`, 500) : response
}

/** `guestbook.php?cmd=set&key=messages&value=,hello` */
function handleGuestbook(request: HttpRequest, host: ProgramHost): HttpResponse {
  const query = queryOf(request)
  const key = query.get('key') ?? 'messages'
  if (query.get('cmd') === 'set') {
    const response = callRedis(host, 'redis-leader', `SET ${key} ${query.get('value') ?? ''}`)
    return response.code === 200 ? textResponse('{"message": "Updated"}') : response
  }
  const response = callRedis(host, 'redis-follower', `GET ${key}`)
  return response.code === 200 ? textResponse(`{"data": ${JSON.stringify(response.body.trimEnd())}}`) : response
}

export const guestbookFrontend = httpServer({
  ports: () => [80],
  handle: (request, host) =>
    pathOf(request) === '/guestbook.php' ? handleGuestbook(request, host) : htmlResponse(PAGE),
  log: formatAccessLogLine,
})
