<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>raftlab</groupId>
    <artifactId>raft-lab-kit</artifactId>
    <version>2.1.0</version>
    <relativePath>../..</relativePath>
  </parent>
  <artifactId>labkit-skeletons</artifactId>
  <description>
    The starter code in src/skeleton/java. If a lab's solution is in src/solutions, its tests compile against this.
  </description>

  <properties>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>raftlab</groupId>
      <artifactId>labkit-api</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>

  <build>
    <sourceDirectory>../../src/skeleton/java</sourceDirectory>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs>
            <!-- A custom lab's contracts are not in labkit-api. -->
            <arg>-sourcepath</arg>
            <arg>${root}/src/main/java</arg>
          </compilerArgs>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
