/**
 * An OCF agent that notes its starts and stops in `folder`/actions. An action fails while there is a
 * file fail-ACTION-RESOURCE in that folder, and waits while there is one named hold-ACTION-RESOURCE.
 */
export function switchableAgent(folder: string): string {
  return `#!/bin/sh
name=\${OCF_RESOURCE_INSTANCE%:*} node=$OCF_RESKEY_CRM_meta_on_node
case $1 in start | stop) echo "$1 $name $node" >>"${folder}/actions" ;; esac
while [ -e "${folder}/hold-$1-$name" ]; do sleep 0.2; done
[ -e "${folder}/fail-$1-$name" ] && exit 1
state="${folder}/runs-$name-$node"
case $1 in
start) touch "$state" ;;
stop) rm -f "$state" ;;
monitor) [ -e "$state" ] || exit 7 ;;
meta-data) echo '<resource-agent name="svc"><version>1.1</version><parameters><parameter name="word"><longdesc lang="en"/><shortdesc lang="en"/><content type="string"/></parameter></parameters><actions><action name="start" timeout="60s"/><action name="stop" timeout="60s"/></actions></resource-agent>' ;;
esac
`;
}
