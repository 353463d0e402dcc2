/** The short form's Balance list. In a cluster without racks, it offers to create two when the app is submitted. */
import { RACK } from '#model/scenario/racks.ts'
import { type ReactNode, useId } from 'react'
import { useWords } from '../../../widgets/context.ts'
import { useIsLive } from '../../../widgets/useIsLive.ts'
import { isRack } from './addedRacks.ts'
import { HOSTNAME, ONE_PER_HOST, ZONE } from './spread.ts'
import type { NewAppForm } from './useNewApp.ts'

export function SpreadField({ form }: { form: NewAppForm }): ReactNode {
  const { t } = useWords('newApp')
  const id = useId()
  const lacksRacks = !useIsLive() && form.agentCount > 1 && !form.spreadFields.some(isRack)
  const nameOf = (field: string): string => {
    if (field === ONE_PER_HOST) return t('spread.onePerHost')
    if (field === HOSTNAME) return t('spread.agents')
    return field === ZONE ? t('spread.zones') : t('spread.attribute', { name: field })
  }
  return (
    <>
      <label htmlFor={id}>{t('spread')}</label>
      <select id={id} value={form.fields.spread} onChange={({ target }) => form.change({ spread: target.value })}>
        <option value="">{t('spread.none')}</option>
        {form.spreadFields.map((field) => (
          <option key={field} value={field}>
            {nameOf(field)}
          </option>
        ))}
        {lacksRacks ? (
          <option value={RACK} disabled={!form.offersRacks}>
            {t(form.offersRacks ? 'spread.addRacks' : 'spread.noRacks')}
          </option>
        ) : null}
      </select>
      {form.fields.spread ? (
        <p>{t(form.fields.spread === ONE_PER_HOST ? 'spread.note.onePerHost' : 'spread.note')}</p>
      ) : null}
    </>
  )
}
