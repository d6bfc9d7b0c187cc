<?xml version="1.0" encoding="UTF-8"?>
<!-- The kit's part of the build, for editors and ./mvnw. An update may replace this file, so edit ../pom.xml instead. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>raftlab</groupId>
  <artifactId>raft-labs-parent</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- More options for the tests' JVM. JaCoCo puts its agent here. -->
    <argLine />
    <simulator.args>@build/sim.args</simulator.args>
  </properties>

  <repositories>
    <repository>
      <!-- The kit's API and any precompiled packages. The option in .mvn/maven.config finds them even if a mirror
           replaces every repository, but some editors ignore that file. -->
      <id>handout</id>
      <url>file:${project.basedir}/build/repository</url>
      <releases>
        <checksumPolicy>ignore</checksumPolicy>
      </releases>
      <snapshots>
        <enabled>false</enabled>
      </snapshots>
    </repository>
  </repositories>

  <!-- What the code compiles against. The tests run with the jars in lib/, as they do under make. -->
  <dependencies>
@libraries  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <!-- Make uses it to find the dependencies in your pom.xml. -->
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <!-- Maven may run on an older Java. This finds an installed JDK to compile and test with. -->
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.3.0</version>
        <configuration>
          <version>[${maven.compiler.release},)</version>
        </configuration>
        <executions>
          <execution>
            <?m2e ignore?>
            <goals>
              <goal>select-jdk-toolchain</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Some of the labs' tests refer to those of a package that you got precompiled. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <version>3.9.1</version>
        <executions>
          <execution>
            <goals>
              <goal>add-test-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>lib/given-tests</source>
              </sources>
              <skipAddTestSourceIfMissing>true</skipAddTestSourceIfMissing>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
        <version>3.5.0</version>
        <configuration>
          <!-- Deletes only Maven's output, because target may also hold your drafts and data. -->
          <excludeDefaultDirectories>true</excludeDefaultDirectories>
          <filesets>
            <fileset>
              <directory>target</directory>
              <includes>
                <include>classes/**</include>
                <include>test-classes/**</include>
                <include>maven-status/**</include>
                <include>surefire-reports/**</include>
              </includes>
            </fileset>
          </filesets>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <proc>none</proc>
          <parameters>true</parameters>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <!-- IntelliJ IDEA's run and debug arrows use these options too. -->
          <argLine>@{argLine} @build/jvm.args @build/editor.args ${simulator.args}</argLine>
          <excludes>
            <exclude>**/*$*</exclude>
@given-tests          </excludes>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>real-time</id>
      <properties>
        <simulator.args />
      </properties>
    </profile>
  </profiles>
</project>
