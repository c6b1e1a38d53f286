<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- The house rules that a machine can check. Each message says what to do instead. -->
<module name="Checker">
  <property name="charset" value="UTF-8"/>
  <property name="severity" value="error"/>
  <module name="FileLength"><property name="max" value="800"/></module>
  <module name="FileTabCharacter"/>
  <module name="NewlineAtEndOfFile"><property name="lineSeparator" value="lf"/></module>
  <module name="LineLength"><property name="max" value="120"/><property name="ignorePattern" value="^import |https?://|^\s*=> "/></module>
  <module name="RegexpSingleline"><property name="format" value="\s$"/><property name="message" value="trailing whitespace: remove it"/></module>
  <module name="RegexpSingleline">
    <property name="format" value="\b(TODO|FIXME|XXX|HACK)\b"/><property name="message" value="open work belongs in an issue, not in a comment"/>
  </module>
  <!-- The core's own rules are switched off everywhere else; their messages carry the words "in the core". -->
  <module name="SuppressionSingleFilter">
    <property name="files" value="^(?!.*[\/\\]src[\/\\]main[\/\\].*[\/\\]lockstep[\/\\]core[\/\\]).*$"/>
    <property name="message" value="in the core"/>
  </module>
  <module name="SuppressionSingleFilter">
    <property name="files" value="^(?!.*[\/\\]src[\/\\]main[\/\\].*[\/\\]lockstep[\/\\](core|service)[\/\\]).*$"/>
    <property name="id" value="nestedConditional"/>
  </module>
  <module name="TreeWalker">
    <module name="MatchXpath">
      <property name="id" value="nestedConditional"/>
      <property name="query" value="//QUESTION//QUESTION"/>
      <message key="matchxpath.match" value="a decision with several outcomes reads as checks that return, not as nested ?:"/>
    </module>
    <module name="ImportControl">
      <property name="file" value="${config_loc}/import-control.xml"/>
      <property name="path" value="^.*[\\/]src[\\/]main[\\/].*$"/>
    </module>
    <module name="RegexpSinglelineJava">
      <property name="format" value="System\.(currentTimeMillis|nanoTime)\(|Instant\.now\(|ThreadLocalRandom|Math\.random\("/>
      <property name="message" value="no wall clock or randomness in the core: use the cluster time of the command"/>
      <property name="ignoreComments" value="true"/>
    </module>
    <module name="RegexpSinglelineJava">
      <property name="format" value="\b(double|float|BigDecimal|Double|Float)\b"/>
      <property name="message" value="no floating point in the core: use long mantissas and Quantities"/>
      <property name="ignoreComments" value="true"/>
    </module>
    <module name="RegexpSinglelineJava">
      <property name="format" value="^(?!import |package ).*\b(io\.aeron|io\.lockstep\.sbe|org\.slf4j|java\.(io|net|time|nio|util))\."/>
      <property name="message" value="no I/O, codec or log types in the core: declare a port"/>
      <property name="ignoreComments" value="true"/>
    </module>
    <module name="RegexpSinglelineJava">
      <property name="format" value="\bSystem\.(out|err)\b|printStackTrace"/>
      <property name="message" value="no printing in the core: report through the event port or throw InvariantViolation"/>
      <property name="ignoreComments" value="true"/>
    </module>
    <module name="AvoidStarImport"/>
    <module name="UnusedImports"/>
    <module name="RedundantImport"/>
    <module name="MethodLength"><property name="max" value="70"/><property name="countEmpty" value="false"/></module>
    <module name="ParameterNumber"><property name="max" value="12"/></module>
    <module name="TypeName"/>
    <module name="ConstantName"><property name="format" value="^[A-Z][A-Z0-9]*(_[A-Z0-9]+)*$"/></module>
    <module name="MemberName"/>
    <module name="LocalVariableName"/>
    <module name="ParameterName"/>
    <module name="MethodName"/>
    <module name="FinalLocalVariable"><property name="tokens" value="VARIABLE_DEF,PARAMETER_DEF"/></module>
    <module name="OneStatementPerLine"/>
    <module name="MultipleVariableDeclarations"/>
    <module name="EmptyBlock"><property name="option" value="text"/></module>
    <module name="EmptyCatchBlock"/>
    <module name="EqualsHashCode"/>
    <module name="MissingSwitchDefault"/>
    <module name="FallThrough"/>
    <module name="ModifierOrder"/>
    <module name="NeedBraces"/>
    <module name="LeftCurly"><property name="option" value="nl"/></module>
    <module name="RightCurly"><property name="option" value="alone"/></module>
    <module name="ArrayTypeStyle"/>
    <module name="UpperEll"/>
    <module name="WhitespaceAround"><property name="allowEmptyLambdas" value="true"/><property name="allowEmptyMethods" value="true"/><property name="allowEmptyConstructors" value="true"/><property name="allowEmptyTypes" value="true"/><property name="allowEmptySwitchBlockStatements" value="true"/></module>
    <module name="WhitespaceAfter"><property name="tokens" value="COMMA, SEMI, LITERAL_IF, LITERAL_ELSE, LITERAL_WHILE, LITERAL_DO, LITERAL_FOR, DO_WHILE"/></module>
    <module name="NoWhitespaceBefore"/>
    <module name="RegexpSinglelineJava">
      <property name="format" value="\bclass \w*(Impl|Helper|Utils?|Manager)\b|\binterface I[A-Z]\w*"/>
      <property name="message" value="name the thing by what it is, not Impl, Helper, Util, Manager or I-something"/>
      <property name="ignoreComments" value="true"/>
    </module>
    <module name="RegexpSinglelineJava">
      <property name="format" value="(?i:seed)\w* = .*(nanoTime|currentTimeMillis)\("/>
      <property name="message" value="tests have a fixed seed: use Long.getLong(&quot;lockstep.seed&quot;, 1)"/>
      <property name="ignoreComments" value="true"/>
    </module>
    <module name="RegexpSinglelineJava">
      <property name="format" value="@Tag\((?!&quot;(system|slow|alerts|long)&quot;)"/>
      <property name="message" value="unknown tag: use system, also with slow, or long for a suite that docs/internals/testing.md lists"/>
      <property name="ignoreComments" value="true"/>
    </module>
    <module name="RegexpSinglelineJava">
      <property name="format" value="Thread\.sleep\("/>
      <property name="message" value="wait on a condition, not on time"/>
      <property name="ignoreComments" value="true"/>
    </module>
  </module>
</module>
