/**
 * The CEL environment: the standard functions plus the Kubernetes libraries.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/cel/environment/base.go
 */
import { type CompileFailure, compile as compileIn, LANGUAGE, type Program, type Scope } from '../../lang/cel/cel.ts'
import { functionsOf } from '../../lang/cel/functions.ts'
import { AUTHORIZER_TABLE } from './authorizer.ts'
import { IP_CIDR_URL_LIBRARIES } from './ip-cidr-url.ts'
import { LIST_REGEX_FORMAT_LIBRARIES } from './lists-regex-format.ts'
import { QUANTITY_AND_SEMVER_LIBRARIES } from './quantity-semver.ts'

export const FUNCTIONS = functionsOf(
  ...LANGUAGE,
  ...QUANTITY_AND_SEMVER_LIBRARIES,
  ...IP_CIDR_URL_LIBRARIES,
  ...LIST_REGEX_FORMAT_LIBRARIES,
  AUTHORIZER_TABLE,
)

export type Compiled = Program | CompileFailure

export const compile = (source: string, scope: Omit<Scope, 'functions'>): Compiled =>
  compileIn(source, { ...scope, functions: FUNCTIONS })
