/**
 * A text whose lines break neither in a name such as agent-2 or /my-app, nor between a number and its unit. Its
 * characters stay as they are, so that a copied name can be pasted into a command.
 */
import type { ReactNode } from 'react'
import styles from './unbroken.module.css'

/** A line may break on either side of an inline block, so a name takes its punctuation along. */
const NAME = /[“(（]?(?<![\w./:@-])[\w./:@]+(?:-[\w./:@]+)+(?:’s)?[’”).,:;!?，。：；、）]*/
const AMOUNT = /\d × [\d.]+ [s秒]|\d of \d+(?= instances)|\d (?:ms|s|min|MB|GB|CPUs?|for)\b|\d [秒个]/
const UNBREAKABLE = new RegExp(`(${NAME.source}|${AMOUNT.source})`)
/** A longer name may be wider than its line. */
const MAX_SHORT_LENGTH = 11
/** A longer name may not fit into half a phone's line. */
const MAX_USUAL_LENGTH = 15

export const hasLongName = (text: string): boolean =>
  text.split(UNBREAKABLE).some((part, k) => k % 2 === 1 && part.length > MAX_USUAL_LENGTH)

export function Unbroken({ text }: { readonly text: string }): ReactNode {
  return text.split(UNBREAKABLE).map((part, k) =>
    k % 2 === 0 ? (
      part
    ) : (
      <span key={k} data-unbroken className={part.length > MAX_SHORT_LENGTH ? styles.long : styles.short}>
        {part}
      </span>
    ),
  )
}
