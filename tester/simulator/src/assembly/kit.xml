<?xml version="1.0" encoding="UTF-8"?>
<!-- The agent of this module's tests. Only its manifest matters, but an assembly cannot be empty. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>kit</id>
  <formats>
    <format>jar</format>
  </formats>
  <includeBaseDirectory>false</includeBaseDirectory>
  <fileSets>
    <fileSet>
      <directory>${output}/labkit-simulator/classes</directory>
      <outputDirectory>.</outputDirectory>
      <includes>
        <include>labkit/simulator/Agent.class</include>
      </includes>
    </fileSet>
  </fileSets>
</assembly>
