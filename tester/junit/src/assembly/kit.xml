<?xml version="1.0" encoding="UTF-8"?>
<!-- The simulator that simulated-test embeds, and runs in a JVM of its own. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>kit</id>
  <formats>
    <format>jar</format>
  </formats>
  <includeBaseDirectory>false</includeBaseDirectory>
  <fileSets>
    <fileSet>
      <directory>${output}/labkit-core/classes</directory>
      <outputDirectory>.</outputDirectory>
      <includes>
        <include>labkit/**</include>
      </includes>
    </fileSet>
    <fileSet>
      <directory>${output}/labkit-simulator/classes</directory>
      <outputDirectory>.</outputDirectory>
      <includes>
        <include>labkit/**</include>
      </includes>
    </fileSet>
    <fileSet>
      <directory>${output}/labkit-runner/classes</directory>
      <outputDirectory>.</outputDirectory>
      <includes>
        <include>labkit/runner/execution/**</include>
        <include>labkit/runner/workers/**</include>
      </includes>
    </fileSet>
  </fileSets>
</assembly>
