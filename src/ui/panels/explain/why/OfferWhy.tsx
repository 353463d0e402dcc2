/** Explains an offer: the allocation run that granted it, and the choice of the framework and the agent. */
import { memberAt } from '#base/json.ts'
import { findOffer, nthOffer, offerCountAt } from '#facts/trace/offers.ts'
import { resourcesText } from '#narration/text/amounts.ts'
import type { WhyAgent, WhyFramework } from '#model/offerExplanations.ts'
import { printScenario } from '#model/scenario/print.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { shownCursor } from '#store/playback/selectedRow.ts'
import { type ReactNode, useState } from 'react'
import { useApp, useWords } from '../../../widgets/context.ts'
import { frameworkName, shortOffer } from '../../../widgets/names.ts'
import { SelectField } from '../../../widgets/Field.tsx'
import { Table } from '../../../widgets/Table.tsx'
import { useWorkerAnswer } from '../../../widgets/useWorkerAnswer.ts'
import { CappedList } from './Checks.tsx'
import styles from './why.module.css'

const MAX_LISTED_OFFERS = 60

export function OfferWhy(): ReactNode {
  const { store } = useApp()
  const { t } = useWords('why')
  const { offers, selected, omitted } = listOffers(store.getState())
  const [offer, setOffer] = useState((selected ?? offers[0])?.id ?? '')
  if (offers.length === 0) return <p>{t('noOffer')}</p>
  return (
    <>
      <SelectField label={t('offer')} className={styles.subject} value={offer} onChange={setOffer}>
        {offers.map(({ id, created: { agent, framework } }) => (
          <option key={id} value={id}>
            {t('offerOf', { agent, offer: shortOffer(id), framework: frameworkName(framework) })}
          </option>
        ))}
        {omitted > 0 ? <option disabled>{t('moreRows', { count: omitted })}</option> : null}
      </SelectField>
      <OfferExplanation offer={offer} />
    </>
  )
}

/** Id of the first offer in the selected message, if it has one. */
export function selectedOfferId({ selection }: Session, trace: TraceStore): string | null {
  const body = selection?.kind === 'record' ? trace.body(selection.ordinal) : null
  const id = memberAt(body, ['offers', 0, 'id']) ?? memberAt(body, ['offerIds', 0])
  return typeof id === 'string' ? id : null
}

/** The newest offers up to the cursor, and the offer of the selected message, which is listed however old it is. */
function listOffers(session: Session) {
  const { trace } = currentBranch(session)
  const { ordinal } = shownCursor(session)
  const count = offerCountAt(trace, ordinal)
  const offers = Array.from({ length: Math.min(count, MAX_LISTED_OFFERS) }, (_, n) => nthOffer(trace, count - 1 - n))
  const found = findOffer(trace, selectedOfferId(session, trace) ?? '')
  const selected = found && found.createdOrdinal <= ordinal ? found : null
  if (selected && !offers.some(({ id }) => id === selected.id)) offers.push(selected)
  return { offers, selected, omitted: count - offers.length }
}

/** The frameworks in the allocator's order, and why each did or did not get the agent. */
function FrameworkOrder({ why }: { readonly why: WhyFramework }): ReactNode {
  const words = useWords('why')
  const { number, maybe } = words
  const { order, passedOver, framework, role, agent } = why
  const isRecipient = (entry: { framework: string; role: string }): boolean =>
    entry.framework === framework && entry.role === role
  const outcome = (entry: { framework: string; role: string }): string => {
    if (isRecipient(entry)) return words.t('got')
    const skipped = passedOver.find((other) => other.framework === entry.framework && other.role === entry.role)
    return skipped ? maybe(`check.${skipped.reason}`, {}, skipped.reason) : words.t('notAsked')
  }
  if (order.length === 0) return <p>{words.t('first')}</p>
  return (
    <Table
      className={styles.table}
      caption={words.t('order')}
      columns={[words.t('name.framework'), words.t('share'), words.t('grants'), words.t('outcome', { agent })]}
    >
      {order.map((entry) => (
        <tr key={`${entry.role} ${entry.framework}`} data-got={isRecipient(entry) || undefined}>
          <th scope="row">
            {frameworkName(entry.framework)} <small>{entry.role}</small>
          </th>
          <td>{number(entry.share)}</td>
          <td>{number(entry.count)}</td>
          <td>{outcome(entry)}</td>
        </tr>
      ))}
    </Table>
  )
}

function OtherAgents({ why }: { readonly why: WhyAgent }): ReactNode {
  const words = useWords('why')
  const { others, framework } = why
  const refusalText = (reason: string | null) =>
    reason === null ? words.t('notVisited') : words.maybe(`check.${reason}`, {}, reason)
  if (others.length === 0) return <p>{words.t('only')}</p>
  const rows = others.map(({ agent, granted, reason }) => (
    <span key={agent}>
      <b>{agent}</b>
      {words.colon}
      {granted === null ? refusalText(reason) : words.t('gotThere', { what: resourcesText(words, granted) })}
    </span>
  ))
  return (
    <>
      <p className="muted">{words.t('agentNote', { framework: frameworkName(framework) })}</p>
      <CappedList rows={rows} />
    </>
  )
}

function OfferExplanation({ offer }: { readonly offer: string }): ReactNode {
  const words = useWords('why')
  const session = useApp().store.getState()
  // A worker replays the scenario (`text`) up to the time `at`. Both are fixed when the tab opens.
  const [text] = useState(() => printScenario(currentBranch(session).document))
  const [at] = useState(Math.floor(shownCursor(session).at))
  const request = useWorkerAnswer({ kind: 'offer', text, at, offer })
  if (request.state === 'asking') return <output className="muted">{words.t('asking')}</output>
  if (request.state === 'failed') return <output className="muted">{words.t('failed', { why: request.why })}</output>
  const { framework: whyFramework, agent: whyAgent } = request.answer
  if (!whyFramework || !whyAgent) return <p>{words.t('unknown')}</p>
  const { run, trigger, stage, role, agent } = whyFramework
  const framework = frameworkName(whyFramework.framework)
  const what = resourcesText(words, whyFramework.resources)
  const triggerText = words.maybe(`trigger.${trigger}`, {}, trigger)
  return (
    <div className="stack">
      <p>
        {words.t('granted', { run: String(run), trigger: triggerText, what, agent, framework, role })}{' '}
        {words.t(`stage${stage}`)}
      </p>
      <h3 className="subheading">{words.t('whyFramework', { framework })}</h3>
      <FrameworkOrder why={whyFramework} />
      <h3 className="subheading">{words.t('whyAgent', { agent })}</h3>
      <OtherAgents why={whyAgent} />
    </div>
  )
}
