<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>raftlab</groupId>
    <artifactId>raft-lab-kit</artifactId>
    <version>2.0.0</version>
    <relativePath>../..</relativePath>
  </parent>
  <artifactId>labkit-compiler</artifactId>
  <description>Finds and compiles a solution, and checks it against the submission policy.</description>

  <dependencies>
    <dependency>
      <groupId>raftlab</groupId>
      <artifactId>labkit-core</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>raftlab</groupId>
      <artifactId>labkit-api</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>raftlab</groupId>
      <artifactId>labkit-core</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
