/**
 * Error boundary: a part of the page that throws shows the error and a button to try again. A part whose files cannot be
 * loaded stays empty, and the event `vite:preloadError` makes the page ask the user to reload (see `gone.js`).
 */
import { Component, type ContextType, type ReactNode } from 'react'
import { WordsContext } from '../widgets/context.ts'
import styles from './errorBoundary.module.css'
import { Button } from '../widgets/Button.tsx'

/** The browsers' error messages for a module that could not be loaded. */
const MODULE_LOAD_ERROR = /dynamically imported module|Importing a module script|Unable to preload/

interface ErrorBoundaryProps {
  readonly children: ReactNode
  /** Called when the user retries, or the part's files cannot be loaded. A broken dialog uses this to close. */
  readonly onDismiss?: () => void
}

export class ErrorBoundary extends Component<ErrorBoundaryProps, { readonly message: string | null }> {
  static override contextType = WordsContext
  declare context: ContextType<typeof WordsContext>
  override state = { message: null }

  static getDerivedStateFromError(error: unknown): { message: string } {
    return { message: error instanceof Error ? error.message : String(error) }
  }

  /** Raises the event at every failure, because browsers do not request a failed module again. */
  override componentDidCatch(error: unknown): void {
    if (!MODULE_LOAD_ERROR.test(String(error))) return
    dispatchEvent(new Event('vite:preloadError'))
    this.props.onDismiss?.()
  }

  override render(): ReactNode {
    const { message } = this.state
    if (message === null) return this.props.children
    const words = this.context
    if (MODULE_LOAD_ERROR.test(message)) return null
    const retry = (): void => {
      this.setState({ message: null })
      this.props.onDismiss?.()
    }
    return (
      <div className={styles.broken} role="alert">
        <p>{words ? words.t('broken.text') : 'This part of the page broke.'}</p>
        <code>{message}</code>
        <Button onClick={retry}>{words ? words.t('broken.again') : 'Try again'}</Button>
      </div>
    )
  }
}
