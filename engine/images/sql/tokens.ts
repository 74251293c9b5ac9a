/** The SQL tokenizer. Quoted names and strings get their own token types, because they cannot be keywords. */

export interface Token {
  readonly is: 'word' | 'name' | 'text' | 'number' | 'sign' | 'variable'
  readonly text: string
}

const PIECES =
  /\s+|--.*|(@@[\w.]+|\bnow\(\))|'((?:[^']|'')*)'|"([^"]*)"|`([^`]*)`|(-?\d+(?:\.\d+)?)|([A-Za-z_]\w*)|(<=|>=|<>|!=|[(),;=<>*.])/iy

/** Returns undefined on an invalid character. `"…"` is a string in MySQL and an identifier elsewhere. */
export function tokensOf(sql: string, isMysql: boolean): readonly Token[] | undefined {
  const tokens: Token[] = []
  PIECES.lastIndex = 0
  while (PIECES.lastIndex < sql.length) {
    const found = PIECES.exec(sql)
    if (!found) return undefined
    const [, variable, text, double, name, number, word, sign] = found
    if (variable !== undefined) tokens.push({ is: 'variable', text: variable })
    else if (text !== undefined) tokens.push({ is: 'text', text: text.replaceAll("''", "'") })
    else if (double !== undefined) tokens.push({ is: isMysql ? 'text' : 'name', text: double })
    else if (name !== undefined) tokens.push({ is: 'name', text: name })
    else if (number !== undefined) tokens.push({ is: 'number', text: number })
    else if (word !== undefined) tokens.push({ is: 'word', text: word })
    else if (sign !== undefined) tokens.push({ is: 'sign', text: sign })
  }
  return tokens
}
