<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>raftlab</groupId>
    <artifactId>raft-lab-kit</artifactId>
    <version>1.3.0</version>
    <relativePath>../..</relativePath>
  </parent>
  <artifactId>labkit-simulator</artifactId>
  <description>Deterministic simulation: virtual time, thread scheduling, fault injection and race detection.</description>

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

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <?m2e ignore?>
            <id>agent</id>
            <phase>process-test-classes</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <!-- The tests run in a folder whose kit.jar only names the agent, so they need no later module. -->
                <copy todir="${project.build.directory}/run">
                  <fileset dir="${root}" includes="build/*.args" />
                </copy>
                <jar destfile="${project.build.directory}/run/target/kit.jar" manifest="${root}/build/manifest" />
                <jar destfile="${project.build.directory}/run/target/hooks.jar"
                    basedir="${project.build.outputDirectory}" includes="labkit/simulator/hooks/" />
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <workingDirectory>${project.build.directory}/run</workingDirectory>
        </configuration>
        <executions>
          <execution>
            <id>simulated</id>
            <phase>test</phase>
          </execution>
          <execution>
            <id>raced</id>
            <phase>test</phase>
            <configuration>
              <includes>
                <include>**/raced/*Test.java</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
