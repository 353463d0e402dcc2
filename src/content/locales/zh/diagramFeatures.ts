// Written by `npm run texts`.
import type arrowsEn from '../en/arrows.ts'
import type chapterActionsEn from '../en/chapterActions.ts'
import type chapterLinesEn from '../en/chapterLines.ts'
import type chapterRowsEn from '../en/chapterRows.ts'
import type chaptersEn from '../en/chapters.ts'
import type contestEn from '../en/contest.ts'
import type jsonErrorsEn from '../en/jsonErrors.ts'
import type lossEffectsEn from '../en/lossEffects.ts'
import type overviewEn from '../en/overview.ts'
import type whyEn from '../en/why.ts'
import type { Translation } from '../words.ts'
import arrows from './arrows.ts'
import chapterActions from './chapterActions.ts'
import chapterLines from './chapterLines.ts'
import chapterRows from './chapterRows.ts'
import chapters from './chapters.ts'
import contest from './contest.ts'
import jsonErrors from './jsonErrors.ts'
import lossEffects from './lossEffects.ts'
import overview from './overview.ts'
import why from './why.ts'

export default {
  arrows: arrows satisfies Translation<typeof arrowsEn>,
  chapterActions: chapterActions satisfies Translation<typeof chapterActionsEn>,
  chapterLines: chapterLines satisfies Translation<typeof chapterLinesEn>,
  chapterRows: chapterRows satisfies Translation<typeof chapterRowsEn>,
  chapters: chapters satisfies Translation<typeof chaptersEn>,
  contest: contest satisfies Translation<typeof contestEn>,
  jsonErrors: jsonErrors satisfies Translation<typeof jsonErrorsEn>,
  lossEffects: lossEffects satisfies Translation<typeof lossEffectsEn>,
  overview: overview satisfies Translation<typeof overviewEn>,
  why: why satisfies Translation<typeof whyEn>,
}
