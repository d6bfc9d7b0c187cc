<?xml version="1.0" encoding="UTF-8"?>
<!-- This file is yours, and no update changes it. The kit's settings are in build/pom.xml. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>raftlab</groupId>
    <artifactId>raft-labs-parent</artifactId>
    <version>1</version>
    <relativePath>build/pom.xml</relativePath>
  </parent>
  <artifactId>raft-labs</artifactId>

  <!-- Add libraries for your tests and experiments here. The code that you hand in must not need them. -->
  <dependencies>
  </dependencies>
</project>
