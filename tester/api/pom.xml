<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>raftlab</groupId>
    <artifactId>raft-lab-kit</artifactId>
    <version>1.3.0</version>
    <relativePath>../..</relativePath>
  </parent>
  <artifactId>labkit-api</artifactId>
  <description>
    What students program against: labrpc, the Persister and each lab's interfaces. These are the files of
    src/main/java that build/kit-files lists; the reference solutions beside them belong to labkit-labs.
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
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <?m2e ignore?>
            <id>contracts</id>
            <phase>initialize</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <exportAntProperties>true</exportAntProperties>
              <target>
                <exec executable="sh" dir="${root}" outputproperty="contracts" failonerror="true">
                  <arg line="build/kit contracts" />
                </exec>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <!-- An editor skips the step above, and so sees the solutions in this module too. -->
              <includes>${contracts}</includes>
              <compilerArgs>
                <!-- Otherwise javac would pull in any solution class that a contract refers to. -->
                <arg>-sourcepath</arg>
                <arg>${project.build.directory}</arg>
              </compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
