/** What Pacemaker's daemon passes on when sbd signs on to the CIB and asks for a sign of life. */
export function sbdWords(name = "sbd:pcmk", user = "root"): string[] {
  const head = 'lrmd_ipc_proxy lrmd_remote_msg_type="notify" lrmd_ipc_session="s"';
  const request = (op: string): string =>
    `<${head} lrmd_ipc_op="request" lrmd_ipc_client="c" lrmd_ipc_user="${user}" lrmd_ipc_msg_id="1"
      lrmd_ipc_msg_flags="0"><lrmd_ipc_msg><cib_command ${op}/></lrmd_ipc_msg></lrmd_ipc_proxy>`;
  return [
    `<${head} lrmd_ipc_op="new" lrmd_ipc_server="cib_ro"/>`,
    request(`cib_op="register" cib_clientname="${name}"`),
    request('cib_op="noop"'),
  ];
}
