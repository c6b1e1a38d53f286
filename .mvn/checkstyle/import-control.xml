<?xml version="1.0"?>
<!DOCTYPE import-control PUBLIC "-//Checkstyle//DTD ImportControl Configuration 1.4//EN" "https://checkstyle.org/dtds/import_control_1_4.dtd">
<!-- The arrows of docs/concepts/architecture.md: what each package may import. -->
<import-control pkg="io.lockstep" strategyOnMismatch="allowed">
  <subpackage name="core" strategyOnMismatch="disallowed">
    <allow pkg="org.agrona.collections"/>
    <allow class="java.util.Arrays"/>
    <allow class="java.util.Objects"/>
    <allow pkg="io.lockstep.core"/>
    <allow class="io.lockstep.feature.Feature"/>
    <!-- The table of an order's optional fields, their values, and its role in a chain. None reads or writes a buffer. -->
    <allow class="io.lockstep.sbe.order.ChainRole"/>
    <allow class="io.lockstep.sbe.order.OrderField"/>
    <allow class="io.lockstep.sbe.order.OrderFieldValues"/>
    <subpackage name="types"><disallow class="io\.lockstep\.core\.([A-Z]|(command|memory|instrument|ubs|book|order)\.).*" regex="true"/></subpackage>
    <subpackage name="command"><disallow class="io\.lockstep\.core\.([A-Z]|(memory|instrument|ubs|book|order)\.).*" regex="true"/></subpackage>
    <subpackage name="memory">
      <allow class="org.agrona.UnsafeApi"/>
      <allow class="org.agrona.concurrent.UnsafeBuffer"/>
      <allow class="java.lang.ref.Cleaner"/>
      <disallow class="io\.lockstep\.core\.([A-Z]|(command|instrument|ubs|book|order)\.).*" regex="true"/>
      <file name="HugePageAdviser"><allow pkg="java.lang.foreign"/><allow class="java.lang.invoke.MethodHandle"/></file>
    </subpackage>
    <subpackage name="instrument"><disallow class="io\.lockstep\.core\.([A-Z]|(command|ubs|book|order)\.).*" regex="true"/></subpackage>
    <subpackage name="ubs"><disallow class="io\.lockstep\.core\.([A-Z]|(command|instrument|book|order)\.).*" regex="true"/></subpackage>
    <subpackage name="book"><disallow class="io\.lockstep\.core\.([A-Z]|(command|order)\.).*" regex="true"/></subpackage>
    <subpackage name="money"><disallow class="io\.lockstep\.core\.([A-Z]|(instrument|ubs|book|order|limit)\.).*" regex="true"/></subpackage>
    <subpackage name="limit"><disallow class="io\.lockstep\.core\.([A-Z]|money\.).*" regex="true"/></subpackage>
    <subpackage name="order"><disallow class="io\.lockstep\.core\.([A-Z]|command\.).*" regex="true"/></subpackage>
  </subpackage>
  <subpackage name="aeronpatch">
    <disallow pkg="io.lockstep.(service|node)" regex="true"/>
  </subpackage>
  <subpackage name="service">
    <disallow pkg="io.lockstep.node"/>
  </subpackage>
  <subpackage name="client">
    <disallow pkg="io.lockstep.(core|service|node|projection|gateway|settlement|benchmarks)" regex="true"/>
  </subpackage>
  <subpackage name="projection">
    <disallow pkg="io.lockstep.(core|service|node|gateway|settlement|benchmarks)" regex="true"/>
  </subpackage>
  <subpackage name="gateway">
    <disallow pkg="io.lockstep.(core|service|node|settlement|benchmarks)" regex="true"/>
  </subpackage>
  <subpackage name="settlement">
    <disallow pkg="io.lockstep.(core|service|node|gateway|benchmarks)" regex="true"/>
    <disallow pkg="net.openhft"/>
    <subpackage name="journal"><allow pkg="net.openhft"/></subpackage>
    <subpackage name="kafka"><disallow pkg="io.lockstep.settlement.cql"/></subpackage>
    <subpackage name="cql"><disallow pkg="io.lockstep.settlement.kafka"/></subpackage>
  </subpackage>
</import-control>
