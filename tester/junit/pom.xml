<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>raftlab</groupId>
    <artifactId>raft-lab-kit</artifactId>
    <version>1.3.0</version>
    <relativePath>../..</relativePath>
  </parent>
  <artifactId>simulated-test</artifactId>
  <description>@SimulatedTest: deterministic simulation of concurrent code, for any JUnit project.</description>

  <!--
    Only JUnit's API and the checker, for its Model, reach a user's class path. The simulator is embedded below, and runs
    in a JVM of its own.

    JUnit's jars must all have one version, and Maven picks the nearest of each. So the API comes through the
    aggregate, where the project's own choice is always nearer, and Surefire adds the engine that matches it.
  -->
  <dependencies>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>compile</scope>
      <exclusions>
        <exclusion>
          <groupId>org.junit.jupiter</groupId>
          <artifactId>junit-jupiter-engine</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>raftlab</groupId>
      <artifactId>labkit-checker</artifactId>
      <version>${project.version}</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>raftlab</groupId>
      <artifactId>labkit-runner</artifactId>
      <version>${project.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <version>1.0.1</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <!-- The build's scripts find each module's output by the name of its folder. -->
    <directory>${output}/labkit-junit</directory>
    <finalName>labkit-junit-${project.version}</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <?m2e ignore?>
            <id>engine</id>
            <phase>process-classes</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="engine" value="${project.build.outputDirectory}/labkit/junit/engine" />
                <delete dir="${engine}" />
                <copy todir="${engine}">
                  <fileset dir="${root}" includes="build/jvm.args build/sim.args" />
                </copy>
                <jar destfile="${engine}/lib/hooks.jar" compress="false" modificationtime="2025-01-01T00:00:00"
                    basedir="${output}/labkit-simulator/classes" includes="labkit/simulator/hooks/" />
                <jar destfile="${engine}/lib/kit.jar" compress="false" modificationtime="2025-01-01T00:00:00"
                    manifest="${root}/build/manifest">
                  <fileset dir="${output}/labkit-core/classes" includes="labkit/" />
                  <fileset dir="${output}/labkit-simulator/classes" includes="labkit/" />
                  <fileset dir="${output}/labkit-runner/classes" includes="labkit/runner/execution/ labkit/runner/workers/" />
                </jar>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- The tests see what a user's project sees. -->
          <classpathDependencyExcludes>raftlab:*</classpathDependencyExcludes>
          <additionalClasspathElements>${output}/labkit-checker/classes</additionalClasspathElements>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
