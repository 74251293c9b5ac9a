/**
 * The default configuration files of the nginx image. They only describe the built-in behavior, so they are overlaid on
 * read instead of being stored per container.
 *
 * Left out: mime.types and most commented-out sections.
 */

import {
  ancestors,
  type FileTree,
  fileTree,
  isProblem,
  noFiles,
  normalPath,
  withText,
} from '../../../images/file-tree.ts'
import type { NodeHost } from '../node-host.ts'

const TOP = '/etc/nginx'

const MAIN = `
user  nginx;
worker_processes  auto;

error_log  /var/log/nginx/error.log notice;
pid        /run/nginx.pid;


events {
    worker_connections  1024;
}


http {
    include       /etc/nginx/mime.types;
    default_type  application/octet-stream;

    log_format  main  '$remote_addr - $remote_user [$time_local] "$request" '
                      '$status $body_bytes_sent "$http_referer" '
                      '"$http_user_agent" "$http_x_forwarded_for"';

    access_log  /var/log/nginx/access.log  main;

    sendfile        on;
    #tcp_nopush     on;

    keepalive_timeout  65;

    #gzip  on;

    include /etc/nginx/conf.d/*.conf;
}
`

const SITE = `server {
    listen       80;
    listen  [::]:80;
    server_name  localhost;

    location / {
        root   /usr/share/nginx/html;
        index  index.html index.htm;
    }

    error_page   500 502 503 504  /50x.html;
    location = /50x.html {
        root   /usr/share/nginx/html;
    }
}
`

const FILES = Object.entries({ [`${TOP}/nginx.conf`]: MAIN, [`${TOP}/conf.d/default.conf`]: SITE })
const MOUNT = { at: '', files: FILES.reduce(withText, noFiles), readOnly: true, fileSystem: 'overlay', source: '' }
const USUAL = fileTree([MOUNT], () => 0)

/** A volume hides the files under its mount point. */
const isHidden = ({ mounts }: FileTree, path: string): boolean =>
  mounts.some(({ at }) => at.startsWith(TOP) && `${path}/`.startsWith(`${at}/`))

function withUsual(own: FileTree): FileTree {
  const usual = (path: string): FileTree | undefined =>
    path.startsWith('/etc') && !isHidden(own, normalPath(path)) ? USUAL : undefined
  /** Creates the parent directories that exist only in the overlay, so that a file can be written there. */
  const makePlace = (path: string): void => {
    for (const directory of ancestors(normalPath(path)).slice(0, -1))
      if (!own.stat(directory) && usual(directory)?.stat(directory)) own.makeDirectory(directory)
  }
  return {
    ...own,
    stat: (path) => own.stat(path) ?? usual(path)?.stat(path),
    lstat: (path) => own.lstat(path) ?? usual(path)?.lstat(path),
    read: (path) => {
      const text = own.read(path)
      return isProblem(text) ? (usual(path)?.read(path) ?? text) : text
    },
    list: (path) => {
      const [names, more] = [own.list(path), usual(path)?.list(path)]
      if (!more || isProblem(more)) return names
      return isProblem(names) ? more : [...new Set([...names, ...more])].sort()
    },
    write: (path, ...rest) => {
      makePlace(path)
      return own.write(path, ...rest)
    },
  }
}

export const withUsualFiles = (host: NodeHost): NodeHost =>
  host.executable('nginx') ? { ...host, files: () => withUsual(host.files()) } : host
