<cib crm_feature_set="3.20.0" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="option-enable-startup-probes" name="enable-startup-probes" value="false"/>
      </cluster_property_set>
    </crm_config>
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
      <primitive id="d1" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="d1-op0" name="monitor" interval="5s"/>
        </operations>
      </primitive>
      <clone id="p-clone">
        <meta_attributes id="p-clone-meta">
          <nvpair id="p-clone-meta-promotable" name="promotable" value="true"/>
        </meta_attributes>
        <primitive id="p" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="p-op0" name="monitor" interval="7s" role="Promoted"/>
            <op id="p-op1" name="monitor" interval="11s" role="Unpromoted"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="loc-d1-node2" rsc="d1" node="node2" score="100"/>
      <rsc_location id="loc-d1-node1" rsc="d1" node="node1" score="50"/>
      <rsc_location id="loc-p" rsc="p-clone">
        <rule id="loc-p-r" role="Promoted" score="100">
          <expression id="loc-p-e" attribute="#uname" operation="defined"/>
        </rule>
      </rsc_location>
      <rsc_location id="loc-p1" rsc="p-clone" role="Promoted" node="node1" score="50"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="sticky" name="resource-stickiness" value="1000"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status/>
</cib>
