/** Lints about settings for ingress-nginx that the API server accepts and that the controller cannot use. */
import type { Lints } from '../input/lint.ts'
import { annotationsOnService, ignoredAnnotations, invalidAnnotations } from './annotations.ts'
import { lostPaths, unusableRegexPaths } from './paths.ts'

export const INGRESS_NGINX: Lints = {
  'rewrite-loses-path': {
    subject: 'Ingress',
    description:
      'The annotation rewrite-target of ingress-nginx discards the path of a request. Either it uses a capture group, such as `$2`, that the path in the Ingress does not define, or it rewrites every request to `/`.',
    why: 'The target replaces the whole path of a request, so the backend gets the same path for different URLs.',
    fix: 'Capture the rest of the path, as with the path /api(/|$)(.*) and the target /$2, or remove the annotation.',
    field: 'metadata.annotations',
    check: lostPaths,
  },
  'unusable-regex-path': {
    subject: 'Ingress',
    description:
      'A path for ingress-nginx is a regular expression, but the Ingress lacks the annotation use-regex or has the wrong pathType.',
    why: 'ingress-nginx compares the path literally, so the requests that were meant do not match it.',
    fix: 'Use a plain path with pathType Prefix, or set the annotation and pathType ImplementationSpecific.',
    field: 'spec.rules',
    check: unusableRegexPaths,
  },
  'invalid-ingress-annotation': {
    subject: 'Ingress',
    description: 'An annotation of an Ingress has a value that ingress-nginx cannot parse.',
    why: 'The setting does not take effect: ingress-nginx uses its default, or refuses the Ingress.',
    fix: "Write the value of the Ingress's annotation in the format that the documentation of ingress-nginx gives.",
    field: 'metadata.annotations',
    check: invalidAnnotations,
  },
  'ignored-ingress-annotation': {
    subject: 'Ingress',
    description:
      'ingress-nginx ignores an annotation of an Ingress. Either its name or prefix is wrong, or it works only together with a second annotation, which is missing.',
    why: 'The setting has no effect, and no error says so.',
    fix: "Correct the name of the Ingress's annotation, add the second annotation that it needs, or remove it.",
    field: 'metadata.annotations',
    holdsWithDummyValue: true,
    check: ignoredAnnotations,
  },
  'ingress-annotation-on-service': {
    subject: 'Service',
    description: 'An ingress-nginx annotation is set on a Service, but not on the Ingress that routes to that Service.',
    why: 'ingress-nginx reads its annotations only from Ingresses.',
    fix: 'Move the annotation from the Service to the Ingress.',
    field: 'metadata.annotations',
    holdsWithDummyValue: true,
    check: annotationsOnService,
  },
}
