/** The head of a lesson's card: title, progress, menu. */
import { documentText } from '#content/locales/documentText.ts'
import { restartLesson, endLesson } from '#features/lessons/store/learning/lessonOpening.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { commandById, runCommand } from '#store/commands/commands.ts'
import { openDialog } from '#store/session/openPanels.ts'
import type { ReactNode } from 'react'
import { IconButton } from '#ui/widgets/Button.tsx'
import { type MenuAction, MenuButton, type MenuGroup } from '#ui/widgets/Menu.tsx'
import { useApp, useSession, useWords } from '#ui/widgets/context.ts'
import styles from './lesson.module.css'

export function LessonHead({ lesson, part }: { readonly lesson: Lesson; readonly part: number }): ReactNode {
  const app = useApp()
  const { t, lang } = useWords('lessons')
  const entry = (id: string): MenuAction => ({ label: t(commandById(id).name), run: () => runCommand(app, id) })
  const save = (): void => void import('#ui/panels/share/dialog/savePicture.ts').then((it) => it.saveDiagram(app))
  const menuGroups = (): readonly MenuGroup[] => [
    { items: [entry('handout'), entry('present'), entry('editLesson')] },
    {
      items: [
        { label: t('keep'), run: save },
        { label: t('share'), run: () => openDialog(app.panels, 'share') },
      ],
    },
    { items: [{ label: t('lesson.again'), run: () => void restartLesson(app, lesson) }] },
  ]
  const isEmbedded = useSession((session) => session.embed)
  const title = documentText(lesson.title, lang)
  const parts = [...lesson.parts.keys()]
  return (
    <div className={styles.head}>
      <h2 className="grow">{title || t('lesson.title')}</h2>
      {parts.length > 1 ? (
        <p className={styles.dots}>
          <span className="unseen">{t('lesson.step', { n: part + 1, of: parts.length })}</span>
          {parts.map((k) => (
            <i key={k} aria-hidden="true" data-state={k === part ? 'current' : k < part ? 'done' : 'ahead'} />
          ))}
        </p>
      ) : null}
      <div className={styles.tools}>
        {isEmbedded ? null : <MenuButton groups={menuGroups} trigger={<IconButton icon="more" label={t('menu')} />} />}
        <IconButton icon="cross" label={t('lesson.close')} onClick={() => endLesson(app)} />
      </div>
    </div>
  )
}
