/** A request as a command, with Marathon's reply below it. */
import type { LessonReply, LessonRequest } from '#model/lesson/document.ts'
import type { ReactNode } from 'react'
import { useWords } from '#ui/widgets/context.ts'
import { Command } from './Command.tsx'
import { jsonLines } from './jsonLines.ts'
import styles from './requests.module.css'

const COLUMNS = 68
const NARROW_COLUMNS = 44

interface TerminalProps {
  readonly request: LessonRequest
  readonly reply: LessonReply | undefined
  readonly isNarrow?: boolean
  /** Stands in for a reply that is not known. */
  readonly fallback?: string
  /** Stands beside the command. */
  readonly button?: ReactNode
}

/** A string, a number or a word. A key has its colon. */
const TOKEN = /("(?:[^"\\]|\\.)*":?|[\w.+-]+)/

/** The values stand out. A line that has to wrap continues below its own indentation. */
function JsonLine({ line }: { readonly line: string }): ReactNode {
  const indent = `${line.search(/\S/) + 2}ch`
  const isValue = (piece: string, n: number): boolean => n % 2 === 1 && !piece.endsWith(':')
  return (
    <span style={{ paddingLeft: indent, textIndent: `-${indent}` }}>
      {`${line}\n`.split(TOKEN).map((piece, n) => (isValue(piece, n) ? <b key={n}>{piece}</b> : piece))}
    </span>
  )
}

export function Terminal({ request, reply, isNarrow, fallback, button }: TerminalProps): ReactNode {
  const { t } = useWords('requests')
  const status = reply && t(reply.isExcerpt ? 'status.excerpt' : 'status', { status: String(reply.status) })
  return (
    <div className={styles.terminal} data-request={reply?.status ?? ''}>
      <div className={styles.command}>
        <Command request={request} />
        {button}
      </div>
      <p className={styles.status} data-refused={(reply && reply.status >= 400) || undefined}>
        {status ?? fallback}
      </p>
      <pre>
        {jsonLines(reply?.json, isNarrow ? NARROW_COLUMNS : COLUMNS).map((line, n) => (
          <JsonLine key={n} line={line} />
        ))}
      </pre>
    </div>
  )
}
