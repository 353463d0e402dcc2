/** Gallery of real incidents: each with its story, and links to a run that shows it and to a run with the fix. */
import { GALLERY_TEXTS } from '#content/locales/features/gallery.ts'
import type { Both, Incident, RecordSelector } from '#content/gallery/incident.ts'
import { INCIDENT_GROUPS, INCIDENTS } from '#content/gallery/index.ts'
import { findRecord } from '#derive/search/findRecord.ts'
import { applyPatch } from '#model/patch.ts'
import { encodeLink } from '#model/link/encode.ts'
import { positionOf } from '#model/link/moment.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { deflate } from '#store/links/deflate.ts'
import { SideRuns } from '#store/simulator/sideRuns.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { type ReactNode, useEffect, useState } from 'react'
import { useApp, useWords } from '../../../widgets/context.ts'
import { DialogFrame } from '../../../widgets/DialogFrame.tsx'
import styles from './gallery.module.css'
import { Small } from './Small.tsx'
import { thumbnail, type Thumbnail } from './thumbnail.ts'

interface Prepared {
  readonly picture: Thumbnail
  readonly shows: string | null
  readonly cures: string | null
}

async function linkTo(document: ScenarioDocument, trace: TraceStore, moment: RecordSelector): Promise<string | null> {
  const ordinal = findRecord(trace, moment)
  const position = ordinal < 0 ? null : positionOf(trace, ordinal)
  const link = await encodeLink({ document, base: null, position }, deflate)
  return link.ok ? link.value : null
}

async function prepared(runs: SideRuns, { document, cure, opens, opensCure }: Incident): Promise<Prepared | null> {
  const patched = applyPatch(document, cure)
  const trace = await runs.run(document)
  if (!trace || !patched.ok) return null
  const cured = patched.value as ScenarioDocument
  const cureTrace = await runs.run(cured)
  return {
    picture: thumbnail(trace, document, findRecord(trace, opens)),
    shows: await linkTo(document, trace, opens),
    cures: cureTrace ? await linkTo(cured, cureTrace, opensCure) : null,
  }
}

/** Simulates the incidents one after the other while the gallery is open; each appears when it is ready. */
function usePrepared(): ReadonlyMap<string, Prepared> {
  const { makeWorker } = useApp()
  const [done, setDone] = useState<ReadonlyMap<string, Prepared>>(new Map())
  useEffect(() => {
    const runs = new SideRuns(makeWorker)
    let wanted = true
    const work = async (): Promise<void> => {
      for (const incident of INCIDENTS) {
        const one = await prepared(runs, incident)
        if (!wanted) return
        if (one) setDone((before) => new Map(before).set(incident.id, one))
      }
    }
    void work()
    return () => {
      wanted = false
      runs.stop()
    }
  }, [makeWorker])
  return done
}

function Card({ incident, one }: { readonly incident: Incident; readonly one: Prepared | undefined }): ReactNode {
  const { panels } = useApp()
  const { t, colon, documentLang: lang } = useWords(GALLERY_TEXTS)
  const said = (text: Both): string => text[lang]
  const close = (): void => closeDialog(panels)
  const title = said(incident.title)
  return (
    <li className={styles.card}>
      <Small picture={one?.picture} />
      <div className={styles.words}>
        <h3>{title}</h3>
        <p>{said(incident.story)}</p>
        {one ? null : <p className={styles.source}>{t('gallery.preparing')}</p>}
        {one?.shows ? (
          <p className={styles.links}>
            <a href={one.shows} onClick={close} aria-label={`${t('gallery.shows')}${colon}${title}`}>
              {t('gallery.shows')}
            </a>
          </p>
        ) : null}
        <details>
          <summary>{t('gallery.look')}</summary>
          <p>{said(incident.look)}</p>
          <p>
            <b>{t('gallery.cure')}</b> {said(incident.cureText)}
          </p>
          {one?.cures ? (
            <p className={styles.links}>
              <a href={one.cures} onClick={close} aria-label={`${t('gallery.cures')}${colon}${title}`}>
                {t('gallery.cures')}
              </a>
            </p>
          ) : null}
          <p className={styles.source}>
            {t('gallery.source')}
            {colon}
            {incident.sources.join(', ')}
          </p>
        </details>
      </div>
    </li>
  )
}

export function Gallery(): ReactNode {
  const { t, documentLang: lang } = useWords(GALLERY_TEXTS)
  const done = usePrepared()
  return (
    <DialogFrame title={t('gallery.title')} size="wide">
      <p className={styles.source}>{t('gallery.note')}</p>
      {INCIDENT_GROUPS.map(({ asks, incidents }) => (
        <section key={asks.en} aria-label={asks[lang]}>
          <h2 className={styles.asks}>{asks[lang]}</h2>
          <ul className={styles.list} aria-busy={incidents.some(({ id }) => !done.has(id))}>
            {incidents.map((incident) => (
              <Card key={incident.id} incident={incident} one={done.get(incident.id)} />
            ))}
          </ul>
        </section>
      ))}
    </DialogFrame>
  )
}
