/** Controls for each framework. A new weight or quota applies from the cursor on; new task settings replay the run. */
import { fieldOf, parseOrUndefined } from '#base/json.ts'
import {
  canHaveQuota,
  roleSettingAction,
  roleSettingsAt,
  type Setting,
  frameworkSettingsAt,
  TASK_SETTINGS,
  type TaskSetting,
  withTaskSetting,
} from '#facts/drf/settings.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { FrameworkSpec } from '#model/scenario/types.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { currentBranch } from '#store/session/session.ts'
import { sessionForAction, actionMoment } from '#store/playback/selectedRow.ts'
import type { ReactNode } from 'react'
import { editScenario } from '../../../acting/editScenario.ts'
import { performUserAction } from '../../../acting/perform.ts'
import { Button } from '../../../widgets/Button.tsx'
import { useApp } from '../../../widgets/context.ts'
import { frameworkName } from '../../../widgets/names.ts'
import { useHighlight } from '../../../widgets/useHighlight.ts'
import styles from './drf.module.css'
import { useDrfWords } from './drfText.ts'
import { SettingStepper } from './SettingStepper.tsx'

/** Only the first frameworks always have controls; a later one has them while it is selected. */
const MAX_LISTED = 4
/** The key under which the dialog "All actions" keeps the unsent fields of `setQuota`. */
const QUOTA_FORM = 'operate setQuota'
const FOLDED_SETTINGS = ['weight', 'guarantee', 'limit', ...TASK_SETTINGS] as const

function isTaskSetting(setting: Setting): setting is TaskSetting {
  return TASK_SETTINGS.some((name) => name === setting)
}

interface SettingProps {
  readonly spec: FrameworkSpec
  readonly setting: Setting
  readonly value: number | null
}

export function FrameworkSetting({ spec: { id, roles }, setting, value }: SettingProps): ReactNode {
  const app = useApp()
  const words = useDrfWords()
  const onChange = (next: number | null): void => {
    const session = sessionForAction(app)
    if (!isTaskSetting(setting))
      performUserAction(app, words, roleSettingAction(actionMoment(app), roles[0] ?? '*', setting, next), {
        staysPausedInFlow: true,
      })
    else if (next !== null)
      editScenario(app, words, withTaskSetting(currentBranch(session).document, id, setting, next))
  }
  const label = setting === 'weight' ? words.t('set.weight', { name: frameworkName(id) }) : words.t(`set.${setting}`)
  return <SettingStepper {...{ setting, label, value, onChange }} />
}

/** Opens the form for a whole quota, filled in with the role and its current quota. */
function QuotaLink({ roleName: role }: { readonly roleName: string }): ReactNode {
  const app = useApp()
  const { t } = useDrfWords()
  const openForm = (): void => {
    const { guarantees, limits } = roleSettingsAt(actionMoment(app), role)
    const quota = guarantees || limits ? { guarantees, limits } : {}
    const hasOwnDraft = fieldOf(parseOrUndefined(app.store.getState().drafts[QUOTA_FORM] ?? ''), 'role') === role
    if (!hasOwnDraft) app.intents.setDraft(QUOTA_FORM, JSON.stringify({ role, ...quota }))
    openDialog(app.panels, 'operate', 'setQuota')
  }
  return canHaveQuota(role) ? (
    <Button variant="link" onClick={openForm}>
      {t('set.others')}
    </Button>
  ) : null
}

interface ControlsProps {
  readonly moment: TraceMoment
  /** The frameworks whose weight is set on their card. */
  readonly withCard: readonly string[]
}

export function FrameworkControls({ moment, withCard }: ControlsProps): ReactNode {
  const { t } = useDrfWords()
  const selected = useHighlight().owner?.framework
  const listed = moment.scenario.frameworks
    .filter(({ id }, n) => n < MAX_LISTED || id === selected)
    .map((spec) => {
      const { weight, ...others } = frameworkSettingsAt(moment, spec)
      return {
        spec,
        name: frameworkName(spec.id),
        values: { ...others, weight: withCard.includes(spec.id) ? undefined : weight },
      }
    })
  const stepper = ({ spec, values }: (typeof listed)[number], setting: Setting): ReactNode => {
    const value = values[setting]
    return value === undefined ? null : <FrameworkSetting key={setting} {...{ spec, setting, value }} />
  }
  const hasTasks = listed.some(({ values }) => values.count !== undefined)
  return (
    <div className={styles.controls}>
      <details>
        <summary className="muted">{t(hasTasks ? 'set.quotaAndTasks' : 'set.quota')}</summary>
        {listed
          .filter(({ values }) => FOLDED_SETTINGS.some((setting) => values[setting] !== undefined))
          .map((framework) => (
            <fieldset key={framework.spec.id}>
              <legend>{t('set.title', { name: framework.name })}</legend>
              <div>{FOLDED_SETTINGS.map((setting) => stepper(framework, setting))}</div>
              <QuotaLink roleName={framework.spec.roles[0] ?? '*'} />
            </fieldset>
          ))}
        {hasTasks ? <p>{t('set.replays')}</p> : null}
      </details>
    </div>
  )
}
