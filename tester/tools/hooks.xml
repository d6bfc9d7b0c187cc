<?xml version="1.0" encoding="UTF-8"?>
<!-- The classes that the simulator's agent puts on the boot class path. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>hooks</id>
  <formats>
    <format>jar</format>
  </formats>
  <includeBaseDirectory>false</includeBaseDirectory>
  <fileSets>
    <fileSet>
      <directory>${output}/labkit-simulator/classes</directory>
      <outputDirectory>.</outputDirectory>
      <includes>
        <include>labkit/simulator/hooks/**</include>
      </includes>
    </fileSet>
  </fileSets>
</assembly>
