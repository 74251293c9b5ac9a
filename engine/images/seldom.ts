/** The programs that a small cluster does without, by the name images know them by. */
import { agnhost } from './agnhost/agnhost.ts'
import { busyboxHttpd } from './busybox-httpd.ts'
import { CLIENTS } from './clients.ts'
import { CONTROL_PLANE } from './control-plane.ts'
import { echoBasic } from './echo-basic.ts'
import { etcdctl } from './etcd/etcdctl.ts'
import { etcdutl } from './etcd/etcdutl.ts'
import { flanneld } from './flanneld.ts'
import { gateway } from './gateway.ts'
import { guestbookFrontend } from './guestbook-frontend.ts'
import { ingressController } from './ingress-controller.ts'
import { ingressNginx } from './ingress-nginx.ts'
import { metricsServer } from './metrics-server.ts'
import { perl } from './perl.ts'
import { phpApache } from './php-apache.ts'
import type { Program } from './program.ts'
import { redisCli } from './redis/client.ts'
import { redis, redisFollower } from './redis/server.ts'
import { shell } from './shell.ts'
import {
  agent,
  crash,
  httpd,
  httpEcho,
  kubeNetworkPolicies,
  listener,
  nonewprivs,
  serveHostname,
  stress,
} from './small-programs.ts'
import { MYSQL, POSTGRES } from './sql/products.ts'
import { databaseServer } from './sql/server.ts'
import { ncat, xbstream, xtrabackup } from './sql/xtrabackup.ts'
import { standInHook, standInProbe } from './stand-in/exec.ts'
import { standInServer } from './stand-in/server.ts'
import { switchableServer } from './switchable-server.ts'
import {
  bootcamp,
  echoServer,
  helloApp,
  helloBackend,
  helloFrontend,
  newEchoServer,
  nginxHello,
  oldEchoServer,
  whoami,
} from './tutorial-servers.ts'
import { wordpress } from './wordpress.ts'
import { ZOOKEEPER } from './zookeeper.ts'

export { accessLine } from './access-log.ts'
export { configuredNginx, nginxInstead } from './nginx/instead.ts'
export { errorPage as nginxError } from './nginx/sites.ts'
export { standIn } from './small-programs.ts'
export { standInFor } from './stand-in/choice.ts'

export const SELDOM: Readonly<Record<string, Program>> = {
  ...CLIENTS,
  ...CONTROL_PLANE,
  ...ZOOKEEPER,
  etcdctl,
  etcdutl,
  agent,
  agnhost,
  crash,
  'busybox-httpd': busyboxHttpd,
  'echo-basic': echoBasic,
  flanneld,
  gateway,
  goproxy: listener(8080, 'started'),
  'guestbook-frontend': guestbookFrontend,
  'bootcamp 1': bootcamp(1),
  'bootcamp 2': bootcamp(2),
  'echo-server': echoServer,
  'echoserver 1.4': oldEchoServer,
  'echoserver 1.10': newEchoServer,
  'hello-backend': helloBackend,
  'hello-frontend': helloFrontend,
  'hello-app 1.0.0': helloApp('1.0.0'),
  'hello-app 2.0.0': helloApp('2.0.0'),
  'nginx-hello': nginxHello,
  whoami,
  httpd,
  'http-echo': httpEcho,
  'ingress-controller': ingressController,
  'ingress-nginx': ingressNginx,
  wordpress,
  'kube-network-policies': kubeNetworkPolicies,
  memcached: listener(11211, 'memcached: listening on 11211'),
  'metrics-server': metricsServer,
  mongo: listener(27017, '{"msg":"Waiting for connections","attr":{"port":27017}}'),
  mysql: databaseServer(MYSQL),
  ncat,
  nonewprivs,
  xbstream,
  xtrabackup,
  perl,
  'php-apache': phpApache,
  postgres: databaseServer(POSTGRES),
  rabbitmq: listener(5672, ' Server startup complete; 4 plugins started.'),
  redis,
  'redis-cli': redisCli,
  'redis-follower': redisFollower,
  'serve-hostname': serveHostname,
  shell,
  'stand-in-hook': standInHook,
  'stand-in-main': standInServer,
  'stand-in-probe': standInProbe,
  stress,
  'switchable-server': switchableServer,
} as Readonly<Record<string, Program>>
