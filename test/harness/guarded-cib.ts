export const SECRET = "S3cret";

/**
 * `reader` reads everything but passwords. `operator`, and whoever is in group `ops`, also sets
 * target-role and the node attribute `site`.
 */
export const ACLS = `<acls>
  <acl_role id="ro">
    <acl_permission id="ro-all" kind="read" xpath="/cib"/>
    <acl_permission id="ro-pw" kind="deny" xpath="//nvpair[@name='passwd']"/>
  </acl_role>
  <acl_role id="op">
    <acl_permission id="op-set" kind="write" xpath="//nvpair[@name='target-role' or @name='site']"/>
  </acl_role>
  <acl_target id="reader"><role id="ro"/></acl_target>
  <acl_target id="operator"><role id="ro"/><role id="op"/></acl_target>
  <acl_group id="ops"><role id="ro"/><role id="op"/></acl_group>
</acls>`;

export const GUARDED_CONFIGURATION = `<configuration>
  <crm_config><cluster_property_set id="cib-bootstrap-options">
    <nvpair id="acl" name="enable-acl" value="true"/>
    <nvpair id="stonith" name="stonith-enabled" value="false"/>
  </cluster_property_set></crm_config>
  <nodes/>
  <resources><group id="shop">
    <primitive id="db" class="ocf" provider="pacemaker" type="Dummy">
      <instance_attributes id="db-set"><nvpair id="pw" name="passwd" value="${SECRET}"/></instance_attributes>
    </primitive>
    <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
  </group></resources>
  <constraints/>
  ${ACLS}
</configuration>`;

export const GUARDED_CIB = `<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-4.0">${GUARDED_CONFIGURATION}<status/></cib>`;
