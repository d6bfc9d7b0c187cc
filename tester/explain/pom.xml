<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>raftlab</groupId>
    <artifactId>raft-lab-kit</artifactId>
    <version>2.0.0</version>
    <relativePath>../..</relativePath>
  </parent>
  <artifactId>labkit-explain</artifactId>
  <description>Explains a verdict: reruns, minimization, suspect lines, and the data of the Code view.</description>

  <dependencies>
    <dependency>
      <groupId>raftlab</groupId>
      <artifactId>labkit-worker</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>raftlab</groupId>
      <artifactId>labkit-viewer</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>raftlab</groupId>
      <artifactId>labkit-core</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>raftlab</groupId>
      <artifactId>labkit-simulator</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>simulated</id>
            <phase>test</phase>
            <configuration>
              <!-- Has the agent that the simulator's own tests use. -->
              <workingDirectory>${output}/labkit-simulator/run</workingDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
