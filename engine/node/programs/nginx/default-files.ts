/**
 * The default configuration files of the nginx image. They only describe the built-in behavior, so they are overlaid on
 * read instead of being stored per container.
 *
 * Left out: mime.types and most commented-out sections.
 */

import { ROOT_USER } from '../../../images/file-permissions.ts'
import {
  ancestors,
  type FileTree,
  fileTree,
  isFileError,
  noFiles,
  normalizePath,
  withTextFile,
} from '../../../images/file-tree.ts'
import type { NodeHost } from '../node-host.ts'

const CONFIG_DIR = '/etc/nginx'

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

const FILES = Object.entries({ [`${CONFIG_DIR}/nginx.conf`]: MAIN, [`${CONFIG_DIR}/conf.d/default.conf`]: SITE })
const MOUNT = { at: '', files: FILES.reduce(withTextFile, noFiles), readOnly: true, fileSystem: 'overlay', source: '' }
const DEFAULTS = fileTree([MOUNT], () => 0)

/** A volume hides the files under its mount point. */
const isHidden = ({ mounts }: FileTree, path: string): boolean =>
  mounts.some(({ at }) => at.startsWith(CONFIG_DIR) && `${path}/`.startsWith(`${at}/`))

export function overlayDefaults(base: FileTree): FileTree {
  const root = base.as(ROOT_USER)
  const defaultsFor = (path: string): FileTree | undefined =>
    path.startsWith('/etc') && !isHidden(base, normalizePath(path)) ? DEFAULTS : undefined
  /** Creates the parent directories that exist only in the overlay, so that a file can be written there. */
  const createParents = (path: string): void => {
    for (const directory of ancestors(normalizePath(path)).slice(0, -1))
      if (!base.stat(directory) && defaultsFor(directory)?.stat(directory)) root.makeDirectory(directory)
  }
  /** Copies a default file to the writable layer, as overlayfs does before it changes one. */
  const copiedUp = (path: string): FileTree => {
    const node = base.lstat(path) ? undefined : defaultsFor(path)?.stat(path)
    if (!node) return base
    createParents(path)
    if (node.kind === 'file') root.write(path, node.text)
    else root.makeDirectory(path)
    return base.lstat(path) ? base : DEFAULTS
  }
  return {
    ...base,
    stat: (path) => base.stat(path) ?? defaultsFor(path)?.stat(path),
    lstat: (path) => base.lstat(path) ?? defaultsFor(path)?.lstat(path),
    read: (path) => {
      const text = base.read(path)
      return isFileError(text) && text.problem === 'ENOENT' ? (defaultsFor(path)?.read(path) ?? text) : text
    },
    list: (path) => {
      const [names, more] = [base.list(path), defaultsFor(path)?.list(path)]
      if (!more || isFileError(more)) return names
      return isFileError(names) ? more : [...new Set([...names, ...more])].sort()
    },
    write: (path, ...rest) => {
      createParents(path)
      return base.write(path, ...rest)
    },
    access: (path, access) => copiedUp(path).access(path, access),
    chmod: (path, mode) => copiedUp(path).chmod(path, mode),
    lchown: (path, uid, gid) => copiedUp(path).lchown(path, uid, gid),
    rename: (from, to) => copiedUp(from).rename(from, to),
  }
}

export const withDefaultNginxFiles = (host: NodeHost): NodeHost =>
  host.executable('nginx') ? { ...host, files: () => overlayDefaults(host.files()) } : host
