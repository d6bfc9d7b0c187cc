<component name="ProjectRunConfigurationManager">
  <configuration default="false" name="Simulated test" type="Application" factoryName="Application">
    <option name="MAIN_CLASS_NAME" value="labkit.editors.EditorMain" />
    <module name="raft-labs" />
    <option name="PROGRAM_PARAMETERS" value="-sim -seed $Prompt:Which seed?:1$ -run ^$Prompt:Which test?:Test.*$$ $Prompt:Which test class?:@first-test-class$" />
    <option name="VM_PARAMETERS" value="@build/jvm.args @build/sim.args @portable-options" />
    <option name="WORKING_DIRECTORY" value="$PROJECT_DIR$" />
    <method v="2">
      <option name="Make" enabled="true" />
    </method>
  </configuration>
</component>
