<transition_graph cluster-delay="60s" stonith-timeout="60s" failed-stop-offset="INFINITY" failed-start-offset="INFINITY" batch-limit="0" transition_id="1">
  <synapse id="0">
    <action_set>
      <rsc_op id="6" operation="start" operation_key="fencer_start_0" on_node="n1" on_node_uuid="1">
        <primitive id="fencer" class="stonith" type="fence_dummy"/>
        <attributes CRM_meta_on_node="n1" CRM_meta_on_node_uuid="1" CRM_meta_timeout="20000" crm_feature_set="3.20.0"/>
      </rsc_op>
    </action_set>
    <inputs>
      <trigger>
        <rsc_op id="4" operation="monitor" operation_key="fencer_monitor_0" on_node="n1" on_node_uuid="1"/>
      </trigger>
    </inputs>
  </synapse>
  <synapse id="1">
    <action_set>
      <rsc_op id="4" operation="monitor" operation_key="fencer_monitor_0" on_node="n1" on_node_uuid="1">
        <primitive id="fencer" class="stonith" type="fence_dummy"/>
        <attributes CRM_meta_on_node="n1" CRM_meta_on_node_uuid="1" CRM_meta_op_target_rc="7" CRM_meta_timeout="20000" crm_feature_set="3.20.0"/>
      </rsc_op>
    </action_set>
    <inputs/>
  </synapse>
  <synapse id="2">
    <action_set>
      <rsc_op id="7" operation="start" operation_key="web_start_0" on_node="n1" on_node_uuid="1">
        <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
        <attributes CRM_meta_on_node="n1" CRM_meta_on_node_uuid="1" CRM_meta_timeout="20000" crm_feature_set="3.20.0"/>
      </rsc_op>
    </action_set>
    <inputs>
      <trigger>
        <rsc_op id="5" operation="monitor" operation_key="web_monitor_0" on_node="n1" on_node_uuid="1"/>
      </trigger>
    </inputs>
  </synapse>
  <synapse id="3">
    <action_set>
      <rsc_op id="5" operation="monitor" operation_key="web_monitor_0" on_node="n1" on_node_uuid="1">
        <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
        <attributes CRM_meta_on_node="n1" CRM_meta_on_node_uuid="1" CRM_meta_op_target_rc="7" CRM_meta_timeout="20000" crm_feature_set="3.20.0"/>
      </rsc_op>
    </action_set>
    <inputs/>
  </synapse>
  <synapse id="4">
    <action_set>
      <rsc_op id="3" operation="stop" operation_key="guest_stop_0" on_node="n1" on_node_uuid="1">
        <primitive id="guest" class="ocf" provider="pacemaker" type="remote"/>
        <attributes CRM_meta_on_node="n1" CRM_meta_on_node_uuid="1" CRM_meta_timeout="20000" crm_feature_set="3.20.0"/>
        <downed>
          <node id="guest"/>
        </downed>
      </rsc_op>
    </action_set>
    <inputs/>
  </synapse>
  <synapse id="5">
    <action_set>
      <crm_event id="1" operation="clear_failcount" operation_key="guest_clear_failcount_0" on_node="n1" on_node_uuid="1">
        <primitive id="guest" class="ocf" provider="pacemaker" type="remote"/>
        <attributes CRM_meta_on_node="n1" CRM_meta_on_node_uuid="1" CRM_meta_op_no_wait="true" CRM_meta_timeout="20000" crm_feature_set="3.20.0"/>
      </crm_event>
    </action_set>
    <inputs/>
  </synapse>
</transition_graph>
