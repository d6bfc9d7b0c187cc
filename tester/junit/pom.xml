<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>raftlab</groupId>
    <artifactId>raft-lab-kit</artifactId>
    <version>2.1.0</version>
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
      <artifactId>labkit-cli</artifactId>
      <version>${project.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <!-- The build's scripts find each module's output by the name of its folder. -->
    <directory>${output}/labkit-junit</directory>
    <finalName>labkit-junit-${project.version}</finalName>
    <resources>
      <resource>
        <directory>../../build</directory>
        <targetPath>labkit/junit/engine/build</targetPath>
        <includes>
          <include>jvm.args</include>
          <include>sim.args</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId>
        <configuration>
          <outputDirectory>${project.build.outputDirectory}/labkit/junit/engine/lib</outputDirectory>
        </configuration>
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
