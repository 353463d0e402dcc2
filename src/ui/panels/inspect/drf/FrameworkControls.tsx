/** Controls for each framework. A new weight or quota applies from the cursor on; new task settings replay the run. */
import {
  roleSettingAction,
  type Setting,
  frameworkSettingsAt,
  TASK_SETTINGS,
  type TaskSetting,
  withTaskSetting,
} from '#derive/drf/settings.ts'
import type { FrameworkSpec } from '#model/scenario/types.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { currentBranch, shownMoment } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { editScenario } from '../../../acting/editScenario.ts'
import { performUserAction } from '../../../acting/perform.ts'
import { Button } from '../../../widgets/Button.tsx'
import { useApp } from '../../../widgets/context.ts'
import { useShownMoment } from '../../../widgets/moment.ts'
import { frameworkName } from '../../../widgets/names.ts'
import { useHighlight } from '../../../widgets/useHighlight.ts'
import styles from './drf.module.css'
import { useDrfWords } from './drfText.ts'
import { SettingStepper } from './SettingStepper.tsx'

/** Only the first frameworks always have controls; a later one has them while it is selected. */
const MAX_LISTED = 4
const FOLDED_SETTINGS = ['guarantee', 'limit', ...TASK_SETTINGS] as const

function isTaskSetting(setting: Setting): setting is TaskSetting {
  return TASK_SETTINGS.some((name) => name === setting)
}

export function FrameworkControls(): ReactNode {
  const app = useApp()
  const words = useDrfWords()
  const { t } = words
  const moment = useShownMoment()
  const selected = useHighlight().owner?.framework
  const listed = moment.scenario.frameworks
    .filter(({ id }, n) => n < MAX_LISTED || id === selected)
    .map((spec) => ({ spec, name: frameworkName(spec.id), values: frameworkSettingsAt(moment, spec) }))
  const change = ({ id, roles: [role = '*'] }: FrameworkSpec, setting: Setting, value: number | null): void => {
    const session = app.store.getState()
    if (!isTaskSetting(setting))
      performUserAction(app, words, roleSettingAction(shownMoment(session), role, setting, value))
    else if (value !== null)
      editScenario(app, words, withTaskSetting(currentBranch(session).document, id, setting, value))
  }
  const stepper = ({ spec, name, values }: (typeof listed)[number], setting: Setting): ReactNode => {
    const value = values[setting]
    if (value === undefined) return null
    const label = setting === 'weight' ? t('set.weight', { name }) : t(`set.${setting}`)
    const onChange = (next: number | null): void => change(spec, setting, next)
    return <SettingStepper key={`${spec.id} ${setting}`} {...{ setting, label, value, onChange }} />
  }
  const hasTasks = listed.some(({ values }) => values.count !== undefined)
  return (
    <div className={styles.controls}>
      <div>{listed.map((framework) => stepper(framework, 'weight'))}</div>
      <details>
        <summary className="muted">{t(hasTasks ? 'set.quotaAndTasks' : 'set.quota')}</summary>
        {listed
          .filter(({ values }) => FOLDED_SETTINGS.some((setting) => values[setting] !== undefined))
          .map((framework) => (
            <fieldset key={framework.spec.id}>
              <legend>{t('set.title', { name: framework.name })}</legend>
              <div>{FOLDED_SETTINGS.map((setting) => stepper(framework, setting))}</div>
            </fieldset>
          ))}
        <p>
          {hasTasks ? t('set.replays') : null}{' '}
          <Button variant="link" onClick={() => openDialog(app.panels, 'operate', 'setQuota')}>
            {t('set.others')}
          </Button>
        </p>
      </details>
    </div>
  )
}
