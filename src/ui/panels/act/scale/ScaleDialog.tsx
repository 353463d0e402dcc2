/** Dialog that scales a Marathon app. An app's `point` is its recorded state at the simulated time that is shown. */
import { existingApps } from '#derive/cluster/apps.ts'
import { currentBranch } from '#store/session/session.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { sessionForAction } from '#store/playback/selectedRow.ts'
import type { ReactNode } from 'react'
import { useEditedAction } from '../../../editing/editedAction.ts'
import { useApp, useWords } from '../../../widgets/context.ts'
import { DialogFrame, FormDialog } from '../../../widgets/DialogFrame.tsx'
import { CheckField } from '../../../widgets/CheckField.tsx'
import { SelectField, TextField } from '../../../widgets/Field.tsx'
import { frameworkKindById } from '../../../acting/supportedActions.ts'
import { performUserAction } from '../../../acting/perform.ts'
import { fieldPropsFactory, useFieldsDraft } from '../../../widgets/useDraft.ts'

/** Upper limit, above the capacity of any scenario. */
const MAX_INSTANCES = 10_000

/** `about`: id of the app to scale, or null for the first app. */
export function ScaleDialog({ about }: { readonly about: string | null }): ReactNode {
  const app = useApp()
  const words = useWords('scale')
  const { t } = words
  const edited = useEditedAction()
  const earlier = edited?.draft.do === 'scaleApp' ? edited.draft : null
  const session = edited?.session ?? sessionForAction(app)
  const { trace, scenario } = currentBranch(session)
  const apps = existingApps(trace, session.cursor.ordinal).filter(
    ({ framework }) => frameworkKindById(scenario, framework) === 'marathon',
  )
  const findApp = (id: string) => apps.find(({ point }) => point.id === id)
  const defaultApp = about === null ? apps[0] : findApp(about)
  const { fields, change, clear } = useFieldsDraft(earlier ? null : `scale ${about ?? ''}`, () => {
    if (earlier) return { id: earlier.app, count: String(earlier.instances), force: earlier.force === true }
    const { id = '', wanted = 0, deployments = [] } = defaultApp?.point ?? {}
    // Marathon refuses to change an app during a deployment, unless the request is forced.
    return { id, count: String(wanted + 1), force: deployments.length > 0 }
  })
  const { count, force } = fields
  // A stored draft may name an app that no longer exists.
  const chosen = findApp(fields.id) ?? defaultApp
  if (!chosen) {
    return (
      <DialogFrame title={t('scale.title')} size="small">
        {t('scale.none')}
      </DialogFrame>
    )
  }
  const { id } = chosen.point
  const send = (): void => {
    const flag = force ? { force: true } : {}
    const request = { do: 'scaleApp', framework: chosen.framework, app: id, instances: Number(count), ...flag } as const
    if (edited) return void edited.save(request)
    if (!performUserAction(app, words, request)) return
    clear()
    closeDialog(app.panels)
    // During a guided lesson, playback resumes; it pauses by itself at the lesson's next step.
    if (app.panels.getState().lesson !== null) app.intents.setPlaying(true)
  }
  const field = fieldPropsFactory(fields, change)
  const isValid = /^\d+$/.test(count) && Number(count) <= MAX_INSTANCES
  return (
    <FormDialog
      title={edited?.title ?? t('scale.title')}
      submitLabel={edited?.saveLabel ?? t('scale.do')}
      canSubmit={isValid}
      onSubmit={send}
    >
      <SelectField label={t('scale.app')} {...field('id')} value={id} options={apps.map(({ point }) => point.id)} />
      <TextField
        label={t('scale.instances')}
        {...field('count')}
        type="number"
        min={0}
        max={MAX_INSTANCES}
        errors={isValid ? [] : [t('scale.invalid', { max: MAX_INSTANCES })]}
        data-first
      />
      <CheckField label={t('scale.force')} checked={force} onChange={(next) => change({ force: next })} />
    </FormDialog>
  )
}
