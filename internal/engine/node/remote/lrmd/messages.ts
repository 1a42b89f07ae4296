/** Pacemaker's remote protocol: the requests of a cluster node, and what a daemon sends to it. */
import { z } from "zod";
import { OpStatus } from "../../../executor/mod.ts";
import { type MessageOf, message } from "../../message-schema.ts";
import { integer, orZero, word } from "./xml.ts";

export const PROTOCOL_VERSION = "1.2";

/** Negative errno, as replies have it. */
export const Rc = {
  ok: 0,
  denied: -13,
  unknownResource: -19,
  invalid: -22,
  full: -28,
  protocol: -71,
  unsupported: -95,
  inProgress: -115,
} as const;

const resource = { lrmd_rsc_id: word.min(1) };
const recurring = { ...resource, lrmd_rsc_action: word, lrmd_rsc_interval: orZero };
const operation = z.object({
  ...recurring,
  lrmd_timeout: orZero,
  lrmd_rsc_start_delay: orZero,
  lrmd_rsc_userdata_str: word.default(""),
});
export type OperationFields = z.output<typeof operation>;

const session = { lrmd_ipc_session: word };

/** `key`: whoever has passed the TLS handshake. `driver`: of those, the last to register as provider. */
export const LRMD_REQUESTS = [
  message("register", "key", "A client says who it is", {
    lrmd_clientname: word.default(""),
    lrmd_protocol_version: word.default(""),
    lrmd_is_ipc_provider: word.default("false"),
  }),
  message("lrmd_rsc_poke", "key", "Asks for a sign of life", {}),
  message("lrmd_rsc_info", "key", "Which agent a resource has", resource),
  message("lrmd_get_recurring", "key", "The resources and their recurring operations", {
    lrmd_rsc_id: word.optional(),
  }),
  message("lrmd_rsc_register", "driver", "Names a resource's agent", {
    ...resource,
    lrmd_class: word,
    lrmd_provider: word.optional(),
    lrmd_type: word,
  }),
  message("lrmd_rsc_unregister", "driver", "Forgets a resource", resource),
  message("lrmd_rsc_exec", "driver", "Runs an operation", {
    ...operation.shape,
    /** muster counts the calls of a node's history itself. */
    muster_callid: integer.optional(),
  }),
  message("lrmd_rsc_cancel", "driver", "Ends a recurring operation", recurring),
  message("lrmd_check", "driver", "Tells whether the cluster counts on a watchdog here", {
    lrmd_watchdog: word.default("0"),
  }),
  message("ipc_fwd", "driver", "For a tool's session, or the answer to shutdown_req", {
    lrmd_ipc_op: z.enum(["response", "event", "destroy", "shutdown_ack", "shutdown_nack"]),
    lrmd_ipc_session: word.default(""),
  }),
  message("muster", "driver", "Carries a message for which Pacemaker has no words", {}),
];

/** `key`: the daemon that this node connected to. `tool`: then as a request of the proxy. */
export const LRMD_NEWS = [
  message("reply", "key", "The answer to a request", {
    lrmd_remote_msg_id: integer,
    lrmd_rc: orZero,
    node_start_state: word.optional(),
  }),
  message("lrmd_rsc_exec", "key", "An operation ended", {
    ...operation.shape,
    lrmd_exec_rc: integer,
    lrmd_exec_op_status: integer.pipe(z.enum(OpStatus).catch(OpStatus.ERROR)),
    lrmd_rsc_exit_reason: z.string().default(""),
    lrmd_rsc_output: z.string().default(""),
    lrmd_run_time: orZero,
    lrmd_rcchange_time: orZero,
    lrmd_exec_time: orZero,
    lrmd_queue_time: orZero,
  }),
  message("new", "key", "A tool there connects", { ...session, lrmd_ipc_server: word }),
  message("request", "tool", "A tool there asks", {
    ...session,
    lrmd_ipc_user: word.min(1),
    lrmd_ipc_client: word.default(""),
    lrmd_ipc_msg_id: orZero,
    lrmd_ipc_msg_flags: orZero,
  }),
  message("destroy", "key", "A tool there went away", session),
  message("shutdown_req", "key", "That node is to be emptied and shut down", {}),
  message("muster", "key", "Carries a message for which Pacemaker has no words", {}),
];

export type LrmdRequest<K = string> = Extract<MessageOf<typeof LRMD_REQUESTS>, { kind: K }>;
export type LrmdNews<K = string> = Extract<MessageOf<typeof LRMD_NEWS>, { kind: K }>;
