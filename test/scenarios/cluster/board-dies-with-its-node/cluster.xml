<cib crm_feature_set="3.20.0" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
      <node id="3" uname="node3"/>
    </nodes>
    <resources>
      <primitive id="board" class="stonith" type="fence_sim"><instance_attributes id="board-instance"><nvpair id="board-pcmk_host_list" name="pcmk_host_list" value="node3"/></instance_attributes><operations><op id="board-mon" name="monitor" interval="60s"/></operations></primitive>
      <primitive id="outlet" class="stonith" type="fence_sim"><instance_attributes id="outlet-instance"><nvpair id="outlet-pcmk_host_list" name="pcmk_host_list" value="node3"/></instance_attributes><operations><op id="outlet-mon" name="monitor" interval="60s"/></operations></primitive>
      <primitive id="app" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="app-meta"><nvpair id="app-migration-threshold" name="migration-threshold" value="3"/></meta_attributes><operations><op id="app-mon" name="monitor" interval="30s"/></operations></primitive>
    </resources>
    <constraints>
      <rsc_location id="home-app" rsc="app" node="node3" score="500"/>
    </constraints>
    <fencing-topology><fencing-level id="first" target="node3" index="1" devices="board"/><fencing-level id="second" target="node3" index="2" devices="outlet"/></fencing-topology>
  </configuration>
  <status/>
</cib>
