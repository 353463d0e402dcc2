/** The list of the settings that this run has a subject for, and of the subjects. */
import type { Plan } from '#features/whatIf/derive/plan.ts'
import { isSettingId } from '#model/settings/ids.ts'
import { SETTINGS } from '#model/settings/settings.ts'
import { openWhatIf } from '#store/session/openWhatIf.ts'
import { useApp, useSession, useWords } from '#ui/widgets/context.ts'
import { type ReactNode, useId, useMemo } from 'react'
import styles from './whatIf.module.css'

export function Chooser({ plan }: { readonly plan: Plan }): ReactNode {
  const app = useApp()
  const { t } = useWords('whatIf')
  const id = useId()
  const isSubjectChosen = useSession(({ selection }) => selection?.kind === 'whatIf' && selection.subject !== undefined)
  const { setting, document, target } = plan
  const [settings, names] = useMemo(
    () => [plan.settings(), [...new Set(plan.subjects().map(({ workload }) => workload.id))]] as const,
    [plan],
  )
  const choose = (other: string): void => {
    const keepsSubject = isSubjectChosen && isSettingId(other) && SETTINGS[other].place(document, target) !== null
    openWhatIf(app, other, keepsSubject ? target.workload.id : undefined)
  }
  return (
    <div className={styles.chooser}>
      <label htmlFor={id}>{t('command.whatIf')}</label>
      <select id={id} value={setting} onChange={(event) => choose(event.target.value)}>
        {settings.map((one) => (
          <option key={one} value={one}>
            {t(`ask.${one}`)}
          </option>
        ))}
      </select>
      {names.length > 1 ? (
        <select
          aria-label={t('subject')}
          value={target.workload.id}
          onChange={(event) => openWhatIf(app, setting, event.target.value)}
        >
          {names.map((name) => (
            <option key={name}>{name}</option>
          ))}
        </select>
      ) : null}
    </div>
  )
}
