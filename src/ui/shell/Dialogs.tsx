/** Renders the open dialog, if there is one. Each dialog is loaded on demand. */
import { closeDialog, type DialogName } from '#store/session/openPanels.ts'
import { loadLazyTexts } from '#content/locales/index.ts'
import { type ReactNode, Suspense, useEffect } from 'react'
import { useApp, useOpenPanels, useSession, useWords } from '../widgets/context.ts'
import { type Lazy, lazily } from '../widgets/lazily.tsx'
import { ErrorBoundary } from './ErrorBoundary.tsx'
import styles from './dialogs.module.css'

export interface DialogProps {
  /** Subject of the dialog, such as an app's id. */
  readonly about: string | null
  /** The framework of that app. */
  readonly framework?: string | undefined
}

const loadNewApp = async () => (await import('../panels/act/submit/NewAppDialog.tsx')).NewAppDialog
const loadSubmit = async () => (await import('../panels/act/submit/SubmitDialog.tsx')).SubmitDialog
const loadPalette = async () => (await import('../panels/navigate/palette/Palette.tsx')).Palette

const PRELOAD_DELAY_MS = 1000

const DIALOGS: Readonly<Record<DialogName, Lazy<DialogProps>>> = {
  submit: lazily(loadSubmit),
  newApp: lazily(loadNewApp),
  logs: lazily(async () => (await import('#features/logs/ui/Logs.tsx')).Logs),
  palette: lazily(loadPalette),
  help: lazily(async () => (await import('../panels/configure/help/Help.tsx')).Help),
  share: lazily(async () => (await import('../panels/share/dialog/Share.tsx')).Share),
  shareLesson: lazily(async () => (await import('#features/lessons/ui/editor/ShareLesson.tsx')).ShareLesson),
  qrCode: lazily(async () => (await import('../panels/share/dialog/QrWindow.tsx')).QrDialog),
  settings: lazily(async () => (await import('../panels/configure/settings/SettingsDialog.tsx')).SettingsDialog),
  learn: lazily(async () => (await import('#features/lessons/ui/lessons/Learn.tsx')).Learn),
  scale: lazily(async () => (await import('../panels/act/scale/ScaleDialog.tsx')).ScaleDialog),
  why: lazily(async () => (await import('../panels/explain/why/Why.tsx')).Why),
  editor: lazily(async () => (await import('../panels/edit/editor/Editor.tsx')).Editor),
  until: lazily(async () => (await import('../panels/navigate/until/UntilDialog.tsx')).UntilDialog),
  markers: lazily(async () => (await import('../panels/navigate/markers/Markers.tsx')).Markers),
  deliver: lazily(async () => (await import('../panels/act/delivery/DeliverDialog.tsx')).DeliverDialog),
  editAction: lazily(async () => (await import('../editing/EditActionDialog.tsx')).EditActionDialog),
  operate: lazily(async () => (await import('../panels/act/operate/OperateDialog.tsx')).OperateDialog),
  find: lazily(async () => (await import('#features/sweep/ui/SweepDialog.tsx')).SweepDialog),
  handout: lazily(async () => (await import('#features/lessons/ui/handout/Handout.tsx')).Handout),
  timelineKey: lazily(async () => (await import('../timeline/Dialogs.tsx')).KeyDialog),
  timelineTable: lazily(async () => (await import('../timeline/Dialogs.tsx')).TableDialog),
  runs: lazily(async () => (await import('../panels/navigate/runs/Runs.tsx')).Runs),
  premise: lazily(async () => (await import('../caption/PremiseDialog.tsx')).PremiseDialog),
  plan: lazily(async () => (await import('../panels/edit/plan/Plan.tsx')).Plan),
  decide: lazily(async () => (await import('../panels/learn/decide/DecidePage.tsx')).DecidePage),
  branchName: lazily(async () => (await import('../panels/navigate/branches/RenameDialog.tsx')).RenameDialog),
}

function Loading(): ReactNode {
  const { t } = useWords()
  return <output className={styles.loading}>{t('dialog.loading')}</output>
}

/** The page is cached for offline use only after 5 s. The most used dialogs load sooner, in case the network fails. */
export function usePreloadDialogs(): void {
  const isWanted = useSession(({ embed, opening }) => !embed && !opening)
  useEffect(() => {
    if (!isWanted) return
    const timer = setTimeout(() => {
      if (navigator.onLine) void Promise.allSettled([loadNewApp(), loadSubmit(), loadPalette(), loadLazyTexts()])
    }, PRELOAD_DELAY_MS)
    return () => clearTimeout(timer)
  }, [isWanted])
}

export function Dialogs(): ReactNode {
  const { panels } = useApp()
  const open = useOpenPanels((s) => s.dialog)
  const isEditingLesson = useOpenPanels(({ editor }) => editor !== null)
  if (!open) return null
  const Shown = DIALOGS[open.name === 'share' && isEditingLesson ? 'shareLesson' : open.name]
  return (
    <ErrorBoundary
      key={`${open.name} ${open.about ?? ''} ${open.framework ?? ''}`}
      onDismiss={() => closeDialog(panels)}
    >
      <Suspense fallback={<Loading />}>
        <Shown about={open.about} framework={open.framework} fallback={<Loading />} />
      </Suspense>
    </ErrorBoundary>
  )
}
