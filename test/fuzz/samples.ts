/** Valid texts of each language, with as many of its constructs as are short to write. */
export const COROSYNC_CONF = `# comment
totem {
  version: 2
  cluster_name: test
  transport: knet
  token: 3000
  config_version: 7
  crypto_cipher: aes256
  crypto_hash: sha256
  interface {
    linknumber: 0
    mcastport: 5405
    knet_ping_interval: 200
  }
}
nodelist {
  node {
    ring0_addr: 10.0.0.1
    ring1_addr: fd00::1
    name: a
    nodeid: 1
    quorum_votes: 2
  }
}
quorum {
  provider: corosync_votequorum
  auto_tie_breaker: 1
  auto_tie_breaker_node: 1 2
}
logging {
  to_syslog: yes
  logger_subsys {
    subsys: QUORUM
    debug: on
  }
}
`;

export const EXPRESSIONS = [
  '<expression id="e1" attribute="v" operation="gte" value="1.10.2" type="version"/>',
  '<expression id="e2" attribute="v" operation="lt" value="4.5" type="number" value-source="literal"/>',
  '<date_expression id="e3" operation="in_range" start="2024-01-31 10:00:00 +02:00"><duration id="d" years="1" months="2" weeks="1" days="3" hours="4"/></date_expression>',
  '<date_expression id="e4" operation="date_spec"><date_spec id="s" hours="9-16" weekdays="1-5" years="2024-"/></date_expression>',
  '<date_expression id="e5" operation="gt" start="2024-W09-4"/>',
];

export const CIB = `<cib validate-with="pacemaker-3.9" crm_feature_set="3.19.0" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1"><configuration>
<crm_config><cluster_property_set id="c"><nvpair id="c1" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="a"/></nodes>
<resources><clone id="all"><meta_attributes id="m"><nvpair id="m1" name="clone-max" value="2"/></meta_attributes>
<primitive id="web" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="o" name="monitor" interval="10s" timeout="PT1M" interval-origin="02:00:00"/></operations></primitive></clone></resources>
<constraints><rsc_location id="l" rsc-pattern="^a(.*)"><rule id="r" score="100" boolean-op="or">${EXPRESSIONS.join("")}</rule></rsc_location></constraints>
</configuration><status><node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member"/></status></cib>`;

export const XML = [
  CIB,
  `<?xml version="1.0" encoding="UTF-8"?><!DOCTYPE a [<!ENTITY e "x">]><a b='&lt;&#10;&#xe9;' x:c=""><!-- c --><?p i?><b>t&amp;<![CDATA[<]]></b> </a>`,
];

export const XPATHS = [
  "//primitive[@id='web' and not(@type != \"Dummy\")]/../meta_attributes | /cib/*[last()]",
  "(//*[count(.//*) > 1 + 2 * -3 mod 4])[2]/ancestor-or-self::node()/following::*/@*",
  "//*[starts-with(translate(concat(@id, name()), 'a', 'b'), substring(normalize-space(.), 1, 2))]",
  "id('web l')/preceding-sibling::text()[sum(//@epoch) <= round(1.5)]",
];

export const PATTERNS = [
  "^rsc-([0-9]+)-(.*)$",
  "(a|ab)*(c|b{2,3}d)?",
  "[^[:alpha:]_-]{1,4}\\.\\w+",
  "((a*){3}){2,}b",
];

export const DATES = [
  "2024-02-29 10:30:00 +02:00",
  "2024-060",
  "2024-W09-4",
  "20240229T1030Z",
  "T10:00Z",
];
export const DURATIONS = ["P1Y2M3W4DT5H6M7S", "PT90S", "P-1M", "30min"];

export const PCS_RULES = [
  "(defined x and y eq integer 1) or not_defined z",
  "date in_range 2020-01-01 to duration months=2 or date-spec hours=9-17",
  "resource ocf:pacemaker:Dummy and op monitor interval=10s",
];
