/** Shared moments of each kind, without the sender's words. */

/** /billing has 2 of 3 instances: /search holds the memory of the only host that its constraint allows. */
export const WAIT =
  '#/d/pZI9T8MwEIb_CnpnVzhJxYc7dWBgAMHQqcrgpm56any2fA6oqvLfURqE6Ibo-Fq-x8_d-YQPl4QCwxQKmXLnYPDW2WObQs9bKNjWcRaY9Qm0hZnyrIBCchL61DiBQRN7MfOFd97M9ePdIoaUxayrQms9q0qtdY1BXSDK6xHVfxC1wi5Z7z5DOkx9HYhHprfJ5n1gqOmNnzyW2CZT4Om-zS8CM0K1wjbAQPqNp7yMEb_gl0gbI8y3_a04m5o9FBo_ZumcizfEO2LKx_E49nJeiXceptL3pQKxZMvnRothHMSkUV6hsaGuI27_6lHq-cOFR6XQBJacLE1_ZI19kMzWOyisXp_fV0-o62Gohy8?v=1&at=1624&t=80000&n=allocationInterval&view=overview'
/** All three instances of /shop were on a host that has lost power. */
export const OUTAGE =
  '#/d/pZHNbsIwEIRfpZqzUZ2fVupy4gGqckcc3MQBi_hHXhuEUN69MmmrcG2PY-18nt254awjG-9AlUAyadQgbEd1PUSfXQ8BddAuMWh3g-lBs15VEIiafY6dZhC6kJnatdWWWvn2ug4-JqZdU0kpV00tpdxjEg-I-v-I5i-IvcAQldUXH0_zXifjCtOqqNLRO4j5j19dLKpLxrt5XqV3BhWoFOg9CJw_rUmbELCAPyJVCKDv9M989GW0s0XxqHV4Mm4wzqRreQ6Z74VYbUEvVS1gHCfl7ls2U7nCnKFeZAj-ouPHMPx0tuiqLJBdMmPxtMUjpy8?v=1&at=4551&t=400000&n=until&view=overview'
export const WHAT_IF = `${OUTAGE}&sel=what-if:missedPings@3`
/** Step 4 of a launch, with the state machines open. */
export const MACHINES = '#/s/docker-app?v=1&at=435&t=13000&n=until&panel=machines&view=overview&sel=ev:162.step'
/** A host loses power, on which 6 of 12 apps have instances. */
export const TWELVE_APPS =
  '#/d/pZXPcsIgEMbfZc-0hmit4qkP0OkDdHoguCpjgJQ_enDy7oVEO_EYOCU7Wb7f8kF2b3BB66TRwCgBfkTtHbDvG8g9sDEGAsKE-GRrAhadCVZgTALRBcc2O4WKbei2hv6HwMFyhVdjz6PKWeqko7jl_hQhZNT9j9MSLnzkj_ncf8aXt6qqCOxNzHShUdJ_dB1MtJ8VefzI7gUvrtikelUKXhcO7QVTHCsdNhhrjfK0jnVo57keNkL7njzQ63w07-RsdD1Bv-ejHXIrTrPpywl9k09vZNtKfSzyfZuPF9z6IuNpVXDowZf5Tmk-XHHZFrlO63y4VLE7uDLjl_l4i52xfj7_yftVPv83YMAy8wvanODiNJ_-5H1Jp9srqYucX01-uc5c0X4dDnCfP4-580KH8RAnj2zTmnRXq6r_Aw?v=1&at=7652&t=200000&n=until&view=overview'
