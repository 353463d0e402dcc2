/** A text whose lines break neither in a name such as agent-2 or /my-app, nor between a number and its unit. */
import type { ReactNode } from 'react'

const UNBREAKABLE =
  /(\/[a-z]{1,8}-[a-z]{1,8}\b|\b[a-z]{1,12}-\d+\b|\d of \d+(?= instances)|\d (?:ms|s|min|MB|GB|CPUs?)\b|\d [秒个])/

export function Unbroken({ text }: { readonly text: string }): ReactNode {
  return text.split(UNBREAKABLE).map((part, k) =>
    k % 2 === 0 ? (
      part
    ) : (
      <span key={k} style={{ whiteSpace: 'nowrap' }}>
        {part}
      </span>
    ),
  )
}
