package labkit.junit;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.simulator.Simulation;
import labkit.usercode.Standalone;

/**
 * The command that starts a separate JVM for the simulator, so that the user's build needs no agent
 * or JVM flags.
 */
record JvmCommand(List<String> options, String classPath) {

  /** System properties that are not passed on, because the simulator's JVM has its own values. */
  static final String FIXED_PROPERTIES =
      "java\\.(class\\.path|system\\.class\\.loader)|user\\.(country|extensions|language|region|script|timezone|variant)"
          + "(\\.display|\\.format)?";

  /**
   * The simulator's files. They are resources of this jar, which keeps them off the project's class
   * path, and are unpacked into the same layout as in the kit that students receive.
   */
  private static final List<String> SIMULATOR_FILES =
      List.of("build/jvm.args", "build/sim.args", "lib/hooks.jar", "lib/kit.jar");

  /** Gives the JDK's pools the same size on every machine, and silences the JVM's warnings. */
  private static final List<String> EXTRA_OPTIONS =
      List.of(
          "-XX:ActiveProcessorCount=4",
          "-XX:-PrintWarnings",
          "--sun-misc-unsafe-memory-access=allow");

  /** The options of JUnit's JVM that a test may depend on. Agents and GC tuning are dropped. */
  private static final Pattern INHERITED_OPTION =
      Pattern.compile(
          "-D.*|-[de]a(:.*)?|-X(mx|ss).*|--enable-preview|--add-(opens|exports)=java\\..*"
              + "|--add-modules=jdk\\..*|-XX:\\+EnableDynamicAgentLoading");

  /** These environment variables would bring the dropped options back. */
  private static final List<String> OPTION_VARIABLES =
      List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  private static final String DEBUG_AGENT =
      "-agentlib:jdwp=transport=dt_socket,server=y,timeout=600000,address=127.0.0.1:";

  static final List<String> CURRENT_JVM_ARGS =
      ManagementFactory.getRuntimeMXBean().getInputArguments();

  static JvmCommand of(Job job, Class<?> testClass) throws IOException {
    Path folder = job.buildTool().simulatorFolder();
    Path ownJar = TestClassPath.locationOf(JvmCommand.class); // in a handout, this is kit.jar
    Path kit = ownJar.endsWith("kit.jar") ? ownJar : unpackSimulator(folder);
    List<String> options = new ArrayList<>(List.of("-javaagent:" + kit));
    for (String file : List.of("jvm.args", "sim.args")) {
      Files.readAllLines(kit.resolveSibling("../build/" + file)).stream()
          .filter(line -> line.startsWith("-") && !line.startsWith("-javaagent"))
          .forEach(options::add);
    }
    options.addAll(EXTRA_OPTIONS);
    options.add("-XX:ErrorFile=" + folder.resolveSibling("hs_err_pid%p.log"));
    CURRENT_JVM_ARGS.stream()
        .filter(INHERITED_OPTION.asMatchPredicate())
        .filter(option -> !option.matches("-D(" + FIXED_PROPERTIES + ")(=.*)?"))
        .forEach(options::add);
    // Standalone mode: the simulator runs an arbitrary project's test, not a graded lab.
    options.add("-D" + Standalone.PROPERTY + "=true");
    options.add("-D" + Simulation.RACES_PROPERTY + "=" + job.settings().detectsRaces());
    List<String> classPath = TestClassPath.of(testClass, folder);
    // Mockito would otherwise attach this agent from inside a simulation, by starting a process.
    classPath.stream()
        .filter(entry -> new File(entry).getName().matches("byte-buddy-agent.*\\.jar"))
        .limit(1)
        .forEach(jar -> options.add("-javaagent:" + jar));
    return new JvmCommand(options, String.join(File.pathSeparator, classPath));
  }

  JvmCommand withDebugger(long port) {
    return withFirstOption(DEBUG_AGENT + port);
  }

  JvmCommand withFirstOption(String option) {
    return new JvmCommand(Stream.concat(Stream.of(option), options.stream()).toList(), classPath);
  }

  /** Starts the JVM. The class path goes in the environment, since Windows limits command lines. */
  Process start() throws IOException {
    List<String> command = new ArrayList<>(options);
    command.addFirst(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("labkit.junit.SimulatorMain"); // by name: this JVM cannot load the simulator
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("CLASSPATH", classPath);
    builder.environment().keySet().removeAll(OPTION_VARIABLES);
    if (options.stream().anyMatch(option -> option.startsWith(DEBUG_AGENT))) {
      System.out.println("The simulator is waiting for you to attach a debugger to this port:");
    }
    return builder.start();
  }

  static boolean isDebugged() {
    return CURRENT_JVM_ARGS.stream().anyMatch(it -> it.matches("-(agentlib:|Xrun)jdwp.*"));
  }

  /** Returns the path of the unpacked kit.jar. */
  private static Path unpackSimulator(Path folder) throws IOException {
    for (String name : SIMULATOR_FILES) {
      try (InputStream in = JvmCommand.class.getResourceAsStream("engine/" + name)) {
        byte[] bytes = Objects.requireNonNull(in, "build the kit with Maven first").readAllBytes();
        writeIfChanged(folder.resolve(name), bytes);
      }
    }
    return folder.resolve("lib/kit.jar");
  }

  /** Leaves an up-to-date file alone, because another Surefire fork may be using it. */
  static synchronized void writeIfChanged(Path file, byte[] bytes) throws IOException {
    if (!Files.exists(file) || !Arrays.equals(bytes, Files.readAllBytes(file))) {
      Path parent = Files.createDirectories(file.getParent());
      Path written = Files.write(parent.resolve(ProcessHandle.current().pid() + ".tmp"), bytes);
      Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
    }
  }
}
