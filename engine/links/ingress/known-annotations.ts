/**
 * The annotations of ingress-nginx v1.15, without their prefix: the values that it can parse, and the annotations that work only together.
 */
import {
  ANNOTATIONS,
  BOOLEAN,
  type Format,
  INTEGER,
  matching,
  RANGES,
  SIZE,
} from '../../controllers/ingress/settings.ts'

export interface NginxAnnotations {
  /** The code of ingress-nginx that states the fact. */
  readonly source: `https://${string}`
  /** The format of each annotation. Some accept more than ingress-nginx does. */
  readonly formats: Readonly<Record<string, Format>>
  /** The annotation without which these have no effect. */
  readonly needs?: string
  /** Names that ingress-nginx does not read, each with the annotation that is meant: former names, and those of nginx's directives. */
  readonly mistakenNames?: Readonly<Record<string, string>>
  /** Former annotations that have no successor, although their names resemble current ones. */
  readonly removedNames?: readonly string[]
  /** With a value that cannot be parsed, every request gets the status 503. Otherwise the default applies. */
  readonly failsClosed?: true
}

const parser = (name: string) =>
  `https://github.com/kubernetes/ingress-nginx/tree/controller-v1.15.0/internal/ingress/annotations/${name}` as const

const ANY: Format = { expected: 'any text', isValid: () => true }
const ON_OFF = matching(/^(?:on|off)$/, '"on" or "off"')
const PATH = matching(/^[\w.~/:$-]*$/, 'a path of letters, digits and the characters -._~/:$')
const NAMESPACED_NAME = matching(/^[^/]+\/[^/]+$/, 'NAMESPACE/NAME')
const HEADER_NAMES = matching(/^[\w, -]*$/, 'header names, separated by commas')

const ORIGIN = /^(?:[a-z]+:\/\/(?:\*\.)?[A-Za-z\d.-]*(?::\d+)?|null|)$/
const ORIGINS: Format = {
  expected: '"*", or origins such as https://shop.example without a path or a final slash, separated by commas',
  isValid: (value) => value === '*' || value.split(',').every((origin) => ORIGIN.test(origin.trim())),
}

const each = (format: Format, ...names: string[]): Record<string, Format> =>
  Object.fromEntries(names.map((name) => [name, format]))

