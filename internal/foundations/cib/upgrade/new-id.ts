/** Prefix of every id that the upgrade makes up. */
export const NEW_ID = "pcmk__3_10_upgrade-";
