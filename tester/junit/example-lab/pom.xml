<?xml version="1.0" encoding="UTF-8"?>
<!-- A lab as a standalone project; see docs/authors/own-lab.md. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId>
  <artifactId>counter-lab</artifactId>
  <version>1</version>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <kit.version>2.1.0</kit.version>
    <!-- Only for real-time tests, in which the harness inspects the servers' threads. -->
    <argLine>--add-exports=java.base/jdk.internal.vm=ALL-UNNAMED --add-opens=java.base/java.lang=ALL-UNNAMED
      --add-opens=java.base/java.util.concurrent.locks=ALL-UNNAMED</argLine>
  </properties>

  <dependencies>
    <dependency>
      <groupId>raftlab</groupId>
      <artifactId>labkit-harness</artifactId>
      <version>${kit.version}</version>
    </dependency>
    <dependency>
      <groupId>raftlab</groupId>
      <artifactId>simulated-test</artifactId>
      <version>${kit.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
