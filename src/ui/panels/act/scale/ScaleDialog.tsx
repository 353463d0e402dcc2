/** Dialog that scales a Marathon app. An app's `point` is its recorded state at the simulated time that is shown. */
import { existingApps } from '#narration/cluster/apps.ts'
import { decideForceAlone } from '#narration/cluster/force.ts'
import { appName } from '#facts/trace/appName.ts'
import type { ActionKeys } from '#model/actions/actions.ts'
import { isForced, withForce } from '#model/marathon/appRequest.ts'
import type { AppPoint } from '#model/trace/series.ts'
import { currentBranch } from '#store/session/session.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { sessionForAction } from '#store/playback/selectedRow.ts'
import { type ReactNode, useState } from 'react'
import { useEditedAction } from '../../../editing/editedAction.ts'
import type { DialogProps } from '../../../shell/Dialogs.tsx'
import { findAppAtCursor } from '../submit/documents.ts'
import { useApp, useWords } from '../../../widgets/context.ts'
import { DialogFrame, FormDialog } from '../../../widgets/DialogFrame.tsx'
import { CheckField } from '../../../widgets/CheckField.tsx'
import { SelectField, TextField } from '../../../widgets/Field.tsx'
import { frameworkKindById } from '../../../acting/supportedActions.ts'
import { performUserAction } from '../../../acting/perform.ts'
import { useFieldsDraft } from '../../../widgets/useDraft.ts'

/** Upper limit, above the capacity of any scenario. */
const MAX_INSTANCES = 10_000

/** A stored draft counts only while the app is as it was when the user typed it. */
function useScaleDraft(
  name: string,
  point: AppPoint | undefined,
  earlier: ActionKeys['scaleApp'] | null,
  isForcedByDefault: boolean,
) {
  const { wanted = 0 } = point ?? {}
  const proposal = { count: String(wanted + 1), force: isForcedByDefault }
  const base = JSON.stringify(proposal)
  const draft = useFieldsDraft(earlier ? null : `scale ${name}`, () => ({
    count: String(earlier?.instances ?? ''),
    force: earlier?.force === true,
    base: '',
  }))
  const { count, force } = earlier || draft.fields.base === base ? draft.fields : proposal
  const change = (part: Partial<typeof proposal>): void => draft.change({ count, force, base, ...part })
  return { count, force, change, clear: draft.clear }
}

/** `about`: id of the app to scale, or null for the first app. */
export function ScaleDialog({ about, framework: frameworkOfApp }: DialogProps): ReactNode {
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
  const names = apps.map(({ framework, point }) => appName(scenario, framework, point.id))
  const [chosenName, setChosenName] = useState<string | null>(null)
  const requested = about === null ? apps[0] : findAppAtCursor(session, about, frameworkOfApp)
  const name = chosenName ?? (requested ? appName(scenario, requested.framework, requested.point.id) : '')
  const chosen = apps[names.indexOf(name)]
  const scaling = { do: 'scaleApp', framework: chosen?.framework ?? '', app: chosen?.point.id ?? '' } as const
  const decision = decideForceAlone({ trace, scenario, ...session.cursor }, scaling)
  const { count, force, change, clear } = useScaleDraft(name, chosen?.point, earlier, isForced(decision.request))
  if (!chosen) {
    return (
      <DialogFrame title={t('scale.title')} size="small">
        {t('scale.none')}
      </DialogFrame>
    )
  }
  const send = (): void => {
    const request = withForce({ ...scaling, instances: Number(count) }, force)
    if (edited) return void edited.save(request)
    if (!performUserAction(app, words, request)) return
    clear()
    closeDialog(app.panels)
    // During a guided lesson, playback resumes; it pauses by itself at the lesson's next step.
    if (app.panels.getState().lesson !== null) app.intents.setPlaying(true)
  }
  const isValid = /^\d+$/.test(count) && Number(count) <= MAX_INSTANCES
  return (
    <FormDialog
      title={edited?.title ?? t('scale.title')}
      submitLabel={edited?.saveLabel ?? t('scale.do')}
      canSubmit={isValid}
      onSubmit={send}
    >
      <SelectField label={t('scale.app')} value={name} options={names} onChange={setChosenName} />
      <TextField
        label={t('scale.instances')}
        value={count}
        onChange={(next) => change({ count: next })}
        type="number"
        min={0}
        max={MAX_INSTANCES}
        errors={isValid ? [] : [t('scale.invalid', { max: MAX_INSTANCES })]}
        data-first
      />
      <CheckField label={t('scale.force')} checked={force} onChange={(next) => change({ force: next })} />
      {decision.abandons ? <small>{t('notice.unsafeToOverride', { name })}</small> : null}
    </FormDialog>
  )
}
