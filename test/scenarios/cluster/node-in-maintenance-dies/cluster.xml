<cib crm_feature_set="3.20.0" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
      <node id="3" uname="node3"/>
    </nodes>
    <resources>
      <primitive id="fence" class="stonith" type="fence_sim">
        <instance_attributes id="fence-ia">
          <nvpair id="fence-hosts" name="pcmk_host_list" value="node1 node2 node3"/>
        </instance_attributes>
      </primitive>
      <clone id="p-clone"><meta_attributes id="p-m"><nvpair id="p-m-p" name="promotable" value="true"/></meta_attributes><primitive id="p" class="ocf" provider="pacemaker" type="Stateful"><operations><op id="p-monitor-7sPromoted" name="monitor" interval="7s" role="Promoted"/><op id="p-monitor-11sUnpromoted" name="monitor" interval="11s" role="Unpromoted"/></operations></primitive></clone>
    </resources>
    <constraints>
      <rsc_location id="loc-p" rsc="p-clone"><rule id="loc-p-r" role="Promoted" score="100"><expression id="loc-p-e" attribute="#uname" operation="defined"/></rule></rsc_location>
      <rsc_location id="loc-p1" rsc="p-clone" role="Promoted" node="node1" score="50"/>
    </constraints>
  </configuration>
  <status/>
</cib>
