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
        <instance_attributes id="fence-p">
          <nvpair id="fence-p-pcmk_host_list" name="pcmk_host_list" value="node1 node2 node3"/>
        </instance_attributes>
      </primitive>
      <clone id="p-clone">
        <meta_attributes id="p-clone-meta">
          <nvpair id="p-clone-meta-promotable" name="promotable" value="true"/>
        </meta_attributes>
        <primitive id="p" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="p-op0" name="monitor" interval="7s" role="Promoted" on-fail="demote"/>
            <op id="p-op1" name="monitor" interval="11s" role="Unpromoted"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="d1" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="d1-op0" name="monitor" interval="5s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-p" rsc="p-clone">
        <rule id="loc-p-r" role="Promoted" score="100">
          <expression id="loc-p-e" attribute="#uname" operation="defined"/>
        </rule>
      </rsc_location>
      <rsc_location id="loc-p1" rsc="p-clone" role="Promoted" node="node1" score="50"/>
      <rsc_order id="d1-then-p" first="d1" first-action="start" then="p-clone" then-action="promote"/>
    </constraints>
  </configuration>
  <status/>
</cib>
