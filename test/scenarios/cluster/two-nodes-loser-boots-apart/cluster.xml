<cib crm_feature_set="3.20.0" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="options"><nvpair id="delay" name="priority-fencing-delay" value="12s"/></cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
    </nodes>
    <resources>
      <primitive id="fence" class="stonith" type="fence_sim">
        <instance_attributes id="fence-ia">
          <nvpair id="fence-hosts" name="pcmk_host_list" value="node1 node2"/>
        </instance_attributes>
      </primitive>
      <primitive id="d1" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="d1-meta"><nvpair id="d1-priority" name="priority" value="10"/></meta_attributes></primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-d1-node2" rsc="d1" node="node2" score="100"/>
    </constraints>
  </configuration>
  <status/>
</cib>
