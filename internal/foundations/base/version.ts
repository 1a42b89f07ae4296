/** What we are, and the releases whose behaviour we reproduce. */
export const VERSION = "0.8.0";
export const PACEMAKER_VERSION = "3.0.0";
export const CRM_FEATURE_SET = "3.20.0";
/** That of Pacemaker 3.0.2: all that a CIB of this feature set can say is known here. */
export const NEWEST_KNOWN_FEATURE_SET = "3.20.5";
export const PCS_VERSION = "0.12.0";
export const COROSYNC_VERSION = "3.1.9";
