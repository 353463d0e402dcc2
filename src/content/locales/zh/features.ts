// Written by `npm run texts`.
import agentMessages from './agentMessages.ts'
import allocation from './allocation.ts'
import apps from './apps.ts'
import arrows from './arrows.ts'
import bcsMessages from './bcsMessages.ts'
import beside from './beside.ts'
import caption from './caption.ts'
import challenge from './challenge.ts'
import chapterActions from './chapterActions.ts'
import chapterLines from './chapterLines.ts'
import chapterRows from './chapterRows.ts'
import chapters from './chapters.ts'
import chartWords from './chartWords.ts'
import cluster from './cluster.ts'
import compare from './compare.ts'
import contents from './contents.ts'
import contest from './contest.ts'
import decide from './decide.ts'
import delivery from './delivery.ts'
import dialogs from './dialogs.ts'
import drf from './drf.ts'
import editing from './editing.ts'
import editor from './editor.ts'
import examples from './examples.ts'
import explain from './explain.ts'
import field from './field.ts'
import fixes from './fixes.ts'
import gallery from './gallery.ts'
import glossary from './glossary.ts'
import handout from './handout.ts'
import importing from './import.ts'
import inspector from './inspector.ts'
import jsonErrors from './jsonErrors.ts'
import lab from './lab.ts'
import launchFaults from './launchFaults.ts'
import lessonEditor from './lessonEditor.ts'
import lessons from './lessons.ts'
import live from './live.ts'
import loadErrors from './loadErrors.ts'
import logs from './logs.ts'
import loss from './loss.ts'
import lossEffects from './lossEffects.ts'
import machine from './machine.ts'
import marathonMessages from './marathonMessages.ts'
import masterMessages from './masterMessages.ts'
import newApp from './newApp.ts'
import operate from './operate.ts'
import overview from './overview.ts'
import premises from './premises.ts'
import presentation from './presentation.ts'
import privacy from './privacy.ts'
import refusals from './refusals.ts'
import result from './result.ts'
import runs from './runs.ts'
import scale from './scale.ts'
import schedulerMessages from './schedulerMessages.ts'
import search from './search.ts'
import share from './share.ts'
import simplifications from './simplifications.ts'
import stateMeanings from './stateMeanings.ts'
import stepCaption from './stepCaption.ts'
import steps from './steps.ts'
import story from './story.ts'
import submit from './submit.ts'
import sweep from './sweep.ts'
import timeline from './timeline.ts'
import timers from './timers.ts'
import units from './units.ts'
import warnings from './warnings.ts'
import whatIf from './whatIf.ts'
import why from './why.ts'
import work from './work.ts'

export default {
  agentMessages,
  allocation,
  apps,
  arrows,
  bcsMessages,
  beside,
  caption,
  challenge,
  chapterActions,
  chapterLines,
  chapterRows,
  chapters,
  chartWords,
  cluster,
  compare,
  contents,
  contest,
  decide,
  delivery,
  dialogs,
  drf,
  editing,
  editor,
  examples,
  explain,
  field,
  fixes,
  gallery,
  glossary,
  handout,
  import: importing,
  inspector,
  jsonErrors,
  lab,
  launchFaults,
  lessonEditor,
  lessons,
  live,
  loadErrors,
  logs,
  loss,
  lossEffects,
  machine,
  marathonMessages,
  masterMessages,
  newApp,
  operate,
  overview,
  premises,
  presentation,
  privacy,
  refusals,
  result,
  runs,
  scale,
  schedulerMessages,
  search,
  share,
  simplifications,
  stateMeanings,
  stepCaption,
  steps,
  story,
  submit,
  sweep,
  timeline,
  timers,
  units,
  warnings,
  whatIf,
  why,
  work,
}
