<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>raftlab</groupId>
    <artifactId>raft-lab-kit</artifactId>
    <version>2.1.0</version>
    <relativePath>../..</relativePath>
  </parent>
  <artifactId>labkit-labs</artifactId>
  <description>
    The reference solutions in src/main/java, and the labs' tests in src/test/java. `mvn verify` runs every lab
    in simulation. This module is never published.
  </description>

  <properties>
    <solution>${root}/src/main/java</solution>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>raftlab</groupId>
      <artifactId>labkit-api</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>raftlab</groupId>
      <artifactId>labkit-dist</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <!-- After the others, so that a skeleton stands in only for a class that no solution has. -->
      <groupId>raftlab</groupId>
      <artifactId>labkit-skeletons</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
    </dependency>
  </dependencies>

  <build>
    <testSourceDirectory>../../src/test/java</testSourceDirectory>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <!-- Not the sourceDirectory, because editors give a folder to only one module: labkit-api. -->
              <compileSourceRoots>
                <root>${solution}</root>
              </compileSourceRoots>
              <excludes combine.self="override">${contracts},**/.*</excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <?m2e ignore?>
            <id>simulate</id>
            <phase>integration-test</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${skipTests}</skip>
              <executable>env</executable>
              <commandlineArgs>AOT= sh lab SEEDS=1-1 SEED= RUN= all</commandlineArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- The labs' tests take minutes in real time, so they run only by name: -Dtest=RsmTest. -->
          <includes>
            <include>*/Kit*Test.java</include>
          </includes>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
