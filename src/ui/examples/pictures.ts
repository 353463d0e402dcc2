// Written by `npm run golden`.
import type { ExampleId } from '#content/scenarios/examples.ts'
import type { Picture } from './picture.ts'

// prettier-ignore
export const PICTURES: Readonly<Record<ExampleId, Picture>> = {
  'no-room': {"paths":{"empty":"M0 0H62V24H0zM67 0H129V24H67zM134 0H196V24H134z","owner-1":"M1 1H38V23H1zM68 1H105V23H68zM135 1H172V23H135z","unplaced":"M201 0H240V24H201z"},"signAt":92,"figure":{"kind":"running","count":3,"other":4}},
  'slow-start': {"paths":{"empty":"M0 0H240V24H0z","waiting":"M21 0H240V24H21z","failure":"M91 0H92V24H91zM160 0H161V24H160zM230 0H231V24H230z"},"signAt":9,"figure":{"kind":"killed","count":3,"other":0}},
  'crash-loop': {"paths":{"empty":"M0 0H240V24H0z","waiting":"M18 0H184V24H18z","owner-1":"M184 0H240V24H184z","failure":"M19 0H20V24H19zM26 0H27V24H26zM30 0H31V24H30zM36 0H37V24H36zM41 0H42V24H41zM47 0H48V24H47zM52 0H53V24H52zM58 0H59V24H58zM63 0H64V24H63zM69 0H70V24H69zM74 0H75V24H74zM80 0H81V24H80zM85 0H86V24H85zM97 0H98V24H97zM108 0H109V24H108zM119 0H120V24H119zM130 0H131V24H130zM141 0H142V24H141zM153 0H154V24H153zM167 0H168V24H167z"},"signAt":7,"figure":{"kind":"failures","count":20,"other":0}},
  'rolling-upgrade': {"paths":{"empty":"M0 0H240V24H0z","owner-1":"M0 0H18V24H0zM18 6H62V24H18zM62 6H107V24H62zM107 6H151V24H107zM151 6H196V24H151zM196 0H240V24H196z","missing":"M18 0H62V6H18zM62 0H107V6H62zM107 0H151V6H107zM151 0H196V6H151z","newer":"M62 18H240V24H62zM107 12H240V18H107zM151 6H240V12H151zM196 0H240V6H196z"},"signAt":7,"figure":{"kind":"fewest","count":3,"other":4}},
  'fair-shares': {"paths":{"empty":"M0 0H240V24H0z","owner-1":"M1 1H26V23H1zM28 1H52V23H28zM54 1H79V23H54z","owner-2":"M81 1H159V23H81zM161 1H239V23H161z"},"signAt":33,"figure":{"kind":"split","count":3,"other":2}},
  'weights': {"paths":{"empty":"M0 0H240V24H0z","owner-1":"M1 1H19V23H1zM21 1H39V23H21zM41 1H59V23H41zM61 1H79V23H61zM81 1H99V23H81zM101 1H119V23H101zM121 1H139V23H121zM141 1H159V23H141z","owner-2":"M161 1H179V23H161zM181 1H199V23H181zM201 1H219V23H201zM221 1H239V23H221z"},"signAt":67,"figure":{"kind":"split","count":8,"other":4}},
  'declined-offers': {"paths":{"empty":"M0 0H240V24H0z","waiting":"M92 0H195V24H92z","owner-1":"M195 0H240V24H195z"},"signAt":7,"figure":{"kind":"waits","count":18,"other":0}},
  'held-offers': {"paths":{"empty":"M0 0H240V24H0z","waiting":"M21 0H240V24H21z"},"signAt":9,"figure":{"kind":"running","count":0,"other":3}},
  'dead-host': {"paths":{"empty":"M0 0H240V24H0z","owner-1":"M0 0H18V24H0zM195 8H196V24H195zM196 0H240V24H196z","missing":"M18 0H195V24H18zM195 0H196V8H195z"},"signAt":7,"figure":{"kind":"down","count":86,"other":0}},
  'spread-out': {"paths":{"empty":"M0 0H240V24H0z","owner-1":"M0 0H18V24H0zM18 16H196V24H18zM196 0H240V24H196z","missing":"M18 0H196V16H18z"},"signAt":7,"figure":{"kind":"fewest","count":1,"other":3}},
  'short-partition': {"paths":{"empty":"M0 0H240V24H0z","owner-1":"M0 12H84V24H0zM84 12H195V24H84zM195 12H240V24H195z","duplicate":"M84 0H195V12H84z"},"signAt":7,"figure":{"kind":"duplicates","count":3,"other":0}},
  'scheduler-crash': {"paths":{"empty":"M0 0H240V24H0z","owner-1":"M0 0H240V24H0z"},"signAt":7,"figure":{"kind":"neverDown","count":0,"other":0}},
}
