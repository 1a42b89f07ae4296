<cib crm_feature_set="3.20.0" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
      <node id="3" uname="node3"/>
    </nodes>
    <resources>
      <primitive id="shop" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="shop-monitor" name="monitor" interval="5s"/>
          <op id="shop-start" name="start" interval="0" timeout="5min"/>
        </operations>
      </primitive>
      <clone id="db-clone">
        <meta_attributes id="db-meta">
          <nvpair id="db-promotable" name="promotable" value="true"/>
          <nvpair id="db-notify" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="shop-home" rsc="shop" node="node3" score="50"/>
      <rsc_location id="db-home" rsc="db-clone" role="Promoted" node="node3" score="50"/>
      <rsc_location id="db-next" rsc="db-clone" role="Promoted" node="node2" score="20"/>
    </constraints>
  </configuration>
  <status/>
</cib>
