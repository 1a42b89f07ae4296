<cib crm_feature_set="3.20.0" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1700000000">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="n1"/>
    </nodes>
    <resources>
      <primitive id="fencer" class="stonith" type="fence_dummy"/>
      <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
    </resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="1699980000" crmd="1699980001" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="guest" class="ocf" provider="pacemaker" type="remote" container="vm">
            <lrm_rsc_op id="guest_last_0" operation="start" operation_key="guest_start_0" interval="0" call-id="1" rc-code="0" op-status="0" last-rc-change="1699990000" crm_feature_set="3.20.0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000"/>
            <lrm_rsc_op id="guest_last_failure_0" operation="monitor" operation_key="guest_monitor_30000" interval="30000" call-id="2" rc-code="1" op-status="4" last-rc-change="1699990000" crm_feature_set="3.20.0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="4:1;1:1:0:00000000-0000-0000-0000-000000000000"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="guest" uname="guest" remote_node="true"/>
  </status>
</cib>
