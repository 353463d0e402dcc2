/** Guesses whether a value is a secret. Affects warnings and the browser's address bar, but never what is redacted. */

const SECRET_NAME =
  /pass(?!ive|thr)|pwd|(?<![a-z])pw(?![a-z])|secret|token|credential|creds|auth(?!or\b)|(?<![a-z])keys?(?![a-z])|(?:api|access|private|license|ssh|signing)key|signature|cookie|salt|dsn|webhook|bearer|jwt|connection.?string/i

/** Whether the name of a variable, label or key announces a secret, such as `DB_PASSWORD` or `apiKey`. */
export function isSecretName(name: string): boolean {
  return SECRET_NAME.test(name.replace(/([a-z])([A-Z])/g, '$1_$2'))
}

const SECRET_TEXTS = [
  // Credentials in a URI, `curl -u user:password` and `mysql -pPASSWORD`.
  /:\/\/[^\s/@]{1,200}@|[^\s:/@]:[^\s:@]{1,200}@(?!sha\d+:)/,
  /(?:^|\s)(?:-u|--user)[ =]?['"]?[^\s:]{1,100}:\S/,
  /(?:^|\s)-p ?['"]?(?![\d$:'"/ ])\S{4}/,
  // Prefixes of AWS, GitHub, GitLab, Slack and `sk-` API keys and of JWTs; a PEM block; a signed URL.
  /\b(?:AKIA|ASIA)[A-Z\d]{12}|\b(?:gh[pousr]_|glpat-|xox[a-z]-|sk[-_]|eyJ)[\w-]{8}|-----BEGIN |[?&]sig=/,
]

/** A long run of letters and digits, as generated keys have. */
function hasRandomWord(text: string): boolean {
  return (text.match(/[A-Za-z\d+]{20,}/g) ?? []).some((word) => /\d/.test(word) && /[A-Za-z]/.test(word))
}

/** `name`: of the variable, label or parameter; empty if the value has none. */
export function isLikelySecret(name: string, value: string): boolean {
  // The value is searched for names too, as in `--password=x`.
  return isSecretName(`${name} ${value}`) || SECRET_TEXTS.some((text) => text.test(value)) || hasRandomWord(value)
}
