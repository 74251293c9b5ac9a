/**
 * The secret keys of a cluster that a host application serves to real clients. The engine has no randomness, so without
 * them every credential derives from the seed, and anyone can compute it.
 */

/** A public key, as in a JSON Web Key Set. */
export type PublicKey = { readonly kid: string; readonly alg: string; readonly [parameter: string]: string }

/** A user of the static token file. */
export interface StaticUser {
  readonly name: string
  readonly uid?: string
  readonly groups: readonly string[]
}

export interface HostKeys {
  /** The accepted issuers of ServiceAccount tokens. The first one issues new tokens. */
  readonly issuers: readonly string[]
  /** The API server's audiences. */
  readonly audiences: readonly string[]
  /** Returns a JWT with this payload, which is in base64url. */
  readonly sign: (payload: string) => string
  /** Whether one of the public keys verifies the signature of a JWT. */
  readonly verify: (token: string) => boolean
  readonly publicKeys: () => readonly PublicKey[]
  /** 32 bytes that depend on the text and on the signing key. */
  readonly derive: (text: string) => readonly number[]
  /** The users of `--token-auth-file`, by token. */
  readonly staticTokens?: ReadonlyMap<string, StaticUser>
}
