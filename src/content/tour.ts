/** The stops of the tour, in order. The first is shown at a first visit. The texts are in `locales/<lang>/tour.ts`. */
export const TOUR = ['what', 'play', 'lanes', 'offers', 'act', 'why', 'share'] as const
export type TourStop = (typeof TOUR)[number]
