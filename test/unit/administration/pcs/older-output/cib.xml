<cib crm_feature_set="3.6.1" validate-with="pacemaker-3.5" epoch="1" num_updates="0" admin_epoch="0">
<configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options">
  <nvpair id="p1" name="stonith-enabled" value="true"/><nvpair id="p2" name="no-quorum-policy" value="freeze"/>
</cluster_property_set></crm_config>
<nodes>
  <node id="1" uname="n1"><instance_attributes id="nodes-1"><nvpair id="n1a" name="rack" value="1"/></instance_attributes></node>
  <node id="2" uname="n2"/>
</nodes>
<resources>
  <primitive id="a" class="ocf" provider="pacemaker" type="Dummy">
    <instance_attributes id="a-i"><nvpair id="a-i1" name="state" value="/run/a"/><nvpair id="a-i2" name="fake" value="two words"/></instance_attributes>
    <meta_attributes id="a-m"><nvpair id="a-m1" name="priority" value="1"/></meta_attributes>
    <utilization id="a-u"><nvpair id="a-u1" name="cpu" value="2"/></utilization>
    <operations>
      <op id="a-start" name="start" timeout="20s" interval="0s"/>
      <op id="a-monitor" name="monitor" interval="10s"><instance_attributes id="a-o"><nvpair id="a-o1" name="OCF_CHECK_LEVEL" value="10"/></instance_attributes></op>
    </operations>
  </primitive>
  <group id="g">
    <meta_attributes id="g-m"><nvpair id="g-m1" name="target-role" value="Stopped"/></meta_attributes>
    <primitive id="b" class="systemd" type="haproxy"/>
  </group>
  <clone id="c-clone">
    <primitive id="c" class="ocf" provider="pacemaker" type="Stateful"/>
    <meta_attributes id="c-m"><nvpair id="c-m1" name="promotable" value="true"/></meta_attributes>
  </clone>
  <bundle id="box">
    <podman image="box:1" replicas="2" options="--user=root --rm"/>
    <network control-port="3123"><port-mapping id="box-port" port="80"/></network>
    <storage><storage-mapping id="box-data" source-dir="/a" target-dir="/b"/></storage>
    <meta_attributes id="box-m"><nvpair id="box-m1" name="priority" value="2"/></meta_attributes>
    <primitive id="d" class="ocf" provider="pacemaker" type="Dummy"/>
  </bundle>
  <primitive id="power" class="stonith" type="fence_ipmilan">
    <instance_attributes id="power-i"><nvpair id="power-i1" name="pcmk_host_list" value="n1"/></instance_attributes>
  </primitive>
</resources>
<constraints>
  <rsc_location id="l1" rsc="g" node="n2" score="-INFINITY" resource-discovery="never"/>
  <rsc_location id="l2" rsc="a" node="n2" score="50" role="Started"/>
  <rsc_location id="l3" rsc="a" node="n1" score="INFINITY"/>
  <rsc_location id="l4" rsc="a" node="n3" score="-5"/>
  <rsc_location id="l5" rsc-pattern="^b.*" node="n1" score="0"/>
  <rsc_location id="l6" rsc="c-clone" resource-discovery="exclusive">
    <rule id="r1" score="0" role="Master" boolean-op="or">
      <expression id="e1" attribute="rack" operation="eq" value="1"/>
      <rule id="r2" score="0"><date_expression id="e2" operation="date_spec"><date_spec id="e3" hours="9-16"/></date_expression></rule>
    </rule>
  </rsc_location>
  <rsc_location id="l7" rsc="a"><rule id="r3" score="-INFINITY"><date_expression id="e4" operation="lt" end="2001-01-01"/></rule></rsc_location>
  <rsc_order id="o1" first="a" then="g" first-action="start" then-action="start"/>
  <rsc_order id="o2" first="c-clone" then="a" first-action="promote" kind="Optional" symmetrical="false" require-all="false"/>
  <rsc_order id="o3" first="box" then="a" score="0" symmetrical="true"/>
  <rsc_order id="o4" kind="Serialize">
    <resource_set id="s1" sequential="false" action="start"><resource_ref id="g"/><resource_ref id="a"/></resource_set>
    <resource_set id="s2"><resource_ref id="box"/></resource_set>
  </rsc_order>
  <rsc_colocation id="c1" rsc="a" with-rsc="g" score="INFINITY"/>
  <rsc_colocation id="c2" rsc="a" with-rsc="c-clone" with-rsc-role="Master" rsc-role="Started" node-attribute="rack" score="-10"/>
  <rsc_colocation id="c3" score="5"><resource_set id="s3"><resource_ref id="a"/><resource_ref id="box"/></resource_set></rsc_colocation>
  <rsc_ticket id="t1" rsc="c-clone" rsc-role="Master" ticket="site" loss-policy="demote"/>
  <rsc_ticket id="t2" ticket="site"><resource_set id="s4"><resource_ref id="a"/></resource_set></rsc_ticket>
</constraints>
<fencing-topology>
  <fencing-level id="f1" index="2" target="n1" devices="power"/><fencing-level id="f2" index="1" target="n1" devices="power,power"/>
  <fencing-level id="f3" index="1" target-pattern="n.*" devices="power"/>
  <fencing-level id="f4" index="1" target-attribute="rack" target-value="1" devices="power"/>
</fencing-topology>
<rsc_defaults><meta_attributes id="rd"><nvpair id="rd1" name="resource-stickiness" value="100"/></meta_attributes></rsc_defaults>
</configuration>
<status/>
</cib>
