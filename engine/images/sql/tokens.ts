/** The SQL tokenizer. Quoted names and strings get their own token types, because they cannot be keywords. */

export interface Token {
  readonly is: 'word' | 'name' | 'text' | 'number' | 'sign' | 'variable'
  readonly text: string
}

const TOKEN =
  /\s+|--.*|(@@[\w.]+|\bnow\(\))|'((?:[^']|'')*)'|"([^"]*)"|`([^`]*)`|(-?\d+(?:\.\d+)?)|([A-Za-z_]\w*)|(<=|>=|<>|!=|[(),;=<>*.])/iy

/** Returns undefined on an invalid character. `"…"` is a string in MySQL and an identifier elsewhere. */
export function tokenize(sql: string, isMysql: boolean): readonly Token[] | undefined {
  const tokens: Token[] = []
  TOKEN.lastIndex = 0
  while (TOKEN.lastIndex < sql.length) {
    const match = TOKEN.exec(sql)
    if (!match) return undefined
    const [, variable, text, double, name, number, word, sign] = match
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
