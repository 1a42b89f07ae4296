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
      <clone id="web-clone"><primitive id="web" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="web-meta"><nvpair id="web-health-check" name="health-check" value="http://localhost/"/><nvpair id="web-move-after-failures" name="move-after-failures" value="3"/><nvpair id="web-failure-timeout" name="failure-timeout" value="10min"/></meta_attributes><operations><op id="web-mon" name="monitor" interval="10s"/><op id="web-start" name="start" interval="0" timeout="100s"/></operations></primitive></clone>
      <primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="address-instance"><nvpair id="address-ip" name="ip" value="192.0.2.80"/></instance_attributes><meta_attributes id="address-meta"><nvpair id="address-follow-network" name="follow-network" value="true"/><nvpair id="address-move-after-failures" name="move-after-failures" value="3"/><nvpair id="address-failure-timeout" name="failure-timeout" value="10min"/></meta_attributes></primitive>
    </resources>
    <constraints>
      <rsc_colocation id="with" rsc="address" with-rsc="web-clone" score="INFINITY"/>
    </constraints>
    <rsc_defaults><meta_attributes id="defaults-meta"><nvpair id="defaults-resource-stickiness" name="resource-stickiness" value="100"/></meta_attributes></rsc_defaults>
  </configuration>
  <status/>
</cib>
