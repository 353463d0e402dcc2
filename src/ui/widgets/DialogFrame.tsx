/** The frame of all dialogs: title, close button, scrolling body, buttons at the bottom. */
import { taskReminderStore } from '#store/session/lessonStores.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { Dialog } from '@base-ui/react/dialog'
import { type FormEvent, type ReactNode, useId, useRef } from 'react'
import { useStore } from 'zustand'
import { Button, IconButton } from './Button.tsx'
import { useApp, useOpenPanels, useWords } from './context.ts'
import { useFocusAfterDialog } from './focus.ts'
import styles from './dialog.module.css'
import { BranchNote } from './BranchNote.tsx'

interface DialogFrameProps {
  readonly title: string
  /** `page`: fills most of the window, at the same height whatever it contains. */
  readonly size?: 'small' | 'medium' | 'wide' | 'page'
  /** Whether the body spaces its children evenly. */
  readonly isStack?: boolean
  readonly children: ReactNode
  readonly actions?: ReactNode
}

/** A dialog's first focus, by priority: what a lesson asks for, the marked element, a field, the choice, a button. */
const INITIAL_FOCUS_SELECTORS = [
  '[data-task-control]',
  '[data-first]',
  'input:not([type=radio]), textarea, select',
  'input[type=radio]:checked',
  'button, a[href], summary',
] as const

/** Typing then replaces a proposed number instead of adding digits to it. */
function selectNumberOnFocus(element: HTMLElement): void {
  if (element instanceof HTMLInputElement && element.matches('[type=number], [inputmode=decimal], [inputmode=numeric]'))
    element.addEventListener('focus', () => element.select(), { once: true })
}

/** The dialogs that act on the cluster. They repeat the text of a lesson's exercise (`task`). */
const ACTION_DIALOGS: ReadonlySet<string | undefined> = new Set(['submit', 'newApp', 'scale', 'operate'])

function ExerciseText(): ReactNode {
  const task = useStore(taskReminderStore)
  const isExerciseDialog = useOpenPanels(({ dialog }) => ACTION_DIALOGS.has(dialog?.name))
  return isExerciseDialog && task !== null ? <p className={styles.task}>{task}</p> : null
}

/** `children` stand between the title and the close button. */
export function DialogHead({ title, children }: { readonly title: string; readonly children?: ReactNode }): ReactNode {
  const { panels } = useApp()
  const { t } = useWords()
  return (
    <div className={styles.head}>
      <Dialog.Title className={styles.title}>{title}</Dialog.Title>
      {children}
      <IconButton icon="cross" label={t('dialog.close')} onClick={() => closeDialog(panels)} />
    </div>
  )
}

export function DialogFrame({ title, size = 'medium', isStack, children, actions }: DialogFrameProps): ReactNode {
  const { panels } = useApp()
  const body = useRef<HTMLDivElement>(null)
  const isActionDialog = useOpenPanels(({ dialog }) => ACTION_DIALOGS.has(dialog?.name))
  const finalFocus = useFocusAfterDialog()
  const initialFocus = (): HTMLElement | true => {
    const found = INITIAL_FOCUS_SELECTORS.map((selector) => body.current?.querySelector<HTMLElement>(selector))
    const first = found.find((element) => element)
    if (first) selectNumberOnFocus(first)
    return first ?? true // `true` leaves the choice to Base UI.
  }
  return (
    <Dialog.Root open onOpenChange={(open) => (open ? undefined : closeDialog(panels))}>
      <Dialog.Portal>
        <Dialog.Backdrop className={styles.scrim} />
        <Dialog.Popup className={styles.dialog} data-size={size} initialFocus={initialFocus} finalFocus={finalFocus}>
          <DialogHead title={title} />
          <ExerciseText />
          {isActionDialog ? <BranchNote className={styles.task} /> : null}
          <div className={styles.body} ref={body}>
            {isStack ? <div className="stack">{children}</div> : children}
          </div>
          {actions ? <div className={styles.foot}>{actions}</div> : null}
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  )
}

interface FormDialogProps extends Omit<DialogFrameProps, 'size' | 'isStack'> {
  readonly submitLabel: string
  readonly canSubmit?: boolean
  readonly onSubmit: () => void
}

/** A small dialog that is one form. `actions` stand before the submit button, in the place of Cancel. */
export function FormDialog(props: FormDialogProps): ReactNode {
  const { title, submitLabel, canSubmit = true, onSubmit, actions, children } = props
  const { panels } = useApp()
  const { t } = useWords()
  const id = useId()
  const submit = (event: FormEvent): void => {
    event.preventDefault()
    if (canSubmit) onSubmit()
  }
  const buttons = (
    <>
      {actions ?? <Button onClick={() => closeDialog(panels)}>{t('dialog.cancel')}</Button>}
      <Button variant="primary" type="submit" form={id} disabled={!canSubmit}>
        {submitLabel}
      </Button>
    </>
  )
  return (
    <DialogFrame title={title} size="small" actions={buttons}>
      <form id={id} className={styles.form} onSubmit={submit}>
        {children}
      </form>
    </DialogFrame>
  )
}
