/** The short form's Balance list. In a cluster without racks, it offers to create two. */
import { RACK, withTwoRacks } from '#model/scenario/racks.ts'
import { type ReactNode, useId } from 'react'
import { applyEdit } from '../../../editing/applyEdit.ts'
import { useEditedAction } from '../../../editing/editedAction.ts'
import { useApp, useWords } from '../../../widgets/context.ts'
import { useIsLive } from '../../../widgets/useIsLive.ts'
import styles from './newApp.module.css'
import { HOSTNAME, ZONE } from './spread.ts'
import type { NewAppForm } from './useNewApp.ts'

const isRack = (field: string): boolean => /rack/i.test(field)

export function SpreadField({ form }: { form: NewAppForm }): ReactNode {
  const app = useApp()
  const words = useWords('newApp')
  const { t } = words
  const id = useId()
  const isLive = useIsLive()
  const edited = useEditedAction()
  const lacksRacks = !isLive && form.agents.length > 1 && !form.spreadFields.some(isRack)
  const canAddRacks =
    lacksRacks && !edited && !form.agents.some(({ attributes }) => Object.keys(attributes).some(isRack))
  const choose = (spread: string): void => {
    const details =
      canAddRacks && spread === RACK
        ? applyEdit(app, words, { change: withTwoRacks, describe: (shown) => shown.t('did.racks') })
        : []
    if (details.length > 0) app.intents.notify({ key: 'notice.refused', params: {}, tone: 'error', details })
    else form.change({ spread })
  }
  const nameOf = (field: string): string => {
    if (field === HOSTNAME) return t('spread.agents')
    return field === ZONE ? t('spread.zones') : t('spread.attribute', { name: field })
  }
  return (
    <>
      <label htmlFor={id}>{t('spread')}</label>
      <select id={id} value={form.fields.spread} onChange={({ target }) => choose(target.value)}>
        <option value="">{t('spread.none')}</option>
        {form.spreadFields.map((field) => (
          <option key={field} value={field}>
            {nameOf(field)}
          </option>
        ))}
        {lacksRacks ? (
          <option value={RACK} disabled={!canAddRacks}>
            {t(canAddRacks ? 'spread.addRacks' : 'spread.noRacks')}
          </option>
        ) : null}
      </select>
      {form.fields.spread ? <p className={styles.outlook}>{t('spread.note')}</p> : null}
    </>
  )
}
