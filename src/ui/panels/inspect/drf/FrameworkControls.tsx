/** Steppers for a framework's weight and quota, which act from now on, and for its tasks, which replay the run. */
import {
  roleAction,
  type RoleSetting,
  settingsOf,
  TASK_SETTINGS,
  type TaskSetting,
  withTaskSetting,
} from '#derive/drf/settings.ts'
import type { FrameworkSpec } from '#model/scenario/types.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { currentBranch, shownMoment } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { editScenario } from '../../../acting/editScenario.ts'
import { perform } from '../../../acting/perform.ts'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useBranch } from '../../../widgets/context.ts'
import { frameworkName } from '../../../widgets/names.ts'
import { useShownMoment } from '../../../widgets/moment.ts'
import { useHighlight } from '../../../widgets/useHighlight.ts'
import styles from './drf.module.css'
import { useDrfWords } from './drfText.ts'
import { SettingStepper } from './SettingStepper.tsx'

function Controls({ spec }: { readonly spec: FrameworkSpec }): ReactNode {
  const app = useApp()
  const words = useDrfWords()
  const { t } = words
  const settings = settingsOf(useShownMoment(), spec)
  const [role = '*'] = spec.roles
  const changeRole = (setting: RoleSetting, value: number | null): void =>
    void perform(app, words, roleAction(shownMoment(app.store.getState()), role, setting, value))
  const changeTasks = (setting: TaskSetting, value: number | null): void => {
    const { document } = currentBranch(app.store.getState())
    if (value !== null) editScenario(app, words, withTaskSetting(document, spec.id, setting, value))
  }
  const settingLabel = (setting: RoleSetting | TaskSetting): string =>
    setting === 'weight' ? t('set.weight', { name: frameworkName(spec.id) }) : t(`set.${setting}`)
  const steppers = <S extends RoleSetting | TaskSetting>(
    names: readonly S[],
    change: (setting: S, value: number | null) => void,
  ): ReactNode =>
    names.map((setting) => {
      const value = settings[setting]
      if (value === undefined) return null
      const label = settingLabel(setting)
      return <SettingStepper key={setting} {...{ setting, label, value }} onChange={(next) => change(setting, next)} />
    })
  return (
    <fieldset className={styles.controls} aria-label={t('set.title', { name: frameworkName(spec.id) })}>
      <div>{steppers(['weight'], changeRole)}</div>
      <details>
        <summary>{t(settings.count === undefined ? 'set.quota' : 'set.quotaAndTasks')}</summary>
        <div>{steppers(['guarantee', 'limit'], changeRole)}</div>
        <p>
          <Button variant="bare" onClick={() => openDialog(app.panels, 'operate', 'setQuota')}>
            {t('set.others')}
          </Button>
        </p>
        {settings.count === undefined ? null : (
          <>
            <div>{steppers(TASK_SETTINGS, changeTasks)}</div>
            <p>{t('set.replays')}</p>
          </>
        )}
      </details>
    </fieldset>
  )
}

/** With more frameworks, the others have their controls only while they are selected. */
const MAX_LISTED = 4

export function FrameworkControls(): ReactNode {
  const frameworks = useBranch(({ scenario }) => scenario.frameworks)
  const selected = useHighlight().owner?.framework
  const listed = frameworks.filter(({ id }, n) => n < MAX_LISTED || id === selected)
  return listed.map((spec) => <Controls key={spec.id} spec={spec} />)
}
