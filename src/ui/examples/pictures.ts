// Written by `npm run golden`.
import type { ExampleId } from '#content/scenarios/examples.ts'
import type { Picture } from './picture.ts'

// prettier-ignore
export const PICTURES: Readonly<Record<ExampleId, Picture>> = {
  'no-room': {"paths":{"empty":"M0 0H62V24H0zM67 0H129V24H67zM134 0H196V24H134z","owner-1":"M1 1H38V23H1zM68 1H105V23H68zM135 1H172V23H135z","unplaced":"M201 0H240V24H201z"},"signAt":92,"figure":{"kind":"running","count":3,"other":4}},
  'slow-start': {"paths":{"empty":"M0 0H240V24H0z","waiting":"M35 0H240V24H35z","failure":"M100 0H101V24H100zM165 0H166V24H165zM230 0H231V24H230z"},"signAt":15,"figure":{"kind":"killed","count":3,"other":0}},
  'crash-loop': {"paths":{"empty":"M0 0H240V24H0z","waiting":"M30 0H187V24H30z","owner-1":"M187 0H240V24H187z","failure":"M31 0H32V24H31zM38 0H39V24H38zM42 0H43V24H42zM47 0H48V24H47zM52 0H53V24H52zM57 0H58V24H57zM63 0H64V24H63zM68 0H69V24H68zM73 0H74V24H73zM78 0H79V24H78zM83 0H84V24H83zM88 0H89V24H88zM94 0H95V24H94zM105 0H106V24H105zM115 0H116V24H115zM126 0H127V24H126zM136 0H137V24H136zM146 0H147V24H146zM158 0H159V24H158zM171 0H172V24H171z"},"signAt":13,"figure":{"kind":"failures","count":20,"other":0}},
  'rolling-upgrade': {"paths":{"empty":"M0 0H240V24H0z","owner-1":"M0 0H30V24H0zM30 6H72V24H30zM72 6H114V24H72zM114 6H156V24H114zM156 6H198V24H156zM198 0H240V24H198z","missing":"M30 0H72V6H30zM72 0H114V6H72zM114 0H156V6H114zM156 0H198V6H156z","newer":"M72 18H240V24H72zM114 12H240V18H114zM156 6H240V12H156zM198 0H240V6H198z"},"signAt":13,"figure":{"kind":"fewest","count":3,"other":4}},
  'fair-shares': {"paths":{"empty":"M0 0H240V24H0z","owner-1":"M1 1H26V23H1zM28 1H52V23H28zM54 1H79V23H54z","owner-2":"M81 1H159V23H81zM161 1H239V23H161z"},"signAt":33,"figure":{"kind":"split","count":3,"other":2}},
  'weights': {"paths":{"empty":"M0 0H240V24H0z","owner-1":"M1 1H19V23H1zM21 1H39V23H21zM41 1H59V23H41zM61 1H79V23H61zM81 1H99V23H81zM101 1H119V23H101zM121 1H139V23H121zM141 1H159V23H141z","owner-2":"M161 1H179V23H161zM181 1H199V23H181zM201 1H219V23H201zM221 1H239V23H221z"},"signAt":67,"figure":{"kind":"split","count":8,"other":4}},
  'declined-offers': {"paths":{"empty":"M0 0H240V24H0z","waiting":"M100 0H198V24H100z","owner-1":"M198 0H240V24H198z"},"signAt":13,"figure":{"kind":"waits","count":18,"other":0}},
  'held-offers': {"paths":{"empty":"M0 0H240V24H0z","waiting":"M35 0H240V24H35z"},"signAt":15,"figure":{"kind":"running","count":0,"other":3}},
  'dead-host': {"paths":{"empty":"M0 0H240V24H0z","owner-1":"M0 0H30V24H0zM198 0H240V24H198z","missing":"M30 0H198V24H30z"},"signAt":13,"figure":{"kind":"down","count":86,"other":0}},
  'spread-out': {"paths":{"empty":"M0 0H240V24H0z","owner-1":"M0 0H30V24H0zM30 16H198V24H30zM198 0H240V24H198z","missing":"M30 0H198V16H30z"},"signAt":13,"figure":{"kind":"fewest","count":1,"other":3}},
  'short-partition': {"paths":{"empty":"M0 0H240V24H0z","owner-1":"M0 12H93V24H0zM93 12H198V24H93zM198 12H240V24H198z","duplicate":"M93 0H198V12H93z"},"signAt":13,"figure":{"kind":"duplicates","count":3,"other":0}},
  'scheduler-crash': {"paths":{"empty":"M0 0H240V24H0z","owner-1":"M0 0H240V24H0z"},"signAt":13,"figure":{"kind":"neverDown","count":0,"other":0}},
}
