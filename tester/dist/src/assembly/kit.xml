<?xml version="1.0" encoding="UTF-8"?>
<!-- The contracts and the tester, which make, ./lab and the grader run. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>kit</id>
  <formats>
    <format>jar</format>
  </formats>
  <includeBaseDirectory>false</includeBaseDirectory>
  <dependencySets>
    <dependencySet>
      <includes>
        <include>raftlab:*</include>
      </includes>
      <unpack>true</unpack>
      <unpackOptions>
        <excludes>
          <exclude>labkit/junit/engine/**</exclude>
          <exclude>META-INF/maven/**</exclude>
        </excludes>
      </unpackOptions>
    </dependencySet>
  </dependencySets>
</assembly>
