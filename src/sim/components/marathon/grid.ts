import type { SimTime } from '#base/units.ts'

/** The first instant after `now` that is `start` or whole intervals after it. */
export function nextPeriodicTick(now: SimTime, start: SimTime, interval: number): SimTime {
  return now < start ? start : start + (Math.floor((now - start) / interval) + 1) * interval
}