export const INGRESS_NGINX_ANNOTATIONS: readonly NginxAnnotations[] = [
  { formats: { 'auth-type': ANNOTATIONS['auth-type'] }, needs: 'auth-secret', source: parser('auth') },
  {
    formats: { 'auth-secret': ANY, 'auth-secret-type': ANNOTATIONS['auth-secret-type'] },
    needs: 'auth-type',
    source: parser('auth'),
  },
  { formats: { 'auth-realm': ANY }, source: parser('auth') },
  {
    formats: { 'auth-url': matching(/^(?:[a-z]+:\/\/|\$)/i, 'a URL with a scheme, such as http://') },
    failsClosed: true,
    source: parser('authreq'),
  },
  { formats: { 'auth-signin': ANY }, needs: 'auth-url', source: parser('authreq') },
  {
    formats: {
      ...each(ANY, 'auth-method', 'auth-signin-redirect-param', 'auth-snippet', 'auth-cache-key'),
      ...each(ANY, 'auth-cache-duration', 'auth-proxy-set-headers', 'auth-request-redirect'),
      ...each(INTEGER, 'auth-keepalive', 'auth-keepalive-requests', 'auth-keepalive-timeout'),
      ...each(BOOLEAN, 'auth-keepalive-share-vars', 'auth-always-set-cookie'),
      'auth-response-headers': ANY,
    },
    source: parser('authreq'),
  },
  { formats: { 'auth-tls-secret': NAMESPACED_NAME }, source: parser('authtls') },
  {
    formats: {
      'auth-tls-verify-client': matching(
        /^(?:on|off|optional|optional_no_ca)$/,
        '"on", "off", "optional" or "optional_no_ca"',
      ),
      'auth-tls-verify-depth': INTEGER,
      'auth-tls-pass-certificate-to-upstream': BOOLEAN,
      ...each(ANY, 'auth-tls-error-page', 'auth-tls-match-cn'),
    },
    needs: 'auth-tls-secret',
    source: parser('authtls'),
  },
  {
    formats: { 'backend-protocol': ANNOTATIONS['backend-protocol'] },
    mistakenNames: { 'secure-backends': 'backend-protocol', 'grpc-backend': 'backend-protocol' },
    source: parser('backendprotocol'),
  },
  { formats: { canary: BOOLEAN }, source: parser('canary') },
  {
    formats: {
      ...each(INTEGER, 'canary-weight', 'canary-weight-total'),
      ...each(ANY, 'canary-by-header', 'canary-by-cookie'),
    },
    needs: 'canary',
    source: parser('canary'),
  },
  {
    formats: each(ANY, 'canary-by-header-value', 'canary-by-header-pattern'),
    needs: 'canary-by-header',
    source: parser('canary'),
  },
  { formats: { 'enable-cors': BOOLEAN }, mistakenNames: { 'cors-enabled': 'enable-cors' }, source: parser('cors') },
  {
    formats: {
      'cors-allow-origin': ORIGINS,
      'cors-allow-headers': HEADER_NAMES,
      // For "*", ingress-nginx uses its default, which has all common methods.
      'cors-allow-methods': matching(/^(?:[A-Za-z, ]+|\*)$/, 'methods, separated by commas'),
      'cors-allow-credentials': BOOLEAN,
      'cors-expose-headers': ANY,
      'cors-max-age': INTEGER,
    },
    needs: 'enable-cors',
    source: parser('cors'),
  },
  {
    formats: each(RANGES, 'allowlist-source-range', 'whitelist-source-range'),
    failsClosed: true,
    source: parser('ipallowlist'),
  },
  {
    formats: { 'denylist-source-range': RANGES },
    mistakenNames: { 'blacklist-source-range': 'denylist-source-range' },
    failsClosed: true,
    source: parser('ipdenylist'),
  },
  {
    formats: {
      ...each(INTEGER, 'proxy-connect-timeout', 'proxy-send-timeout', 'proxy-read-timeout', 'proxy-buffers-number'),
      ...each(INTEGER, 'proxy-next-upstream-timeout', 'proxy-next-upstream-tries'),
      ...each(SIZE, 'proxy-body-size', 'proxy-buffer-size', 'proxy-busy-buffers-size', 'proxy-max-temp-file-size'),
      ...each(ON_OFF, 'proxy-buffering', 'proxy-request-buffering'),
      ...each(ANY, 'proxy-cookie-path', 'proxy-cookie-domain', 'proxy-redirect-from', 'proxy-redirect-to'),
      'proxy-next-upstream': ANNOTATIONS['proxy-next-upstream'],
      'proxy-http-version': matching(/^1\.[01]$/, '"1.0" or "1.1"'),
    },
    mistakenNames: { 'client-max-body-size': 'proxy-body-size', 'max-body-size': 'proxy-body-size' },
    source: parser('proxy'),
  },
  {
    formats: {
      'proxy-ssl-secret': NAMESPACED_NAME,
      ...each(ANY, 'proxy-ssl-ciphers', 'proxy-ssl-protocols', 'proxy-ssl-name', 'proxy-ssl-verify'),
      ...each(ANY, 'proxy-ssl-verify-depth', 'proxy-ssl-server-name'),
    },
    source: parser('proxyssl'),
  },
  {
    formats: {
      ...each(INTEGER, 'limit-rate', 'limit-rate-after', 'limit-rpm', 'limit-rps', 'limit-connections'),
      'limit-burst-multiplier': INTEGER,
      ...each(RANGES, 'limit-allowlist', 'limit-whitelist'),
    },
    mistakenNames: { 'rate-limit': 'limit-rps', 'rate-limit-rps': 'limit-rps' },
    source: parser('ratelimit'),
  },
  {
    formats: {
      ...each(BOOLEAN, 'from-to-www-redirect', 'relative-redirects'),
      ...each(ANY, 'temporal-redirect', 'permanent-redirect'),
      ...each(INTEGER, 'temporal-redirect-code', 'permanent-redirect-code'),
    },
    mistakenNames: { 'temporary-redirect': 'temporal-redirect' },
    source: parser('redirect'),
  },
  {
    formats: {
      ...each(BOOLEAN, 'ssl-redirect', 'force-ssl-redirect', 'preserve-trailing-slash', 'use-regex'),
      'rewrite-target': PATH,
      'app-root': ANNOTATIONS['app-root'],
    },
    source: parser('rewrite'),
  },
  { formats: { affinity: ANNOTATIONS.affinity, 'affinity-canary-behavior': ANY }, source: parser('sessionaffinity') },
  {
    formats: {
      'affinity-mode': matching(/^(?:balanced|persistent)$/, '"balanced" or "persistent"'),
      ...each(ANY, 'session-cookie-name', 'session-cookie-path', 'session-cookie-domain'),
      ...each(INTEGER, 'session-cookie-expires', 'session-cookie-max-age'),
      ...each(BOOLEAN, 'session-cookie-secure', 'session-cookie-change-on-failure'),
      'session-cookie-conditional-samesite-none': BOOLEAN,
      'session-cookie-samesite': matching(/^(?:none|lax|strict)$/i, '"None", "Lax" or "Strict"'),
    },
    needs: 'affinity',
    removedNames: ['session-cookie-hash'],
    source: parser('sessionaffinity'),
  },
  {
    // Each of these has a small parser of its own in this folder.
    formats: {
      ...each(BOOLEAN, 'enable-global-auth', 'disable-proxy-intercept-errors', 'http2-push-preload'),
      ...each(BOOLEAN, 'enable-access-log', 'enable-rewrite-log', 'enable-modsecurity', 'enable-owasp-core-rules'),
      ...each(BOOLEAN, 'enable-opentelemetry', 'opentelemetry-trust-incoming-span', 'use-port-in-redirects'),
      ...each(BOOLEAN, 'service-upstream', 'ssl-prefer-server-ciphers', 'ssl-passthrough', 'upstream-hash-by-subset'),
      ...each(ANY, 'server-alias', 'connection-proxy-header', 'custom-headers', 'default-backend', 'load-balance'),
      ...each(ANY, 'fastcgi-index', 'fastcgi-params-configmap', 'mirror-target', 'mirror-host', 'ssl-ciphers'),
      ...each(ANY, 'modsecurity-transaction-id', 'opentelemetry-operation-name', 'upstream-hash-by', 'upstream-vhost'),
      ...each(ANY, 'configuration-snippet', 'server-snippet', 'stream-snippet', 'modsecurity-snippet'),
      'client-body-buffer-size': SIZE,
      'custom-http-errors': matching(/^(?:[45]\d\d[, ]*)*$/, 'status codes from 400 to 599, separated by commas'),
      'mirror-request-body': ON_OFF,
      satisfy: matching(/^(?:any|all)$/, '"any" or "all"'),
      'upstream-hash-by-subset-size': INTEGER,
      'x-forwarded-prefix': PATH,
    },
    source: parser(''),
  },
]
