<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>raftlab</groupId>
    <artifactId>raft-lab-kit</artifactId>
    <version>1.3.0</version>
    <relativePath>../..</relativePath>
  </parent>
  <artifactId>labkit-labs</artifactId>
  <description>
    The reference solutions in src/main/java, and the labs' tests in src/test/java. `mvn verify` runs every lab
    in simulation. This module is never published.
  </description>

  <properties>
    <solution>${root}/src/main/java</solution>
    <editor.sources>src/main/java</editor.sources>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>raftlab</groupId>
      <artifactId>labkit-dist</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
    </dependency>
  </dependencies>

  <build>
    <sourceDirectory>${editor.sources}</sourceDirectory>
    <testSourceDirectory>../../src/test/java</testSourceDirectory>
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
                <sync todir="${project.build.directory}/skeletons">
                  <fileset dir="${root}/src/skeleton/java">
                    <present targetdir="${solution}" present="srconly" />
                    <present targetdir="${root}/src/solutions">
                      <mapper type="regexp" from="^([^/]+)/.*" to="\1" />
                    </present>
                  </fileset>
                </sync>
              </target>
            </configuration>
          </execution>
          <execution>
            <?m2e ignore?>
            <id>simulate</id>
            <phase>integration-test</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${skipTests}</skip>
              <target>
                <exec executable="sh" dir="${root}" failonerror="true">
                  <env key="AOT" value="" />
                  <arg line="lab SEEDS=1-1 SEED= RUN= all" />
                </exec>
              </target>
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

  <profiles>
    <profile>
      <!-- Editors allow a folder in only one module, and they find the solutions in labkit-api. -->
      <id>outside-eclipse</id>
      <activation>
        <property>
          <name>!m2e.version</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compileSourceRoots>
                    <root>${solution}</root>
                  </compileSourceRoots>
                  <excludes combine.self="override">${contracts},**/.*</excludes>
                </configuration>
              </execution>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <!-- If a lab's solution is in src/solutions, its tests compile against its skeleton. -->
                  <compileSourceRoots>
                    <root>${project.build.testSourceDirectory}</root>
                    <root>${project.build.directory}/skeletons</root>
                  </compileSourceRoots>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Eclipse and VS Code skip the step that copies Lab 6's skeleton, so they compile it in place. -->
      <id>in-eclipse</id>
      <activation>
        <property>
          <name>m2e.version</name>
        </property>
      </activation>
      <properties>
        <editor.sources>../../src/skeleton/java</editor.sources>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <includes>
                <include>production/**</include>
              </includes>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
