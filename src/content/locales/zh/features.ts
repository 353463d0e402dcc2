// Written by `npm run texts`.
import agentMessages from './agentMessages.ts'
import allocation from './allocation.ts'
import apps from './apps.ts'
import arrows from './arrows.ts'
import bcsMessages from './bcsMessages.ts'
import beside from './beside.ts'
import caption from './caption.ts'
import census from './census.ts'
import chapterActions from './chapterActions.ts'
import chapterLines from './chapterLines.ts'
import chapterRows from './chapterRows.ts'
import chapters from './chapters.ts'
import cluster from './cluster.ts'
import contents from './contents.ts'
import contest from './contest.ts'
import drf from './drf.ts'
import editing from './editing.ts'
import examples from './examples.ts'
import field from './field.ts'
import fixes from './fixes.ts'
import flow from './flow.ts'
import glossary from './glossary.ts'
import jsonErrors from './jsonErrors.ts'
import lab from './lab.ts'
import launchFaults from './launchFaults.ts'
import live from './live.ts'
import loss from './loss.ts'
import lossEffects from './lossEffects.ts'
import machine from './machine.ts'
import marathonMessages from './marathonMessages.ts'
import masterMessages from './masterMessages.ts'
import newApp from './newApp.ts'
import overview from './overview.ts'
import premises from './premises.ts'
import refusals from './refusals.ts'
import reader from './reader.ts'
import result from './result.ts'
import runs from './runs.ts'
import schedulerMessages from './schedulerMessages.ts'
import search from './search.ts'
import service from './service.ts'
import stateMeanings from './stateMeanings.ts'
import stepCaption from './stepCaption.ts'
import steps from './steps.ts'
import timeline from './timeline.ts'
import timers from './timers.ts'
import units from './units.ts'
import why from './why.ts'

export default {
  agentMessages,
  allocation,
  apps,
  arrows,
  bcsMessages,
  beside,
  caption,
  census,
  chapterActions,
  chapterLines,
  chapterRows,
  chapters,
  cluster,
  contents,
  contest,
  drf,
  editing,
  examples,
  field,
  fixes,
  flow,
  glossary,
  jsonErrors,
  lab,
  launchFaults,
  live,
  loss,
  lossEffects,
  machine,
  marathonMessages,
  masterMessages,
  newApp,
  overview,
  premises,
  refusals,
  reader,
  result,
  runs,
  schedulerMessages,
  search,
  service,
  stateMeanings,
  stepCaption,
  steps,
  timeline,
  timers,
  units,
  why,
}
