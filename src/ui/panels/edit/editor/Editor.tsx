/** Editor of the scenario as JSON and as a form, next to the resulting diagram. Changes run immediately. */
import { translatedError } from '#content/locales/errorText.ts'
import type { ParseIssue } from '#model/scenario/types.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { Dialog } from '@base-ui/react/dialog'
import {
  Activity,
  type KeyboardEvent,
  type ReactNode,
  useCallback,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useRef,
  useState,
} from 'react'
import { useApp, useWords } from '../../../widgets/context.ts'
import { focusDiagram, useFocusAfterDialog } from '../../../widgets/focus.ts'
import { Segmented } from '../../../widgets/Segmented.tsx'
import { DialogHead } from '../../../widgets/DialogFrame.tsx'
import { type CodeView, createCodeEditor } from './codeView.ts'
import styles from './editor.module.css'
import { FormContext } from './Field.tsx'
import { Form } from './Form.tsx'
import { Status } from './Status.tsx'
import { type Editing, useEditing } from './useEditing.ts'

function JsonEditor({ text, write }: Pick<Editing, 'text' | 'write'>): ReactNode {
  const words = useWords('editor')
  const container = useRef<HTMLDivElement>(null)
  const codeViewRef = useRef<CodeView>(null)
  const onText = useEffectEvent(write)
  const issueText = useEffectEvent((issue: ParseIssue) => translatedError(words, issue))
  const currentText = useEffectEvent(() => text)
  const label = words.t('editor.label')

  useEffect(() => {
    if (!container.current) return
    const codeView = createCodeEditor(container.current, currentText(), label, { onText, issueText })
    codeViewRef.current = codeView
    return codeView.close
  }, [label])
  useEffect(() => codeViewRef.current?.setText(text), [text])
  return <div className={styles.code} ref={container} />
}

/** Moves the focus from the editor's last element to the diagram on Tab. */
function tabToDiagram(event: KeyboardEvent<HTMLElement>): void {
  if (event.key !== 'Tab' || event.shiftKey || event.defaultPrevented) return
  const focusable = event.currentTarget.querySelectorAll(
    'button:enabled, a[href], input, select, textarea, summary, [contenteditable=true]',
  )
  if (focusable[focusable.length - 1] !== event.target) return
  event.preventDefault()
  focusDiagram()
}

/** Height in px of the playback bar from the window's lower edge; the editor is placed above it. */
function useFooterHeight(): number {
  const [height, setHeight] = useState(0)
  useLayoutEffect(() => {
    const footer = document.querySelector('footer')
    if (!footer) return undefined
    const measure = (): void => setHeight(Math.max(0, innerHeight - footer.getBoundingClientRect().top))
    const observer = new ResizeObserver(measure)
    observer.observe(footer)
    addEventListener('resize', measure)
    measure()
    return () => {
      observer.disconnect()
      removeEventListener('resize', measure)
    }
  }, [])
  return height
}

/** With `about` set to `agents`, the form opens at its agents. */
export function Editor({ about }: { readonly about: string | null }): ReactNode {
  const { panels } = useApp()
  const { t } = useWords('editor')
  const editing = useEditing()
  const bottom = useFooterHeight()
  // A draft with errors can only be repaired as JSON.
  const [mode, setMode] = useState<'form' | 'json'>(editing.document ? 'form' : 'json')
  const { document, change } = editing
  const agentsHeading = useRef<HTMLHeadingElement>(null)
  const agentsRef = useCallback(
    (heading: HTMLHeadingElement | null) => {
      agentsHeading.current = about === 'agents' ? heading : null
      agentsHeading.current?.scrollIntoView({ block: 'start' })
    },
    [about],
  )
  const form = document ? (
    <FormContext value={{ document, change }}>
      <Form agentsRef={agentsRef} />
    </FormContext>
  ) : (
    <p className={styles.form}>{t('editor.formBad')}</p>
  )
  const focusOnClose = useFocusAfterDialog()
  return (
    <Dialog.Root
      open
      modal={false}
      disablePointerDismissal
      onOpenChange={(open) => (open ? undefined : closeDialog(panels))}
    >
      <Dialog.Portal>
        <Dialog.Popup
          className={styles.editor}
          style={{ bottom }}
          initialFocus={about === 'agents' ? agentsHeading : undefined}
          finalFocus={focusOnClose}
          onKeyDown={tabToDiagram}
        >
          <DialogHead title={t('editor.title')}>
            <Segmented
              label={t('editor.title')}
              value={mode}
              options={['form', 'json']}
              nameOf={(value) => t(`editor.${value}`)}
              onChange={setMode}
            />
          </DialogHead>
          {/* The hidden form keeps its refused values. It comes first, because Tab leaves from the last field. */}
          <Activity mode={mode === 'form' ? 'visible' : 'hidden'}>{form}</Activity>
          {mode === 'json' ? <JsonEditor text={editing.text} write={editing.write} /> : null}
          <Status {...editing} isCodeEditor={mode === 'json'} />
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  )
}
