/**
 * All simulated programs except pause, CoreDNS and nginx, keyed by the name that image definitions use. The
 * `stand-in-*` programs run in place of images that kubefold has no model of, and `defined` runs a model that the user
 * wrote.
 */

import { busyboxHttpd } from '../../images/busybox-httpd.ts'
import { echoBasic } from '../../images/echo-basic.ts'
import { etcdctl } from '../../images/etcd/etcdctl.ts'
import { etcdutl } from '../../images/etcd/etcdutl.ts'
import { gateway } from '../../images/gateway.ts'
import { guestbookFrontend } from '../../images/guestbook-frontend.ts'
import { imageBouncer } from '../../images/image-bouncer.ts'
import { ingressController } from '../../images/ingress-controller.ts'
import { ingressNginx } from '../../images/ingress-nginx.ts'
import { metricsServer } from '../../images/metrics-server.ts'
import { mongo } from '../../images/mongo.ts'
import { perl } from '../../images/perl.ts'
import { phpApache } from '../../images/php-apache.ts'
import { withoutTls } from '../../images/port-scheme.ts'
import { RABBITMQ } from '../../images/products/rabbitmq.ts'
import { recordsApi } from '../../images/records-api.ts'
import { redisCli } from '../../images/redis/client.ts'
import { redis, redisFollower } from '../../images/redis/server.ts'
import {
  agent,
  crash,
  httpEcho,
  kubeNetworkPolicies,
  listener,
  memcached,
  nonewprivs,
  serveHostname,
  stress,
} from '../../images/small-programs.ts'
import { SQL_SERVERS } from '../../images/sql/products.ts'
import { databaseServer } from '../../images/sql/server.ts'
import { ncat, xbstream, xtrabackup } from '../../images/sql/xtrabackup.ts'
import { ignoredSetting } from '../../images/stand-in/ignored-settings.ts'
import { switchableServer } from '../../images/switchable-server.ts'
import { teaShop, teaShopDatabase } from '../../images/tea-shop.ts'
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
} from '../../images/tutorial-servers.ts'
import { wordpress } from '../../images/wordpress.ts'
import { ZOOKEEPER } from '../../images/zookeeper.ts'
import { withOptionCheck } from '../../shell/options/ignored-options.ts'
import { agnhost } from './agnhost/agnhost.ts'
import { calicoInstall, calicoNode } from './calico.ts'
import { CLIENTS } from './clients.ts'
import { withFlagCheck } from './component-flags.ts'
import { CONTROL_PLANE } from './control-plane.ts'
import { definedImage } from './defined-image.ts'
import { flanneld } from './flanneld.ts'
import { foreignExecutable } from './foreign-executable.ts'
import { httpd } from './httpd.ts'
import { metricsAdapter } from './metrics-adapter/server.ts'
import type { NodeProgram } from './node-host.ts'
import { sampleApiServer } from './sample-apiserver/server.ts'
import { shell } from './shell.ts'
import { standInHook, standInProbe, standInScriptProbe } from './stand-in/exec.ts'
import { standInServer } from './stand-in/server.ts'

export { knownNodesOf, nextEndpointSync } from '../../controllers/ingress/backends.ts'
export { formatAccessLogLine } from '../../images/access-log.ts'
export { ingressOfProcess, planAssumedGateway, planAssumedIngress, planOfProcess } from '../../images/proxy-planners.ts'
export { resolveImage } from '../../images/registry/resolve-image.ts'
export { standInFor } from '../../images/stand-in/choice.ts'
export { withStartupMemory } from './memory-limit.ts'
export { runNginx } from './nginx/process.ts'
export { failsOnlyHere } from './stand-in/failures.ts'
export { meshProxyOf } from './stand-in/mesh-proxy.ts'
export { startupTime } from './stand-in/server.ts'
export { standIn } from './stand-in.ts'

const PLAIN_HTTP_SERVERS = {
  'busybox-httpd': busyboxHttpd,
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
  wordpress,
  'php-apache': phpApache,
  'records-api': recordsApi,
  'tea-shop': teaShop,
  'tea-shop-db': teaShopDatabase,
  'serve-hostname': serveHostname,
  'switchable-server': switchableServer,
} as Readonly<Record<string, NodeProgram>>

export const PROGRAMS: Readonly<Record<string, NodeProgram>> = {
  ...CLIENTS,
  ...Object.fromEntries(Object.entries(CONTROL_PLANE).map(([name, program]) => [name, withFlagCheck(program)])),
  ...Object.fromEntries([...SQL_SERVERS].map(([name, product]) => [name, databaseServer(product)])),
  ...Object.fromEntries(
    Object.entries(PLAIN_HTTP_SERVERS).map(([name, server]) => [
      name,
      withoutTls(server, ({ container }) => ignoredSetting(name, container) !== undefined),
    ]),
  ),
  ...ZOOKEEPER,
  etcdctl,
  etcdutl,
  agent: withFlagCheck(agent),
  agnhost,
  crash,
  'echo-basic': echoBasic,
  'calico-install': calicoInstall,
  'calico-node': withFlagCheck(calicoNode),
  flanneld: withFlagCheck(flanneld),
  gateway,
  goproxy: listener(8080, 'started'),
  'image-bouncer': imageBouncer,
  'ingress-controller': ingressController,
  'ingress-nginx': ingressNginx,
  'kube-network-policies': withFlagCheck(kubeNetworkPolicies),
  memcached,
  'metrics-adapter': metricsAdapter,
  'metrics-server': withFlagCheck(metricsServer),
  mongo,
  ncat,
  nonewprivs,
  xbstream,
  xtrabackup,
  perl,
  rabbitmq: listener(RABBITMQ.port, ' Server startup complete; 4 plugins started.'),
  redis,
  'redis-cli': withOptionCheck('redis-cli', redisCli),
  'redis-follower': redisFollower,
  'sample-apiserver': sampleApiServer,
  shell,
  'stand-in-hook': standInHook,
  'foreign-executable': foreignExecutable,
  defined: definedImage,
  'stand-in-main': standInServer,
  'stand-in-probe': standInProbe,
  'stand-in-script-probe': standInScriptProbe,
  stress,
} as Readonly<Record<string, NodeProgram>>
