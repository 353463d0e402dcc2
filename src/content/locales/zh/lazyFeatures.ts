// Written by `npm run texts`.
import board from './board.ts'
import challenge from './challenge.ts'
import chartWords from './chartWords.ts'
import changes from './changes.ts'
import compare from './compare.ts'
import decide from './decide.ts'
import delivery from './delivery.ts'
import dialogs from './dialogs.ts'
import editor from './editor.ts'
import explain from './explain.ts'
import gallery from './gallery.ts'
import handout from './handout.ts'
import importing from './import.ts'
import inspector from './inspector.ts'
import lessonEditor from './lessonEditor.ts'
import lessons from './lessons.ts'
import loadErrors from './loadErrors.ts'
import logs from './logs.ts'
import operate from './operate.ts'
import presentation from './presentation.ts'
import privacy from './privacy.ts'
import requests from './requests.ts'
import scale from './scale.ts'
import share from './share.ts'
import simplifications from './simplifications.ts'
import story from './story.ts'
import submit from './submit.ts'
import sweep from './sweep.ts'
import warnings from './warnings.ts'
import whatIf from './whatIf.ts'
import work from './work.ts'

export default {
  board,
  challenge,
  chartWords,
  changes,
  compare,
  decide,
  delivery,
  dialogs,
  editor,
  explain,
  gallery,
  handout,
  import: importing,
  inspector,
  lessonEditor,
  lessons,
  loadErrors,
  logs,
  operate,
  presentation,
  privacy,
  requests,
  scale,
  share,
  simplifications,
  story,
  submit,
  sweep,
  warnings,
  whatIf,
  work,
}
