/**
 * The CEL environment: the standard functions plus the Kubernetes libraries.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/cel/environment/base.go
 */
import { compile as compileIn, LANGUAGE, type Program, type Scope, type Unreadable } from '../../lang/cel/cel.ts'
import { functionsOf } from '../../lang/cel/functions.ts'
import { AMOUNTS } from './amounts.ts'
import { AUTHORIZER_TABLE } from './authorizer.ts'
import { MORE_LISTS } from './more-lists.ts'
import { PLACES } from './places.ts'

export const FUNCTIONS = functionsOf(...LANGUAGE, ...AMOUNTS, ...PLACES, ...MORE_LISTS, AUTHORIZER_TABLE)

export type Compiled = Program | Unreadable

export const compile = (source: string, scope: Omit<Scope, 'functions'>): Compiled =>
  compileIn(source, { ...scope, functions: FUNCTIONS })
