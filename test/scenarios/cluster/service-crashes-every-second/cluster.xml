<cib crm_feature_set="3.20.0" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
    </nodes>
    <resources>
      <primitive id="fence" class="stonith" type="fence_sim"><instance_attributes id="fence-instance"><nvpair id="fence-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/></instance_attributes></primitive>
      <primitive id="app" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="app-meta"><nvpair id="app-migration-threshold" name="migration-threshold" value="3"/></meta_attributes><operations><op id="app-mon" name="monitor" interval="30s"/></operations></primitive>
    </resources>
    <constraints>
      <rsc_location id="home-app" rsc="app" node="node2" score="500"/>
    </constraints>
  </configuration>
  <status/>
</cib>
