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
      <primitive id="u1" class="systemd" type="u1"/>
      <primitive id="u2" class="systemd" type="u2"/>
      <primitive id="u3" class="systemd" type="u3"/>
      <primitive id="u4" class="systemd" type="u4"/>
      <primitive id="u5" class="systemd" type="u5"/>
    </resources>
    <constraints>
      <rsc_location id="first" rsc-pattern="^u" node="node2" score="100"/>
      <rsc_location id="second" rsc-pattern="^u" node="node3" score="50"/>
    </constraints>
  </configuration>
  <status/>
</cib>
