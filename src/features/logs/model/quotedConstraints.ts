/**
 * Marathon prints the constraints that an offer does not meet as protocol buffers, after the line that declines it.
 * Source: ResourceMatcher.scala, meetsAllConstraints.
 *
 *     The conflicting constraints are: [field: "rack"
 *     operator: CLUSTER
 *     value: "r7"
 *     ] (mesosphere.mesos.ResourceMatcher$:…)
 */

/** One of these lines, after any prefix. */
export const CONSTRAINT_LINE = /\b(?:field|operator|value): |(?:^|\s)\](?: \(|\s*$)/

/** Undoes the escapes of a log that keeps a message on one line: those of JSON, or syslog's `#012`. */
function withLineBreaks(text: string): string {
  return text.includes('field: \\"')
    ? text.replace(/\\(.)/g, (_, char: string) => (char === 'n' ? '\n' : char))
    : text.replaceAll('#012', '\n')
}

/** The constraints in a text, such as `rack CLUSTER r7`. */
export function unmetConstraints(text: string): readonly string[] {
  const [, rest = ''] = withLineBreaks(text).split(/conflicting constraints are/i)
  const [list = ''] = rest.split(/\s\](?: \(|\s*$)/m)
  return list.split(/\bfield: /).flatMap((part) => {
    const field = /^"([^"]*)"/.exec(part)?.[1]
    const operator = /\boperator: (\w+)/.exec(part)?.[1]
    const value = /\bvalue: "((?:[^"\\]|\\.)*)"/.exec(part)?.[1]?.replace(/\\(["'\\])/g, '$1')
    return field && operator ? [[field, operator, ...(value ? [value] : [])].join(' ')] : []
  })
}
