<?xml version="1.0" encoding="UTF-8"?>
<!-- The example from docs/authors/simulated-test.md. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId>
  <artifactId>bank</artifactId>
  <version>1</version>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <kit.version>2.1.0</kit.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>raftlab</groupId>
      <artifactId>simulated-test</artifactId>
      <version>${kit.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
