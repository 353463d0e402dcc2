/** The grammar of template placeholders in imported definitions, for JSON, YAML and image names. */

const anyOf = (...forms: readonly RegExp[]): RegExp => new RegExp(forms.map(({ source }) => source).join('|'), 'g')

/** Each form captures the name. Of two forms that begin alike, the longer one comes first. */
export const PLACEHOLDER = anyOf(
  /\{\{\{([^{}\n]*)\}\}\}/, // {{{name}}}
  /\$?\{\{([^{}\n]*)\}\}/, // {{name}} and ${{name}}
  /\$\{([^{}\n]*)\}/, // ${name}
  /\{%(-?\s[^{}\n]*)%\}/, // {% if name %}
  /<%=?((?:(?!<%).)*?)%>/, // <%= name %>
  /\$([A-Za-z_]\w*)/, // $name
)

/** Adds `#{x}`, `{x}`, `$(X)`, `$1`, `<X>` and `%X%`, which are ordinary text in a command but invalid in an image name. */
export const IMAGE_PLACEHOLDER = anyOf(
  PLACEHOLDER,
  /[#%]?\{[^{}]*\}/,
  /\$\([^()]*\)/,
  /\$\d+/,
  /<[^<>]*>/,
  /%{1,2}[\w.]+%{1,2}/,
)

/** A section, condition, loop, include or comment of Mustache, Handlebars, Go, Jinja or ERB. It has no value. */
export function isTemplateLogic(placeholder: string): boolean {
  return /^(?:\{\{[~-]?\s*(?:[#/^>!]|(?:if|else if|range|with)\s+[^\s}]|(?:else|end)[\s~-]*\})|\{%|<%(?![=-]))/.test(
    placeholder,
  )
}

export interface Placeholder {
  /** As written: `$STAGE`, `${STAGE}`, `{{ stage }}`. */
  readonly text: string
  readonly name: string
  readonly from: number
}

export function findPlaceholders(source: string): readonly Placeholder[] {
  return Array.from(source.matchAll(PLACEHOLDER), (match) => {
    const [text, ...names] = match
    return { text, name: names.join('').trim(), from: match.index }
  })
}
