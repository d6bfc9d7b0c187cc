<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>raftlab</groupId>
    <artifactId>raft-lab-kit</artifactId>
    <version>2.1.0</version>
    <relativePath>../..</relativePath>
  </parent>
  <artifactId>labkit-api</artifactId>
  <description>
    What students program against: labrpc, the Persister and each lab's interfaces. These are the files of
    src/main/java that the root pom lists; the reference solutions beside them belong to labkit-labs.
  </description>

  <dependencies>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
    </dependency>
  </dependencies>

  <build>
    <sourceDirectory>../../src/main/java</sourceDirectory>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>contracts</id>
            <phase>process-resources</phase>
            <goals>
              <goal>compile</goal>
            </goals>
            <configuration>
              <includes>${contracts}</includes>
            </configuration>
          </execution>
          <execution>
            <!--
              Editors give a folder to only one module, so they must find the solutions here too. They follow the last
              execution, which has no filter, and which Maven skips.
            -->
            <id>default-compile</id>
            <configuration>
              <skipMain>true</skipMain>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
