<?xml version="1.0" encoding="UTF-8"?>
<!-- Writes the files below target/ that make, ./lab and the grader run. This module's pom calls it. -->
<project name="assemble">
  <!-- Keeps an unchanged file's time, because the JVM caches are only valid for the jar they were recorded with. -->
  <macrodef name="publish">
    <attribute name="file" />
    <sequential>
      <move todir="${published}" overwrite="true">
        <fileset dir="${project.build.directory}" includes="@{file}">
          <different targetdir="${published}" />
        </fileset>
      </move>
      <delete file="${project.build.directory}/@{file}" />
    </sequential>
  </macrodef>

  <target name="kit">
    <dirset id="modules" dir="${output}" includes="*/classes" excludes="labkit-labs/ labkit-it/ labkit-bench/" />
    <pathconvert property="classes" refid="modules" pathsep="," />
    <!-- Uncompressed, because students wait for these classes to load in every run. -->
    <jar destfile="${project.build.directory}/hooks.jar" compress="false" modificationtime="2025-01-01T00:00:00"
        basedir="${output}/labkit-simulator/classes" includes="labkit/simulator/hooks/" />
    <jar destfile="${project.build.directory}/kit.jar" compress="false" modificationtime="2025-01-01T00:00:00"
        manifest="${root}/build/manifest">
      <multirootfileset basedirs="${classes}" type="file" excludes="labkit/junit/engine/" />
      <!-- The sources of the former test helpers, for custom labs; see KitFiles.testSourcePath. -->
      <zipfileset src="${root}/tester/dist/former-test-helpers.zip" />
    </jar>
    <publish file="hooks.jar" />
    <publish file="kit.jar" />

    <!-- The kit's libraries. The test scope is included because a custom lab's tests may use AssertJ. -->
    <loadfile property="solution.jars" srcFile="${published}/solution.jars" quiet="true" />
    <pathconvert property="libraries">
      <restrict>
        <path refid="maven.test.classpath" />
        <name regex="\.jar$" />
        <not>
          <name regex="/(labkit|simulated-test)-[^/]*$" />
        </not>
        <not>
          <compare when="equal" against="any">
            <control>
              <path path="${solution.jars}" />
            </control>
            <name xmlns="antlib:org.apache.tools.ant.types.resources.comparators" />
          </compare>
        </not>
      </restrict>
    </pathconvert>
    <echo file="${project.build.directory}/kit.classpath" message="${libraries}" />
    <publish file="kit.classpath" />
    <move file="${published}/kit.list.new" tofile="${published}/kit.list" failonerror="false" />
  </target>
</project>
