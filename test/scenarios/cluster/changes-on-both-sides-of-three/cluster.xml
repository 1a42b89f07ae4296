<cib crm_feature_set="3.20.0" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
      <node id="3" uname="node3"/>
    </nodes>
    <resources>
      <primitive id="fence" class="stonith" type="fence_sim"><instance_attributes id="fence-instance"><nvpair id="fence-pcmk_host_list" name="pcmk_host_list" value="node1 node2 node3"/></instance_attributes></primitive>
      <primitive id="app" class="ocf" provider="pacemaker" type="Dummy"></primitive>
    </resources>
    <constraints/>
  </configuration>
  <status/>
</cib>
